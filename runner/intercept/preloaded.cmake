# csnake_preloaded(NAME SOURCE...): a library that is preloaded into programs of any kind. It needs nothing but the
# C library, also when CSnake has a sanitizer.
function(csnake_preloaded name)
  add_library(${name} MODULE ${ARGN})
  target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  # The kernel takes NULL for some arguments that the C library declares as never null.
  target_compile_options(${name} PRIVATE -Wall -Wextra -Wshadow -O2 -U_FORTIFY_SOURCE -fno-sanitize=all
                         -fno-delete-null-pointer-checks -fasynchronous-unwind-tables)
  # Its calls of its own functions must not pass through the interceptors of a program's sanitizer a second time.
  target_link_options(${name} PRIVATE -fno-sanitize=all -Wl,-Bsymbolic-functions -Wl,-z,now)
  set_target_properties(${name} PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
  install(TARGETS ${name} DESTINATION lib/csnake)
endfunction()

# csnake_export_versions(NAME FUNCTION...): defines the version of WITH_TIMER_VERSION (clocks/internal.h), and gives these
# functions of condition variables the version by which ThreadSanitizer asks for them.
function(csnake_export_versions name)
  set(script "GLIBC_2.3.3 {};\n")
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    string(APPEND script "GLIBC_2.3.2 { ${ARGN}; };\n")
  endif()
  file(CONFIGURE OUTPUT versions.map CONTENT "${script}")
  target_link_options(${name} PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/versions.map)
endfunction()
