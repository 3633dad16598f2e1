set(schema ${CMAKE_CURRENT_BINARY_DIR}/schema_text.cc)
add_custom_command(OUTPUT ${schema} COMMAND ${CMAKE_COMMAND} -DFILE=${CMAKE_CURRENT_SOURCE_DIR}/schema.json -DHEADER=config/schema.h
    -DFUNCTION=csnake::config::Schema -DOUT=${schema} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake
  DEPENDS schema.json ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake VERBATIM)
csnake_library(config SOURCES tests/commands.cc config.cc entry.cc glob.cc tests/library.cc lists.cc load.cc nearest.cc paths.cc placeholders.cc soaks/recovery.cc schema.cc
               soaks/servers.cc settings.cc soaks/soak_texts.cc soaks/soaks.cc ${schema}
               tests/tests.cc units.cc PUBLIC csnake::model csnake::disturb PRIVATE csnake::input)
target_sources(csnake_config PRIVATE soaks/automatic_events.cc soaks/builds.cc soaks/combined_events.cc soaks/events.cc soaks/find_event.cc soaks/find_soak.cc soaks/schedule.cc soaks/slow_events.cc soaks/victims.cc)
target_sources(csnake_config PRIVATE soaks/health.cc soaks/load_tools.cc soaks/nodes.cc soaks/metrics.cc processors.cc soaks/prometheus.cc soaks/scales.cc soaks/server_files.cc soaks/signals.cc soaks/timeouts.cc)
csnake_batch(csnake_config 4 tests/library.cc soaks/servers.cc soaks/signals.cc soaks/soaks.cc tests/tests.cc soaks/timeouts.cc soaks/nodes.cc)
add_subdirectory(input)
