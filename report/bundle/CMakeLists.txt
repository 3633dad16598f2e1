set(prelude ${CMAKE_CURRENT_BINARY_DIR}/script_prelude.cc)
add_custom_command(OUTPUT ${prelude} COMMAND ${CMAKE_COMMAND} -DFILE=${CMAKE_CURRENT_SOURCE_DIR}/prelude.sh -DHEADER=report/bundle/script.h
    -DFUNCTION=csnake::report::ScriptPrelude -DOUT=${prelude} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake
  DEPENDS prelude.sh ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake VERBATIM)
csnake_library(bundle SOURCES bundle.cc script.cc ${prelude}
               PUBLIC csnake::report csnake::config csnake::store PRIVATE csnake::impact csnake::runner fmt::fmt PRECOMPILED unoptimised)
target_compile_definitions(csnake_bundle PRIVATE CSNAKE_VERSION="${PROJECT_VERSION}")
