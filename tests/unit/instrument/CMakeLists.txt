# Those parts of the room that need no Clang; the rest is tested by tests/golden and tests/scenarios. Built from the sources,
# so that these tests run where LLVM is absent, and with sanitizers.
set(sources "")
foreach(source command_line diagnostics edits harness inclusions line_repair options precompiled response_file written_text)
  list(APPEND sources ${PROJECT_SOURCE_DIR}/instrument/${source}.cc)
endforeach()
list(APPEND sources gcc_text_test.cc ${PROJECT_SOURCE_DIR}/instrument/gcc_text.cc)
csnake_unit_test(instrument SOURCES command_line_test.cc diagnostics_test.cc edits_test.cc harness_test.cc line_repair_test.cc
                 inclusions_test.cc precompiled_test.cc written_text_test.cc ${sources})
