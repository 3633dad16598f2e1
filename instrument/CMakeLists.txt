find_package(LLVM 22.1 REQUIRED CONFIG HINTS /usr/lib/llvm-22)
find_package(Clang REQUIRED CONFIG HINTS /usr/lib/llvm-22)

set(hooks ${CMAKE_CURRENT_BINARY_DIR}/hooks_text.cc)
add_custom_command(OUTPUT ${hooks} COMMAND ${CMAKE_COMMAND} -DHOOKS=${PROJECT_SOURCE_DIR}/runtime/hooks.h
    -DCC=${LLVM_TOOLS_BINARY_DIR}/clang -DOUT=${hooks} -P ${PROJECT_SOURCE_DIR}/cmake/EmbedHooks.cmake
  DEPENDS ${PROJECT_SOURCE_DIR}/runtime/hooks.h ${PROJECT_SOURCE_DIR}/runtime/library_hooks.h
          ${PROJECT_SOURCE_DIR}/runtime/loop_hooks.h ${PROJECT_SOURCE_DIR}/runtime/margin_hooks.h ${PROJECT_SOURCE_DIR}/runtime/wait_hooks.h
          ${PROJECT_SOURCE_DIR}/runtime/operand_hooks.h ${PROJECT_SOURCE_DIR}/runtime/timer_hooks.h ${PROJECT_SOURCE_DIR}/cmake/EmbedHooks.cmake VERBATIM)

set(tables library/asio.yml library/databases.yml library/posix.yml library/rpc.yml library/std.yml library/tls.yml library/uv.yml)
list(TRANSFORM tables PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE table_paths)
set(library ${CMAKE_CURRENT_BINARY_DIR}/library_texts.cc)
add_custom_command(OUTPUT ${library} COMMAND ${CMAKE_COMMAND} "-DTABLES=${table_paths}" -DOUT=${library}
    -P ${PROJECT_SOURCE_DIR}/cmake/EmbedLibrary.cmake
  DEPENDS ${table_paths} ${PROJECT_SOURCE_DIR}/cmake/EmbedLibrary.cmake VERBATIM)

csnake_library(instrument
  SOURCES algorithms.cc call_graph.cc choices.cc classify.cc conditions.cc detectors.cc edits.cc error_sites.cc error_values.cc
          finish.cc function_rewriter.cc goto_loops.cc guards.cc handlers.cc last_calls.cc library_calls.cc library_constructors.cc library_table.cc
          local_names.cc loop_kinds.cc loops.cc made_values.cc one_parse.cc open_mp.cc parse.cc predicates.cc repetition.cc scope.cc skips.cc slow_calls.cc socket_timeouts.cc status_types.cc subjects.cc throwing_calls.cc
          margin_terms.cc margins.cc operand_checks.cc result_uses.cc successes.cc switch_facts.cc switch_tests.cc texts.cc upkeep.cc words.cc
          detector_sites.cc grounds.cc knock_outs.cc limits.cc unit.cc value_flow.cc waits.cc written_text.cc
          command_line.cc compile_entry.cc compiler.cc diagnostics.cc harness.cc line_repair.cc options.cc precompiled.cc process.cc
          project_files.cc recorder.cc response_file.cc source_compilation.cc ${hooks} ${library}
          async_sites.cc given_errors.cc state_timeouts.cc timers.cc columns.cc dialect.cc gcc_text.cc target_compiler.cc
  PRECOMPILED clang ${LLVM_INCLUDE_DIRS} ${CLANG_INCLUDE_DIRS}
  PUBLIC csnake::model
  PRIVATE csnake::config clang-cpp LLVM)
target_sources(csnake_instrument PRIVATE inclusions.cc journal.cc precompiled_origin.cc short_command.cc unity.cc)
target_compile_definitions(csnake_instrument PRIVATE CSNAKE_LINKED_CLANG="${LLVM_TOOLS_BINARY_DIR}/clang")
target_include_directories(csnake_instrument SYSTEM PRIVATE ${LLVM_INCLUDE_DIRS} ${CLANG_INCLUDE_DIRS})

add_executable(csnake-cc main.cc)
target_link_libraries(csnake-cc PRIVATE csnake_options csnake::instrument)
add_dependencies(csnake-cc csnake_rt csnake_rt_shared)
add_custom_command(TARGET csnake-cc POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E create_symlink csnake-cc ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/csnake-c++ VERBATIM)
# CMake takes "csnake-" for the prefix of a tool chain and looks for its archiver, which must know this Clang's bitcode.
file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
foreach(tool llvm-ar llvm-ranlib llvm-nm)
  file(CREATE_LINK ${LLVM_TOOLS_BINARY_DIR}/${tool} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/csnake-${tool} SYMBOLIC)
  install(CODE "file(CREATE_LINK ${LLVM_TOOLS_BINARY_DIR}/${tool} \$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin/csnake-${tool} SYMBOLIC)")
endforeach()
install(TARGETS csnake-cc RUNTIME)
install(TARGETS csnake_rt csnake_rt_shared DESTINATION lib/csnake)
install(CODE "file(CREATE_LINK csnake-cc \$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin/csnake-c++ SYMBOLIC)")
csnake_batch(csnake_instrument 9 given_errors.cc predicates.cc successes.cc)
