# Those parts of the module that need no Clang; the rest is tested by tests/golden and tests/scenarios. Built from the sources,
# so that these tests run where LLVM is absent, and with sanitizers.
set(sources "")
foreach(source driver/command_line driver/inclusions driver/options driver/precompiled rewrite/diagnostics
               rewrite/edits rewrite/harness rewrite/line_repair sites/written_text)
  list(APPEND sources ${PROJECT_SOURCE_DIR}/instrument/${source}.cc)
endforeach()
list(APPEND sources gcc_text_test.cc ${PROJECT_SOURCE_DIR}/instrument/rewrite/gcc_text.cc)
csnake_unit_test(instrument SOURCES command_line_test.cc diagnostics_test.cc edits_test.cc harness_test.cc line_repair_test.cc
                 inclusions_test.cc precompiled_test.cc written_text_test.cc ${sources})
if(TARGET csnake::instrument)
  csnake_unit_test(response_file SOURCES response_file_test.cc LINK csnake::instrument)
endif()
