csnake_unit_test(cluster SOURCES dispatch_test.cc letters_test.cc pool_test.cc slurm_test.cc supply_test.cc
                 LINK csnake::cluster csnake_test_support GTest::gmock)
