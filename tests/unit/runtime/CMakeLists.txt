csnake_unit_test(runtime SOURCES counts_test.cc environment_test.cc faults_test.cc holds_test.cc live_test.cc margins_test.cc processes_test.cc sandbox_test.cc scenario.cc
                 LINK csnake_test_support csnake::rt csnake::runner csnake::store)
