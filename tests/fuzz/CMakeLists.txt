# In the preset `asan` alone: libFuzzer programs, each run for a fixed number of inputs from a fixed seed. To search longer:
#   build/asan/bin/fuzz_Spool -max_total_time=600
add_library(fuzz_targets STATIC targets.cc files.cc go_names.cc health.cc letters.cc sources.cc)
target_sources(fuzz_targets PRIVATE preprocessed.cc ${PROJECT_SOURCE_DIR}/instrument/rewrite/diagnostics.cc
               ${PROJECT_SOURCE_DIR}/instrument/rewrite/gcc_text.cc ${PROJECT_SOURCE_DIR}/instrument/rewrite/line_repair.cc)
target_sources(fuzz_targets PRIVATE ${PROJECT_SOURCE_DIR}/campaign/setup/init/bazel_text.cc ${PROJECT_SOURCE_DIR}/instrument/driver/inclusions.cc)
target_link_libraries(fuzz_targets PRIVATE csnake_options PUBLIC csnake::slurm csnake::impact csnake::input csnake::store csnake::config csnake::runner csnake::explorer csnake::gate csnake_test_support)
add_custom_target(fuzzers)
foreach(name Preprocessed Spool Program Catalogue Formula Run Seal Config Listing Cgroups Target Request Triage Input GateFiles ProjectText Source BuildRecord Health Metrics Letters GoNames)
  add_executable(fuzz_${name} main.cc)
  target_compile_definitions(fuzz_${name} PRIVATE FUZZED=${name})
  target_link_libraries(fuzz_${name} PRIVATE csnake_options fuzz_targets -fsanitize=fuzzer)
  add_dependencies(fuzzers fuzz_${name})
  add_test(NAME fuzz.${name} COMMAND fuzz_${name} -runs=20000 -seed=1 -timeout=20 -rss_limit_mb=2000 -verbosity=0)
  set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz)
endforeach()
