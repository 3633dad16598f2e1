# The page is built with npm (README.md), not by CMake; here are its tests. Without Node, packages or Chromium they fail.
foreach(name campaigns contract diagnosis evidence keys lanes navigation page server)
  add_test(NAME web.${name} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
           COMMAND sh -c "command -v node >/dev/null && test -e dist/index.html || { echo 'Node or the built page is missing. Run: ./dev build'; exit 1; }; exec node --test tests/${name}_test.js")
  set_tests_properties(web.${name} PROPERTIES LABELS web TIMEOUT 600
                       ENVIRONMENT "CSNAKE_WORLD=$<TARGET_FILE:explorer_world>;CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
set_tests_properties(web.campaigns web.keys web.navigation web.page PROPERTIES LABELS slow)
