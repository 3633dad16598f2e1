csnake_unit_test(solver REMEMBERED
  SOURCES bounds_test.cc chains_test.cc forced_test.cc interrupt_test.cc links_test.cc literals_test.cc properties_test.cc
  LINK csnake::solver)
