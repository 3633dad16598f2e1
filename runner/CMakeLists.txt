find_package(Threads REQUIRED)
find_package(nlohmann_json REQUIRED)
csnake_library(runner SOURCES adapters.cc adapters/adapter.cc adapters/boost.cc adapters/catch2.cc adapters/command.cc
                       adapters/ctest.cc adapters/ctest_wrap.cc adapters/doctest.cc adapters/frameworks.cc adapters/gtest.cc batch.cc execute.cc origin.cc process/pressure.cc process/process.cc process/process_tree.cc
                       profile.cc programs.cc project.cc recording.cc repro.cc revision.cc process/run_directories.cc run_page.cc screen.cc session.cc session_profile.cc
                       shell.cc system/soak.cc system/soak_events.cc health/soak_health.cc system/soak_logs.cc
                       system/ports.cc clock/soak_clocks.cc system/soak_commands.cc system/soak_load.cc system/soak_network.cc system/soak_server.cc system/soak_servers.cc system/starts.cc
               PUBLIC csnake::model csnake::store csnake::config PRIVATE fmt::fmt nlohmann_json::nlohmann_json
                       Threads::Threads)
target_sources(csnake_runner PRIVATE ctest_expression.cc executor.cc private_tree.cc run_headroom.cc system/links.cc test_network.cc test_rules.cc unrecorded.cc)
target_sources(csnake_runner PRIVATE held/driver.cc held/held_run.cc held/held_test.cc run_command.cc)
target_sources(csnake_runner PRIVATE process/listeners.cc system/server_devices.cc system/setup_steps.cc system/slow_processor.cc)
target_sources(csnake_runner PRIVATE health/health_pattern.cc health/health_readers.cc health/load_tool_readers.cc health/numbers.cc system/shared_files.cc health/terminal.cc)
target_sources(csnake_runner PRIVATE clock/keeper/core.cc clock/keeper/packets.cc clock/keeper/refusals.cc clock/keeper/threads.cc clock/preload.cc
                                     clock/keeper/paused_listeners.cc clock/mapped_code.cc clock/own_clocks.cc clock/simulated_clock.cc)

target_sources(csnake_runner PRIVATE system/added_loads.cc system/questions.cc system/strike.cc system/verify.cc)
target_sources(csnake_runner PRIVATE system/server_folder.cc system/shared_memory.cc system/soak_activity.cc health/soak_signals.cc)
target_sources(csnake_runner PRIVATE health/durations.cc system/folder_watch.cc system/kept_logs.cc health/signal_reader.cc health/metric_reader.cc)
target_sources(csnake_runner PRIVATE clock/keeper/raw_waits.cc process/output.cc process/suspensions.cc system/log_tally.cc system/open_files.cc)
# Started for each run, so it has nothing to load.
add_executable(csnake-supervisor process/descendants.cc process/followers.cc process/namespaces.cc process/supervisor.cc clock/system_time.cc
                                 ../relay/join.cc ../relay/line.cc)
target_link_libraries(csnake-supervisor PRIVATE csnake_options)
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

add_dependencies(csnake_runner csnake-relay csnake-scrape csnake-supervisor csnake_activity csnake_clocks csnake_simulated)
csnake_batch(csnake_runner 8 clock/simulated_clock.cc held/held_run.cc health/health_readers.cc health/numbers.cc system/questions.cc system/soak.cc system/verify.cc)
