csnake_preloaded(csnake_simulated derived.c files.c next.c now.c sockets.c streams.c syscalls.c timers.c transfers.c wait.c
                 waits.c)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)  # ThreadSanitizer asks for these functions by their version.
  file(CONFIGURE OUTPUT versions.map CONTENT "GLIBC_2.3.2 { pthread_cond_timedwait; pthread_cond_wait; };\n")
  target_link_options(csnake_simulated PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/versions.map)
endif()
