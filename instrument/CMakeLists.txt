add_subdirectory(hooks)  # They need no LLVM.
if(NOT CSNAKE_INSTRUMENT)
  return()
endif()

find_package(LLVM 22.1 REQUIRED CONFIG HINTS /usr/lib/llvm-22)
find_package(Clang REQUIRED CONFIG HINTS /usr/lib/llvm-22)

set(hooks ${CMAKE_CURRENT_BINARY_DIR}/hooks_text.cc)
add_custom_command(OUTPUT ${hooks} COMMAND ${CMAKE_COMMAND} -DHOOKS=${PROJECT_SOURCE_DIR}/instrument/hooks/hooks.h
    -DCC=${LLVM_TOOLS_BINARY_DIR}/clang -DOUT=${hooks} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedHooks.cmake
  DEPENDS ${PROJECT_SOURCE_DIR}/instrument/hooks/hooks.h ${PROJECT_SOURCE_DIR}/instrument/hooks/library_hooks.h
          ${PROJECT_SOURCE_DIR}/instrument/hooks/loop_hooks.h ${PROJECT_SOURCE_DIR}/instrument/hooks/margin_hooks.h ${PROJECT_SOURCE_DIR}/instrument/hooks/wait_hooks.h
          ${PROJECT_SOURCE_DIR}/instrument/hooks/operand_hooks.h ${PROJECT_SOURCE_DIR}/instrument/hooks/timer_hooks.h ${PROJECT_SOURCE_DIR}/cmake/EmbedHooks.cmake VERBATIM)

set(tables library/asio.yml library/databases.yml library/posix.yml library/rpc.yml library/std.yml library/tls.yml library/uv.yml)
list(TRANSFORM tables PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE table_paths)
set(library ${CMAKE_CURRENT_BINARY_DIR}/library_texts.cc)
add_custom_command(OUTPUT ${library} COMMAND ${CMAKE_COMMAND} "-DTABLES=${table_paths}" -DOUT=${library}
    -P ${PROJECT_SOURCE_DIR}/cmake/EmbedLibrary.cmake
  DEPENDS ${table_paths} ${PROJECT_SOURCE_DIR}/cmake/EmbedLibrary.cmake VERBATIM)

csnake_library(instrument
  SOURCES rewrite/algorithms.cc sites/call_graph.cc rewrite/choices.cc sites/classify.cc sites/conditions.cc sites/detectors.cc rewrite/edits.cc rewrite/error_sites.cc sites/error_values.cc
          rewrite/finish.cc rewrite/function_rewriter.cc rewrite/goto_loops.cc sites/guards.cc sites/handlers.cc sites/last_calls.cc rewrite/library_calls.cc rewrite/library_constructors.cc sites/library_table.cc
          sites/local_names.cc sites/loop_kinds.cc rewrite/loops.cc sites/made_values.cc driver/one_parse.cc rewrite/open_mp.cc rewrite/parse.cc sites/predicates.cc rewrite/repetition.cc sites/scope.cc sites/skips.cc rewrite/slow_calls.cc sites/socket_timeouts.cc sites/status_types.cc sites/subjects.cc sites/throwing_calls.cc
          sites/margin_terms.cc rewrite/margins.cc rewrite/operand_checks.cc sites/result_uses.cc sites/successes.cc sites/switch_facts.cc sites/switch_tests.cc sites/texts.cc sites/upkeep.cc sites/words.cc
          rewrite/detector_sites.cc sites/grounds.cc rewrite/knock_outs.cc sites/limits.cc rewrite/unit.cc sites/value_flow.cc sites/waits.cc sites/written_text.cc
          driver/command_line.cc driver/compile_entry.cc driver/compiler.cc rewrite/diagnostics.cc rewrite/harness.cc rewrite/line_repair.cc driver/options.cc driver/precompiled.cc driver/process.cc
          driver/project_files.cc driver/recorder.cc driver/response_file.cc driver/source_compilation.cc ${hooks} ${library}
          rewrite/async_sites.cc sites/given_errors.cc rewrite/state_timeouts.cc sites/timers.cc driver/columns.cc driver/dialect.cc rewrite/gcc_text.cc driver/target_compiler.cc
  PRECOMPILED clang ${LLVM_INCLUDE_DIRS} ${CLANG_INCLUDE_DIRS}
  PUBLIC csnake::model
  PRIVATE csnake::config clang-cpp LLVM)
target_sources(csnake_instrument PRIVATE driver/inclusions.cc driver/journal.cc driver/precompiled_origin.cc driver/short_command.cc driver/unity.cc
                                         sites/outcomes.cc)
target_compile_definitions(csnake_instrument PRIVATE CSNAKE_LINKED_CLANG="${LLVM_TOOLS_BINARY_DIR}/clang")
target_include_directories(csnake_instrument SYSTEM PRIVATE ${LLVM_INCLUDE_DIRS} ${CLANG_INCLUDE_DIRS})

add_executable(csnake-cc driver/main.cc)
target_link_libraries(csnake-cc PRIVATE csnake_options csnake::instrument)
add_dependencies(csnake-cc csnake_rt csnake_rt_shared)
add_custom_command(TARGET csnake-cc POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E create_symlink csnake-cc ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/csnake-c++ VERBATIM)
install(TARGETS csnake-cc RUNTIME)
# CMake takes "csnake-" for the prefix of a tool chain and looks for its archiver, which must know this Clang's bitcode.
file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
foreach(tool llvm-ar llvm-ranlib llvm-nm)
  file(CREATE_LINK ${LLVM_TOOLS_BINARY_DIR}/${tool} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/csnake-${tool} SYMBOLIC)
  install(CODE "file(CREATE_LINK ${LLVM_TOOLS_BINARY_DIR}/${tool} \$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin/csnake-${tool} SYMBOLIC)")
endforeach()
install(TARGETS csnake_rt csnake_rt_shared DESTINATION lib/csnake)
install(CODE "file(CREATE_LINK csnake-cc \$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin/csnake-c++ SYMBOLIC)")
csnake_batch(csnake_instrument 9 sites/given_errors.cc sites/outcomes.cc sites/predicates.cc sites/successes.cc)
