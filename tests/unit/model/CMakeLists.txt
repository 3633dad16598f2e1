csnake_unit_test(model SOURCES catalogue_test.cc cause_test.cc failure_switches_test.cc formula_test.cc ids_test.cc open_sites_test.cc LINK csnake::model)
