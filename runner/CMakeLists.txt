find_package(Threads REQUIRED)
find_package(nlohmann_json REQUIRED)
csnake_library(runner SOURCES tests/adapters.cc tests/adapters/adapter.cc tests/adapters/boost.cc tests/adapters/catch2.cc tests/adapters/command.cc
                       tests/adapters/ctest.cc tests/adapters/ctest_wrap.cc tests/adapters/doctest.cc tests/adapters/frameworks.cc tests/adapters/gtest.cc tests/batch.cc tests/execute.cc tests/origin.cc process/pressure.cc process/process.cc process/process_tree.cc
                       tests/profile.cc programs.cc tests/project.cc recording.cc tests/repro.cc tests/revision.cc process/run_directories.cc run_page.cc tests/screen.cc tests/session.cc tests/session_profile.cc
                       shell.cc system/soak.cc system/soak_events.cc system/soak_health.cc system/soak_logs.cc
                       system/ports.cc system/soak_commands.cc system/soak_load.cc system/soak_network.cc system/soak_server.cc system/soak_servers.cc system/starts.cc
               PUBLIC csnake::model csnake::store csnake::config PRIVATE fmt::fmt nlohmann_json::nlohmann_json
                       Threads::Threads)
target_sources(csnake_runner PRIVATE tests/ctest_expression.cc tests/executor.cc tests/private_tree.cc tests/run_headroom.cc system/links.cc tests/test_network.cc tests/test_rules.cc tests/unrecorded.cc)
target_sources(csnake_runner PRIVATE tests/held/driver.cc tests/held/held_run.cc tests/held/held_test.cc tests/run_command.cc)
target_sources(csnake_runner PRIVATE tests/hidden_failure.cc)
target_sources(csnake_runner PRIVATE process/listeners.cc system/server_devices.cc system/setup_steps.cc system/slow_processor.cc)
target_sources(csnake_runner PRIVATE health/health_pattern.cc health/health_readers.cc health/load_tool_readers.cc health/numbers.cc system/shared_files.cc process/terminal.cc)
target_sources(csnake_runner PRIVATE intercept/keeper/core.cc intercept/keeper/packets.cc intercept/keeper/refusals.cc intercept/keeper/threads.cc intercept/keeper/preload.cc
                                     intercept/keeper/paused_listeners.cc intercept/keeper/mapped_code.cc intercept/keeper/own_clocks.cc intercept/keeper/simulated_clock.cc)

target_sources(csnake_runner PRIVATE system/added_loads.cc system/questions.cc system/strike.cc system/verify.cc)
target_sources(csnake_runner PRIVATE system/memory_limit.cc system/relaying.cc system/server_folder.cc system/wall_clocks.cc process/shared_memory.cc system/soak_activity.cc system/soak_signals.cc)
target_sources(csnake_runner PRIVATE health/durations.cc system/folder_watch.cc system/kept_logs.cc health/signal_reader.cc health/metric_reader.cc)
target_sources(csnake_runner PRIVATE intercept/keeper/follow_check.cc intercept/keeper/go_threads.cc intercept/keeper/raw_waits.cc process/output.cc process/process_stat.cc process/suspensions.cc system/log_tally.cc system/open_files.cc)
set(strikes tests/strikes/branch_counts.cc tests/strikes/strike_run.cc tests/strikes/test_servers.cc)
target_sources(csnake_runner PRIVATE ${strikes})
set(examine examine/connections.cc examine/follower.cc examine/go_names.cc examine/log_join.cc examine/sampler.cc examine/sockets.cc
            examine/symbols.cc examine/tracer.cc examine/unwinder.cc system/examination.cc)
target_sources(csnake_runner PRIVATE ${examine})
pkg_check_modules(LIBDW REQUIRED IMPORTED_TARGET libdw)
find_library(LIBIBERTY iberty REQUIRED)  # It demangles the names of C++ and Rust.
set_source_files_properties(examine/symbols.cc PROPERTIES COMPILE_DEFINITIONS HAVE_DECL_BASENAME=1)
target_link_libraries(csnake_runner PRIVATE PkgConfig::LIBDW ${LIBIBERTY})
# Started for each run, so it has nothing to load.
add_executable(csnake-supervisor process/descendants.cc process/followers.cc process/namespaces.cc process/process_stat.cc process/supervisor.cc process/system_time.cc
                                 intercept/relay/join.cc intercept/relay/line.cc intercept/go/program.c ../store/programs/elf_file.cc)
target_link_libraries(csnake-supervisor PRIVATE csnake_options ${LIBELF_STATIC_LDFLAGS})
target_compile_definitions(csnake-supervisor PRIVATE _GNU_SOURCE)
target_include_directories(csnake-supervisor PRIVATE ${PROJECT_SOURCE_DIR})
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_options(csnake-supervisor PRIVATE -static)
elseif(CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread")  # It would turn vfork into fork, and lose the error of a start.
  target_compile_options(csnake-supervisor PRIVATE -fno-sanitize=thread)
  target_link_options(csnake-supervisor PRIVATE -fno-sanitize=thread)
endif()
install(TARGETS csnake-supervisor RUNTIME)

find_package(Boost REQUIRED)  # Headers alone.
add_executable(csnake-scrape health/scrape_main.cc)
target_link_libraries(csnake-scrape PRIVATE csnake_options Boost::headers Threads::Threads)
target_include_directories(csnake-scrape PRIVATE ${PROJECT_SOURCE_DIR})
install(TARGETS csnake-scrape RUNTIME)

add_dependencies(csnake_runner csnake-relay csnake-scrape csnake-supervisor csnake_activity csnake_simulated csnake_skew csnake_trace)
csnake_batch(csnake_runner 8 tests/adapters/catch2.cc intercept/keeper/simulated_clock.cc tests/held/held_run.cc health/health_readers.cc health/numbers.cc system/questions.cc system/soak.cc system/verify.cc ${examine} ${strikes})

include(intercept/preloaded.cmake)
add_subdirectory(intercept/activity)
add_subdirectory(intercept/clocks)
add_subdirectory(intercept/relay)
add_subdirectory(intercept/skew)
add_subdirectory(intercept/trace)
add_subdirectory(intercept/go)
