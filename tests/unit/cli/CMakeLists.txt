find_package(nlohmann_json REQUIRED)
csnake_unit_test(cli SOURCES kinds_test.cc progress_test.cc LINK csnake::cli csnake_test_support nlohmann_json::nlohmann_json)
