set(schema ${CMAKE_CURRENT_BINARY_DIR}/schema_text.cc)
add_custom_command(OUTPUT ${schema} COMMAND ${CMAKE_COMMAND} -DFILE=${CMAKE_CURRENT_SOURCE_DIR}/schema.json -DHEADER=config/schema.h
    -DFUNCTION=csnake::config::Schema -DOUT=${schema} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake
  DEPENDS schema.json ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake VERBATIM)
csnake_library(config SOURCES commands.cc config.cc entry.cc glob.cc library.cc lists.cc load.cc nearest.cc paths.cc placeholders.cc recovery.cc schema.cc
               servers.cc settings.cc soak_texts.cc soaks.cc ${schema}
               tests.cc units.cc PUBLIC csnake::model csnake::disturb PRIVATE csnake::input)
target_sources(csnake_config PRIVATE automatic_events.cc combined_events.cc events.cc find_event.cc find_soak.cc schedule.cc slow_events.cc victims.cc)
target_sources(csnake_config PRIVATE health.cc load_tools.cc members.cc metrics.cc processors.cc prometheus.cc scales.cc server_files.cc signals.cc timeouts.cc)
csnake_batch(csnake_config 4 library.cc servers.cc signals.cc soaks.cc tests.cc timeouts.cc members.cc)
