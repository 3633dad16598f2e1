csnake_unit_test(doctor SOURCES checkup_test.cc gate_time_test.cc test_programs_test.cc
                 LINK csnake::doctor csnake::impact csnake::setup csnake_test_support)
target_compile_definitions(doctor_test PRIVATE FAKE_TARGET="$<TARGET_FILE:fake_target>")
add_dependencies(doctor_test fake_target)
