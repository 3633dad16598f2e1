# A program that looks like an instrumented gtest binary and writes spools by hand.
add_executable(fake_target fake_target.c)
target_link_libraries(fake_target PRIVATE csnake_options)
# One that works until it is ended, with hooks.
add_executable(fake_system fake_system.c)
target_link_libraries(fake_system PRIVATE csnake_options csnake::rt)

csnake_unit_test(runner SOURCES adapters_test.cc batch_test.cc process_test.cc process_tree_test.cc shell_test.cc profile_test.cc revision_test.cc run_page_test.cc screen_test.cc soak_health_test.cc soak_logs_test.cc soak_test.cc LINK csnake::runner csnake_test_support)
target_sources(runner_test PRIVATE metric_reader_test.cc setup_steps_test.cc signal_reader_test.cc soak_servers_test.cc)
target_compile_definitions(runner_test PRIVATE FAKE_TARGET="$<TARGET_FILE:fake_target>" FAKE_SYSTEM="$<TARGET_FILE:fake_system>")
target_sources(runner_test PRIVATE health_pattern_test.cc test_rules_test.cc time_limit_test.cc)
target_sources(runner_test PRIVATE output_test.cc suspensions_test.cc)
add_dependencies(runner_test fake_target fake_system)

# Simulated time. A sanitizer permits no static program.
add_executable(timed_waits timed_waits.cc)
target_link_libraries(timed_waits PRIVATE csnake_options csnake::rt)
add_executable(simulated_cases simulated_cases.cc)
target_link_libraries(simulated_cases PRIVATE csnake_options)
# Simulated time refuses a program with threads and ThreadSanitizer. timed_waits must keep it, since the hooks have it.
target_compile_options(simulated_cases PRIVATE -fno-sanitize=thread)
target_link_options(simulated_cases PRIVATE -fno-sanitize=thread)
target_sources(runner_test PRIVATE simulated_clock_test.cc)
target_sources(runner_test PRIVATE examine_test.cc)
set(clock_programs TIMED_WAITS="$<TARGET_FILE:timed_waits>" SIMULATED_CASES="$<TARGET_FILE:simulated_cases>")
add_dependencies(runner_test simulated_cases timed_waits)
if(NOT CMAKE_C_FLAGS MATCHES "-fsanitize")
  add_executable(fake_static_system fake_system.c)
  target_link_libraries(fake_static_system PRIVATE csnake_options csnake::rt)
  target_link_options(fake_static_system PRIVATE -static)
  list(APPEND clock_programs FAKE_STATIC_SYSTEM="$<TARGET_FILE:fake_static_system>")
  add_dependencies(runner_test fake_static_system)
endif()
set_source_files_properties(simulated_clock_test.cc PROPERTIES COMPILE_DEFINITIONS "${clock_programs}")

add_executable(stressed stressed.c)
target_compile_options(stressed PRIVATE -fno-sanitize=all)
target_link_options(stressed PRIVATE -fno-sanitize=all)
target_link_libraries(stressed PRIVATE csnake_options)
target_sources(runner_test PRIVATE stress_test.cc)
set_source_files_properties(stress_test.cc PROPERTIES COMPILE_DEFINITIONS STRESSED="$<TARGET_FILE:stressed>")
add_dependencies(runner_test stressed)

# These cases race with the scheduler, so they run while no other test keeps the machine busy. A slowed server, for
# example, runs freely while the test waits for a core, and pays for that after the test has counted its rounds.
set(timed_cases "*ByASlowProcessorInNewProcessesToo*:*ByASlowProcessorWhichEndsNoPause/real:*TheFullQueueOfAPausedServer*")
set_property(TEST unit.runner APPEND PROPERTY ENVIRONMENT "GTEST_FILTER=-${timed_cases}")
add_test(NAME unit.runner.timed COMMAND runner_test --gtest_brief=1 "--gtest_filter=${timed_cases}")
set_tests_properties(unit.runner.timed PROPERTIES LABELS "unit;timed" RUN_SERIAL ON)

# The presets of `health` against the real load tools, which `./dev test --all` installs.
add_executable(load_tools_test load_tools_test.cc)
target_link_libraries(load_tools_test PRIVATE csnake_options csnake::runner csnake_test_support GTest::gtest_main)
target_compile_definitions(load_tools_test PRIVATE POSTGRESQL="${PROJECT_SOURCE_DIR}/build/postgresql")
add_test(NAME load_tools COMMAND load_tools_test)
set_tests_properties(load_tools PROPERTIES LABELS slow RUN_SERIAL ON TIMEOUT 900)
