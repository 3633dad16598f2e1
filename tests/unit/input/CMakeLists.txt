csnake_unit_test(input SOURCES property_test.cc read_test.cc LINK csnake::input csnake_test_support)
