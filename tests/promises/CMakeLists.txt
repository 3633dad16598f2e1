# csnake_promise_test(NAME LABEL SCRIPT [ARGUMENT...])
function(csnake_promise_test name label script)
  add_test(NAME promises.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(promises.${name} PROPERTIES LABELS ${label} TIMEOUT 600
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endfunction()
csnake_promise_test(interface scenario interface.py)
csnake_promise_test(decisions scenario decisions_test.py)
csnake_promise_test(older scenario older_test.py)
csnake_promise_test(pasted scenario pasted_test.py)
csnake_promise_test(stored scenario stored_test.py Stored Servers)
csnake_promise_test(guard slow stored_test.py Slow)
# These make soak trials, which need the machine alone.
set_tests_properties(promises.interface PROPERTIES LABELS "scenario;timed" RUN_SERIAL ON)
set_tests_properties(promises.guard PROPERTIES RUN_SERIAL ON)

csnake_unit_test(matching SOURCES matching_test.cc records_test.cc LINK csnake::soak csnake::campaign csnake::gate csnake_schema csnake::report csnake_test_support)
target_compile_definitions(matching_test PRIVATE CSNAKE_STORED="${CMAKE_CURRENT_SOURCE_DIR}/stored")
