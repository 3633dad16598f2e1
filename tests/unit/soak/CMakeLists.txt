csnake_unit_test(soak OPTIMISED REMEMBERED SOURCES judge_test.cc load_check_test.cc simulated_system.cc search_test.cc bisection_test.cc catch_up_test.cc
                              actions_test.cc clock_choice_test.cc controls_test.cc headroom_test.cc ramp_test.cc sources_test.cc survival_test.cc thresholds_test.cc system_test.cc required_test.cc vulnerable_test.cc
                              chance_test.cc cluster_test.cc agenda_test.cc explain_test.cc extra_work_test.cc feedback_test.cc jobs_test.cc ladder_test.cc refuted_test.cc scales_test.cc
                 LINK csnake::soak csnake_test_support GTest::gmock)
target_compile_definitions(soak_test PRIVATE RECORDS="${CMAKE_CURRENT_SOURCE_DIR}/records")
target_sources(soak_test PRIVATE clock_check_test.cc reported_test.cc suspension_test.cc)
add_executable(keep_record keep_record.cc)
target_link_libraries(keep_record PRIVATE csnake_options csnake::store)
find_package(nlohmann_json REQUIRED)
target_sources(soak_test PRIVATE compare_test.cc device_knee_test.cc diagnosis_case_test.cc growth_test.cc recoveries_test.cc rounds_test.cc size_test.cc stress_test.cc suspects_test.cc)
target_link_libraries(soak_test PRIVATE csnake::report nlohmann_json::nlohmann_json)
