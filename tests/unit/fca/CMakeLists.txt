csnake_unit_test(fca REMEMBERED SOURCES mediators_test.cc calibration_test.cc edges_test.cc gain_test.cc growth_test.cc headroom_test.cc helpers_test.cc memory_reader.cc prospects_test.cc refuted_test.cc
                 statistics_test.cc strikes_test.cc LINK csnake::fca csnake::model)
