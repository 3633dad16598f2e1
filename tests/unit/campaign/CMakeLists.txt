csnake_unit_test(campaign SOURCES explorer_test.cc merge_test.cc plan_test.cc refusals_test.cc
                                  soak_story_test.cc test_campaign_test.cc test_loop_test.cc
                                  ../fca/memory_reader.cc
                 LINK csnake::campaign csnake_test_support GTest::gmock)
target_sources(campaign_test PRIVATE basis_test.cc closings_test.cc generated_test.cc leads_test.cc)
target_sources(campaign_test PRIVATE strikes_test.cc trial_words_test.cc)
target_link_libraries(campaign_test PRIVATE csnake_generated csnake::stitcher)
target_compile_definitions(campaign_test PRIVATE FAKE_TARGET="$<TARGET_FILE:fake_target>")
add_dependencies(campaign_test fake_target)
