# It is preloaded into programs of any kind, so it needs nothing but the C library, also when CSnake has a sanitizer.
add_library(csnake_clocks MODULE scale.c syscalls.c timers.c waits.c)
target_compile_definitions(csnake_clocks PRIVATE _GNU_SOURCE)
# The kernel takes NULL for some arguments that the C library declares as never null.
target_compile_options(csnake_clocks PRIVATE -Wall -Wextra -Wshadow -O2 -U_FORTIFY_SOURCE -fno-sanitize=all
                       -fno-delete-null-pointer-checks -fasynchronous-unwind-tables)
# Its calls of its own functions must not pass through the interceptors of a program's sanitizer a second time.
target_link_options(csnake_clocks PRIVATE -fno-sanitize=all -Wl,-Bsymbolic-functions -Wl,-z,now)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  # ThreadSanitizer asks for this function by its version.
  file(CONFIGURE OUTPUT versions.map CONTENT "GLIBC_2.3.2 { pthread_cond_timedwait; };\n")
  target_link_options(csnake_clocks PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/versions.map)
endif()
set_target_properties(csnake_clocks PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
install(TARGETS csnake_clocks DESTINATION lib/csnake)
