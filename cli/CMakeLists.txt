find_package(CLI11 REQUIRED)
find_package(fmt REQUIRED)
add_executable(csnake main.cc common.cc cmd_build.cc cmd_doctor.cc cmd_explore.cc cmd_findings.cc cmd_repro.cc cmd_run.cc cmd_sites.cc cmd_soak.cc interrupt.cc
               progress.cc soaks.cc)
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

target_sources(csnake PRIVATE cmd_clean.cc cmd_completion.cc cmd_help.cc cmd_init.cc cmd_status.cc completion.cc compose.cc project_scan.cc
               tree.cc usage.cc ${topics})
target_sources(csnake PRIVATE cmd_baseline.cc cmd_gate.cc cmd_guard.cc cmd_merge.cc known.cc)
target_sources(csnake PRIVATE cmd_export.cc cmd_report.cc files.cc open_campaign.cc output.cc standard_streams.cc)
target_compile_definitions(csnake PRIVATE CSNAKE_VERSION="${PROJECT_VERSION}")
target_link_libraries(csnake PRIVATE csnake_options csnake::model csnake::input csnake::config csnake::store csnake::runner csnake::fca
                      csnake::solver csnake::stitcher csnake::campaign csnake::doctor csnake::slurm csnake::report csnake::gate csnake::explorer csnake::score CLI11::CLI11 fmt::fmt)
target_sources(csnake PRIVATE cmd_plan.cc cmd_runs.cc cmd_task.cc executor.cc tests.cc)
target_sources(csnake PRIVATE assess.cc committed.cc log.cc reports.cc retry.cc)
target_sources(csnake PRIVATE exit_codes.cc reference.cc)
target_sources(csnake PRIVATE own_compilers.cc unhooked_code.cc unhooked_limits.cc unknown_clocks.cc)
target_sources(csnake PRIVATE bazel_build.cc bazel_scan.cc build_verdict.cc foreground.cc)
install(TARGETS csnake RUNTIME)
csnake_precompile(csnake program)
target_sources(csnake PRIVATE doctor_soaks.cc program_scan.cc project_text.cc soak_draft.cc)
