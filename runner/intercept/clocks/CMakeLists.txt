# It is preloaded into programs of any kind, so it needs nothing but the C library, also when CSnake has a sanitizer.
add_library(csnake_simulated MODULE derived.c files.c next.c now.c sockets.c streams.c syscalls.c timers.c transfers.c wait.c
            waits.c)
target_compile_definitions(csnake_simulated PRIVATE _GNU_SOURCE)
target_include_directories(csnake_simulated PRIVATE ${PROJECT_SOURCE_DIR})
# The kernel takes NULL for some arguments that the C library declares as never null.
target_compile_options(csnake_simulated PRIVATE -Wall -Wextra -Wshadow -O2 -U_FORTIFY_SOURCE -fno-sanitize=all
                       -fno-delete-null-pointer-checks -fasynchronous-unwind-tables)
# Its calls of its own functions must not pass through the interceptors of a program's sanitizer a second time.
target_link_options(csnake_simulated PRIVATE -fno-sanitize=all -Wl,-Bsymbolic-functions -Wl,-z,now)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)  # ThreadSanitizer asks for these functions by their version.
  file(CONFIGURE OUTPUT versions.map CONTENT "GLIBC_2.3.2 { pthread_cond_timedwait; pthread_cond_wait; };\n")
  target_link_options(csnake_simulated PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/versions.map)
endif()
set_target_properties(csnake_simulated PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
install(TARGETS csnake_simulated DESTINATION lib/csnake)
