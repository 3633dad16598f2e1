set(blocks ${CMAKE_CURRENT_BINARY_DIR}/tcl_blocks.cc)
add_custom_command(OUTPUT ${blocks} COMMAND ${CMAKE_COMMAND} -DFILE=${CMAKE_CURRENT_SOURCE_DIR}/init/csnake_blocks.tcl -DHEADER=campaign/setup/init/suite_scan.h
    -DFUNCTION=csnake::setup::TclBlocks -DOUT=${blocks} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake
  DEPENDS init/csnake_blocks.tcl ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake VERBATIM)

csnake_library(setup SOURCES build/bazel_build.cc build/build_verdict.cc build/foreground.cc build/own_compilers.cc
                             init/bazel_scan.cc init/bazel_text.cc init/compose.cc init/project_scan.cc init/recipes.cc init/suite_scan.cc
                             init/test_programs.cc ${blocks}
               PUBLIC csnake::model csnake::config PRIVATE csnake::impact csnake::runner csnake::store fmt::fmt PRECOMPILED unoptimised)
csnake_batch(csnake_setup 2 build/bazel_build.cc)
add_subdirectory(doctor)
