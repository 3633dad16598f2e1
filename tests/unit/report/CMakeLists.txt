find_package(nlohmann_json REQUIRED)
csnake_unit_test(report SOURCES findings_test.cc formats_test.cc timeline_test.cc user_text_test.cc LINK csnake_report_samples csnake::report csnake::score nlohmann_json::nlohmann_json)
