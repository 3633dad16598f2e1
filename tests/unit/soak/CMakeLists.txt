csnake_unit_test(soak SOURCES load_check_test.cc simulated_system.cc tipping_point_test.cc trigger_cover_test.cc
                 LINK csnake::soak csnake_test_support)
