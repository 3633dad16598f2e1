# It is preloaded into servers of any kind, so it needs nothing but the C library, also when CSnake has a sanitizer.
add_library(csnake_trace MODULE calls.c descriptors.c note.c processes.c streams.c ../clocks/next.c)
# The header would define some functions of stdio inline.
target_compile_definitions(csnake_trace PRIVATE _GNU_SOURCE __NO_INLINE__)
target_include_directories(csnake_trace PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_options(csnake_trace PRIVATE -Wall -Wextra -Wshadow -O2 -U_FORTIFY_SOURCE -fno-sanitize=all
                       -fno-builtin -fno-delete-null-pointer-checks -fasynchronous-unwind-tables)
target_link_options(csnake_trace PRIVATE -fno-sanitize=all -Wl,-Bsymbolic-functions -Wl,-z,now)
set_target_properties(csnake_trace PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
install(TARGETS csnake_trace DESTINATION lib/csnake)
