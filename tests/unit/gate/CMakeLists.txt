find_package(nlohmann_json REQUIRED)
csnake_unit_test(gate SOURCES compare_test.cc files_test.cc guard_test.cc story_test.cc triage_test.cc verdict_test.cc
                 LINK csnake::gate csnake::report GTest::gmock csnake_test_support nlohmann_json::nlohmann_json)
target_sources(gate_test PRIVATE clusters_test.cc conditional_test.cc gaps_test.cc outages_test.cc upgrade_test.cc times_test.cc)
target_sources(gate_test PRIVATE diagnosed_test.cc)
target_link_libraries(gate_test PRIVATE csnake::campaign)
