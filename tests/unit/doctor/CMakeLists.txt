csnake_unit_test(doctor SOURCES checkup_test.cc gate_time_test.cc LINK csnake::doctor)
