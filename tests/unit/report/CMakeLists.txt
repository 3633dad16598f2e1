find_package(nlohmann_json REQUIRED)
csnake_unit_test(report SOURCES conditional_test.cc findings_test.cc formats_test.cc headroom_test.cc outage_score_test.cc outage_test.cc timeline_test.cc user_text_test.cc
                 ${PROJECT_SOURCE_DIR}/cli/terminal/colour.cc ${PROJECT_SOURCE_DIR}/cli/soaks.cc LINK fmt::fmt GTest::gmock csnake_report_samples csnake::gate csnake::report csnake::score nlohmann_json::nlohmann_json)
target_sources(report_test PRIVATE diagnosis_test.cc load_figures_test.cc retry_test.cc sustaining_loop_test.cc)
target_compile_definitions(report_test PRIVATE CSNAKE_TARGETS="${PROJECT_SOURCE_DIR}/targets")
