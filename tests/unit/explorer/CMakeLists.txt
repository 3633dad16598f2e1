find_package(nlohmann_json REQUIRED)
find_program(DEBIAN_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)  # The one that Debian's packages are for.
csnake_unit_test(explorer SOURCES api_test.cc lanes_test.cc request_test.cc saved_page_test.cc server_test.cc triage_test.cc world.cc LINK csnake::explorer csnake_test_support nlohmann_json::nlohmann_json)
add_executable(explorer_answers sample_answers.cc world.cc)
target_link_libraries(explorer_answers PRIVATE csnake_options csnake::explorer csnake_test_support nlohmann_json::nlohmann_json GTest::gtest)
add_executable(explorer_world serve_world.cc world.cc)  # For the page's tests.
target_link_libraries(explorer_world PRIVATE csnake_options csnake::explorer csnake_test_support nlohmann_json::nlohmann_json GTest::gtest)
add_test(NAME explorer.contract COMMAND ${DEBIAN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/contract.py $<TARGET_FILE:explorer_answers>
  ${PROJECT_SOURCE_DIR}/report/explorer/api/openapi.yaml)
add_dependencies(unit_tests explorer_answers)
set_tests_properties(explorer.contract PROPERTIES LABELS unit)
target_sources(explorer_test PRIVATE times_test.cc)
target_link_libraries(explorer_test PRIVATE csnake::soak)
