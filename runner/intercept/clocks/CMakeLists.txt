# They are preloaded into programs of any kind, so they need nothing but the C library, also when CSnake has a sanitizer.
set(common derived.c next.c syscalls.c)
add_library(csnake_clocks MODULE ${common} scale.c timers.c waits.c)
add_library(csnake_simulated MODULE ${common} simulated/calls.c simulated/now.c simulated/sockets.c simulated/timers.c
            simulated/files.c simulated/streams.c simulated/transfers.c simulated/wait.c simulated/waits.c)
# ThreadSanitizer asks for these functions by their version.
file(CONFIGURE OUTPUT csnake_clocks.map CONTENT "GLIBC_2.3.2 { pthread_cond_timedwait; };\n")
file(CONFIGURE OUTPUT csnake_simulated.map CONTENT "GLIBC_2.3.2 { pthread_cond_timedwait; pthread_cond_wait; };\n")
foreach(target csnake_clocks csnake_simulated)
  target_compile_definitions(${target} PRIVATE _GNU_SOURCE)
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  # The kernel takes NULL for some arguments that the C library declares as never null.
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wshadow -O2 -U_FORTIFY_SOURCE -fno-sanitize=all
                         -fno-delete-null-pointer-checks -fasynchronous-unwind-tables)
  # Its calls of its own functions must not pass through the interceptors of a program's sanitizer a second time.
  target_link_options(${target} PRIVATE -fno-sanitize=all -Wl,-Bsymbolic-functions -Wl,-z,now)
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    target_link_options(${target} PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/${target}.map)
  endif()
  set_target_properties(${target} PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
  install(TARGETS ${target} DESTINATION lib/csnake)
endforeach()
