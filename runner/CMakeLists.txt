find_package(Threads REQUIRED)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
csnake_library(runner SOURCES adapters.cc adapters/adapter.cc adapters/boost.cc adapters/catch2.cc adapters/command.cc
                       adapters/ctest.cc adapters/ctest_wrap.cc adapters/doctest.cc adapters/frameworks.cc adapters/gtest.cc batch.cc execute.cc origin.cc pressure.cc process.cc process_tree.cc
                       profile.cc programs.cc project.cc recording.cc repro.cc revision.cc run_directories.cc run_page.cc screen.cc session.cc session_profile.cc
                       shell.cc soak.cc soak_events.cc soak_health.cc soak_logs.cc
                       ports.cc soak_clocks.cc soak_commands.cc soak_load.cc soak_network.cc soak_server.cc soak_servers.cc starts.cc
               PUBLIC csnake::model csnake::store csnake::config PRIVATE fmt::fmt nlohmann_json::nlohmann_json
                       Threads::Threads)
target_sources(csnake_runner PRIVATE ctest_expression.cc executor.cc links.cc test_network.cc test_rules.cc unrecorded.cc)
target_sources(csnake_runner PRIVATE server_devices.cc setup_steps.cc slow_processor.cc)
target_sources(csnake_runner PRIVATE health_pattern.cc health_readers.cc load_tool_readers.cc numbers.cc shared_files.cc terminal.cc)
target_sources(csnake_runner PRIVATE keeper/core.cc keeper/packets.cc keeper/refusals.cc keeper/threads.cc preload.cc
                                     keeper/paused_listeners.cc mapped_code.cc own_clocks.cc simulated_clock.cc)

target_sources(csnake_runner PRIVATE added_loads.cc questions.cc strike.cc)
target_sources(csnake_runner PRIVATE server_folder.cc shared_memory.cc soak_activity.cc soak_signals.cc)
target_sources(csnake_runner PRIVATE durations.cc folder_watch.cc kept_logs.cc signal_reader.cc)
# Started for each run, so it has nothing to load.
add_executable(csnake-supervisor descendants.cc followers.cc namespaces.cc supervisor.cc system_time.cc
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
add_dependencies(csnake_runner csnake-relay csnake-supervisor csnake_activity csnake_clocks csnake_simulated)
csnake_batch(csnake_runner 8 health_readers.cc soak.cc)
