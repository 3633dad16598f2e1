find_package(CLI11 REQUIRED)

# Texts of `csnake help TOPIC`.
set(topics "")
foreach(pair "ci|CiTopic" "faults|FaultsTopic" "soak|SoakTopic")
  string(REPLACE "|" ";" pair ${pair})
  list(GET pair 0 topic)
  list(GET pair 1 function)
  set(text ${CMAKE_CURRENT_BINARY_DIR}/topic_${topic}.cc)
  add_custom_command(OUTPUT ${text} COMMAND ${CMAKE_COMMAND} -DFILE=${CMAKE_CURRENT_SOURCE_DIR}/topics/${topic}.txt -DHEADER=cli/topics.h
      -DFUNCTION=csnake::cli::${function} -DOUT=${text} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake
    DEPENDS topics/${topic}.txt ${PROJECT_SOURCE_DIR}/cmake/EmbedText.cmake VERBATIM)
  list(APPEND topics ${text})
endforeach()

# These files do not use CLI11. Its header would add about three seconds to each, for the validators that it defines.
csnake_library(cli SOURCES ${topics}
  terminal/colour.cc common.cc completion.cc
  exit_codes.cc files.cc terminal/interrupt.cc terminal/log.cc terminal/output.cc
  terminal/progress.cc reference.cc reports.cc soaks.cc
  terminal/standard_streams.cc
  PUBLIC csnake::model csnake::input csnake::config csnake::store csnake::runner csnake::fca csnake::solver csnake::stitcher
         csnake::campaign csnake::doctor csnake::setup csnake::slurm csnake::report csnake::gating csnake::bundle csnake::explorer csnake::score fmt::fmt
  PRECOMPILED unoptimised)

add_executable(csnake
  commands/cmd_baseline.cc commands/cmd_build.cc commands/cmd_clean.cc commands/cmd_completion.cc commands/cmd_doctor.cc commands/cmd_explore.cc commands/cmd_export.cc
  commands/cmd_findings.cc commands/cmd_gate.cc commands/cmd_guard.cc commands/cmd_help.cc commands/cmd_init.cc commands/cmd_merge.cc commands/cmd_plan.cc commands/cmd_report.cc commands/cmd_repro.cc
  commands/cmd_run.cc commands/cmd_runs.cc commands/cmd_sites.cc commands/cmd_soak.cc commands/cmd_status.cc commands/cmd_task.cc commands/doctor_soaks.cc executor.cc main.cc
  tests.cc tree.cc usage.cc)
target_compile_definitions(csnake PRIVATE CSNAKE_VERSION="${PROJECT_VERSION}")
target_link_libraries(csnake PRIVATE csnake_options csnake::cli CLI11::CLI11)
csnake_precompile(csnake program)
# The linker keeps the first copy of each inline function, so the optimised libraries come before the unoptimised code.
foreach(module fca stitcher solver soak store runner campaign model impact report explorer)
  target_link_options(csnake PRIVATE "LINKER:--whole-archive,$<TARGET_FILE:csnake_${module}>,--no-whole-archive")
endforeach()
install(TARGETS csnake RUNTIME)
csnake_batch(csnake_cli 4)
csnake_batch(csnake 4 commands/doctor_soaks.cc)
