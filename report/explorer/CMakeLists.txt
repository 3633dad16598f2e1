find_package(Threads REQUIRED)

# The page as npm built it; without it a sentence that says how to get it.
file(GLOB built_page CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/web/dist/index.html)
if(NOT built_page)
  set(built_page ${CMAKE_CURRENT_SOURCE_DIR}/server/no_page.html)
endif()
set(embedded_page ${CMAKE_CURRENT_BINARY_DIR}/page.cc)
add_custom_command(OUTPUT ${embedded_page}
  COMMAND ${CMAKE_COMMAND} -DFILE=${built_page} -DHEADER=report/explorer/server/page.h -DFUNCTION=csnake::explorer::Page -DOUT=${embedded_page}
    -P ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake
  DEPENDS ${built_page} ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake VERBATIM)
set_source_files_properties(${embedded_page} PROPERTIES COMPILE_OPTIONS -Wno-overlength-strings)

csnake_library(explorer SOURCES
  api/api.cc api/findings.cc api/frames.cc api/lanes.cc api/map.cc api/overview.cc api/request.cc api/runs.cc api/saved_page.cc api/situations.cc api/snapshot.cc
  api/source_files.cc api/triage.cc api/values.cc api/watch.cc server/server.cc ${embedded_page}
  PUBLIC csnake::model csnake::store csnake::gate PRIVATE csnake::report nlohmann_json::nlohmann_json Boost::headers Threads::Threads)
csnake_batch(csnake_explorer 2 api/values.cc)
