# The rules of the house, run as tests, and the proof that each check notices a breach.
function(csnake_rule_test name)
  add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS rules)
endfunction()
set(rules ${PROJECT_SOURCE_DIR}/cmake)
set(here ${CMAKE_CURRENT_SOURCE_DIR})

csnake_rule_test(layers -DROOT=${PROJECT_SOURCE_DIR} -P ${rules}/check_layers.cmake)
csnake_rule_test(readmes -DROOT=${PROJECT_SOURCE_DIR} -P ${rules}/check_readmes.cmake)
csnake_rule_test(references -DROOT=${PROJECT_SOURCE_DIR} -P ${rules}/check_references.cmake)
csnake_rule_test(manual -DROOT=${PROJECT_SOURCE_DIR} -P ${rules}/check_manual.cmake)

csnake_rule_test(layers.breach -DSCRIPT=${rules}/check_layers.cmake -DROOT=${here}/breach/layers
                 -DLAYERS=${rules}/layers.txt -DEXPECTED=${here}/breach/layers/expected.txt -P ${here}/expect_failure.cmake)
csnake_rule_test(layers.clean -DROOT=${here}/clean/layers -DLAYERS=${rules}/layers.txt -P ${rules}/check_layers.cmake)
csnake_rule_test(readmes.breach -DSCRIPT=${rules}/check_readmes.cmake -DROOT=${here}/breach/readmes
                 -DEXPECTED=${here}/breach/readmes/expected.txt -P ${here}/expect_failure.cmake)
csnake_rule_test(references.breach -DSCRIPT=${rules}/check_references.cmake -DROOT=${here}/breach/references
                 -DEXPECTED=${here}/breach/references/expected.txt -P ${here}/expect_failure.cmake)
csnake_rule_test(manual.breach -DSCRIPT=${here}/long_manual.cmake -DROOT=${CMAKE_CURRENT_BINARY_DIR}/long_manual
                 -DEXPECTED=${here}/breach/manual/expected.txt -P ${here}/expect_failure.cmake)
csnake_rule_test(registered.breach -DSCRIPT=${here}/registered.cmake -DROOT=${here}/breach/registered
                 -DEXPECTED=${here}/breach/registered/expected.txt -P ${here}/expect_failure.cmake)
