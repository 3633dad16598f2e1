csnake_unit_test(campaign SOURCES again_test.cc bands_test.cc explorer_test.cc load_check_test.cc merge_test.cc plan_test.cc refusals_test.cc
                                  simulated_system.cc soak_story_test.cc soak_strategy_test.cc test_campaign_test.cc test_loop_test.cc
                                  tipping_point_test.cc trial_executor_test.cc trigger_cover_test.cc ../fca/memory_reader.cc
                 LINK csnake::campaign csnake_test_support)
target_sources(campaign_test PRIVATE basis_test.cc)
target_compile_definitions(campaign_test PRIVATE FAKE_TARGET="$<TARGET_FILE:fake_target>")
add_dependencies(campaign_test fake_target)
