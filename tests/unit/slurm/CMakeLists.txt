csnake_unit_test(slurm SOURCES dispatch_test.cc letters_test.cc pool_test.cc queue_test.cc supply_test.cc
                 LINK csnake::slurm csnake_test_support GTest::gmock)
