# One construct a file under cases/: compiled plain (through ccache) and by the wrapper, run unarmed, then once for each fault point.
add_executable(golden_test case_file.cc golden_test.cc ids_test.cc programs.cc table.cc)
target_link_libraries(golden_test PRIVATE csnake_options csnake_test_support csnake::config csnake::runner csnake::store GTest::gtest)
target_compile_definitions(golden_test PRIVATE
  GOLDEN_CASES="${CMAKE_CURRENT_SOURCE_DIR}/cases" GOLDEN_CLANG="/usr/bin/clang-22"
  GOLDEN_CLANGXX="/usr/bin/clang++-22" GOLDEN_WRAPPERS="$<TARGET_FILE_DIR:csnake-cc>")
add_dependencies(golden_test csnake-cc)
csnake_precompile(golden_test test)

set(cases cases/attributes.cc cases/bools.cc cases/classes.cc cases/conditions.cc cases/constant_lambda.cc
    cases/contexts.cc cases/coroutine_template.cc cases/coroutines.cc cases/error_values.cc cases/errors.c cases/header_inline.c
    cases/header_two_units.cc cases/if_constexpr.cc cases/if_init.cc cases/jumps.c cases/loop_labels.c
    cases/loops_control.cc cases/loops_plain.cc cases/macros.cc cases/many_branches.cc cases/noexcept_context.cc
    cases/old_style.c cases/optional_and_expected.cc cases/recursion.cc cases/returns.cc cases/statement_expressions.c
    cases/status_class.cc cases/structured_bindings.cc cases/switches.c cases/tail_calls.cc cases/templates.cc
    cases/texts.cc cases/threads.cc cases/throw_constructor.cc cases/throw_fall_through.cc cases/throw_guarded.cc
    cases/throw_in_conditional.cc cases/throw_in_handler.cc cases/throw_in_lambda.cc cases/throw_unguarded.cc)
# Calls of libraries, and loops in every form.
list(APPEND cases
    cases/algorithms_callables.cc cases/goto_places.cc cases/library_places.cc cases/loop_forms.c cases/repost_inline.cc
    cases/repost_once.cc cases/null_guards.cc cases/operand_check.c cases/upkeep.c
    cases/algorithms.cc cases/algorithms_ranges.cc cases/goto_cxx.cc cases/goto_excluded.c cases/goto_forward.c
    cases/goto_function_level.c cases/goto_generated.c cases/goto_retry.c cases/goto_two_labels.c cases/library_asio.cc
    cases/library_contexts.c cases/library_cxx98.cc cases/library_files.c cases/library_filesystem.cc
    cases/library_future_occurs.cc cases/library_in_braces.cc cases/library_no_exceptions.cc
    cases/library_not_declared.cc cases/library_occurrences.c cases/library_off.c cases/library_old_style.c
    cases/library_own_function.c cases/library_retry.c cases/library_side_effects.c cases/library_socket.c
    cases/library_stdio.c cases/library_stoi.cc cases/library_streams.cc cases/library_templates.cc
    cases/library_threads.c cases/library_threads_cxx.cc cases/library_throw_occurs.cc cases/library_user_table.cc
    cases/library_waiting.c cases/loop_attributes.cc cases/loop_jumped_into.c cases/loop_label_inside.c
    cases/loop_range_forms.cc cases/recursion_loop.cc cases/recursion_method.cc cases/recursion_mutual.c
    cases/repost_armed.c cases/repost_executor.cc cases/repost_shared_function.cc cases/repost_timer.c)
list(APPEND cases
    cases/algorithms_policies.cc cases/error_exception_ptr.cc cases/library_stream_path.cc cases/negation_character.cc cases/template_paren_init.cc cases/negation_clock.cc cases/error_result_enum.cc
    cases/handlers_asio.cc cases/handlers_table.c cases/paced_loops.cc cases/slow_calls.c cases/slow_calls_places.cc)
# Semantics: unarmed, the program computes what it always did.
list(APPEND cases
    cases/adl_names.cc
    cases/alloca_and_arrays.c
    cases/asserts.cc
    cases/atomics.c
    cases/block_local_names.cc
    cases/cancelled_frames.cc
    cases/class_conditions.cc
    cases/closures.cc
    cases/computed_goto.c
    cases/concepts.cc
    cases/condition_temporaries.cc
    cases/constant_evaluation.cc
    cases/conversions.cc
    cases/copy_elision.cc
    cases/coroutine_threads.cc
    cases/deduced_returns.cc
    cases/deep_nesting.c
    cases/descriptors.c
    cases/early_and_special.c
    cases/empty_and_endless.c
    cases/evaluation_order.cc
    cases/exits.cc
    cases/fibers.c
    cases/foreign_frames.cc
    cases/fork_children.c
    cases/function_names.cc
    cases/generic_selection.c
    cases/implicit_constexpr_lambda.cc
    cases/inheritance.cc
    cases/init_statements.cc
    cases/inline_assembly.c
    cases/large_switch.c
    cases/last_calls.c
    cases/line_directives.c
    cases/longjmp_signal.c
    cases/noexcept_functions.cc
    cases/odd_texts.cc
    cases/openmp.c
    cases/overloaded_operators.cc
    cases/pragmas.c
    cases/range_for_lifetime.cc
    cases/return_addresses.c
    cases/returned_lambda.cc
    cases/signal_handlers.c
    cases/source_columns.cc
    cases/spawn.c
    cases/standard_library.cc
    cases/static_initialisation.cc
    cases/terminate.cc
    cases/thread_exits.c
    cases/thread_local_lifetime.cc
    cases/throw_local_object.cc
    cases/unity.cc
    cases/unloaded_library.cc
    cases/variadic_functions.c
    cases/vfork_exec.c)
# Error-like fault points: throws, error returns, negations, detectors.
list(APPEND cases
    cases/coroutine_await.cc cases/coroutine_errors.cc cases/detector.c cases/detector_atomic.cc
    cases/detector_count.cc cases/detector_deep.cc cases/detector_dose.cc cases/detector_else.cc
    cases/detector_loops.cc cases/detector_or_error.cc cases/detector_selects.cc cases/detector_size.cc
    cases/detector_state.cc cases/detector_time.cc cases/detector_timed_wait.cc cases/error_assigned.cc
    cases/error_bool.cc cases/error_chain.cc cases/error_constants.cc cases/error_enum.c cases/error_errno.c
    cases/error_explicit_bool.cc cases/error_goto.c cases/error_lookup.cc cases/error_macros.c
    cases/error_named_types.cc cases/error_pair.cc cases/error_pointer.cc cases/error_reported.cc
    cases/error_relayed.cc cases/error_result_template.cc cases/error_return_switch.c cases/error_status_code.cc cases/error_ternary.c
    cases/error_ternary.cc cases/error_variant.cc cases/lambda_namespace.cc cases/negation_free.cc
    cases/negation_locked.cc cases/negation_stored.cc cases/negation_virtual.cc cases/switch_evaluated_once.cc
    cases/throw_and_or.cc cases/throw_either_exit.cc cases/throw_else_if.cc cases/throw_factory.cc
    cases/throw_from_handler.cc cases/throw_function_try.cc cases/throw_helper.cc cases/throw_in_loop.cc
    cases/throw_in_try.cc cases/throw_initializer.cc cases/throw_local_class.cc cases/throw_macros.cc
    cases/throw_nested_exception.cc cases/throw_nested_ifs.cc cases/throw_promise.cc cases/throw_switch_case.cc
    cases/throw_switch_default.cc cases/throw_switch_guarded.cc cases/throw_template.cc)
# What looks like a fault point and is none: successes, log levels, names of values, failure switches.
list(APPEND cases
    cases/failure_switches.c cases/failure_switches.cc cases/loop_constant.c cases/null_answers.c cases/numbered_kinds.c
    cases/error_by_callers.cc cases/error_object.c cases/error_optional.cc cases/log_levels.c cases/switch_names.c
    cases/fatal_exits.cc cases/log_guards.cc cases/shutdown.cc)
# Fault points as databases in C are written; some are decided by another unit.
list(APPEND cases
    cases/coroutine_sleep.cc cases/handlers_elsewhere.c cases/handlers_libevent.c cases/handlers_libuv.c
    cases/goto_exit.c cases/limit.c cases/logging_macro.c cases/predicate_int.c cases/switch_result.c cases/time_in_numbers.c)
# Clocks, limits and timed waits: their roles and knock-outs.
list(APPEND cases
    cases/bounds.c cases/bounds_flags.c cases/knock_out_forms.cc cases/knock_out_polls.cc cases/knock_out_sockets.c cases/knock_out_waits.c
    cases/knock_out_waits.cc cases/pacing.cc cases/margins.c cases/margins.cc cases/roles_elsewhere.cc)
# Timers, errors that a handler is given, and interfaces that others implement.
list(APPEND cases cases/async_asio.cc cases/async_libuv.c cases/async_own.cc cases/async_states.c cases/interface_calls.cc)
# A pass is remembered, by the hashes of the case, of these programs and files, and of the list of installed packages.
set(key ${CMAKE_CURRENT_BINARY_DIR}/key)
file(GLOB shared CONFIGURE_DEPENDS cases/parts/*)
foreach(target golden_test csnake-cc csnake-supervisor csnake_rt csnake_rt_shared csnake_simulated)
  list(APPEND shared $<TARGET_FILE:${target}>)
endforeach()
add_custom_command(OUTPUT ${key} COMMAND sha256sum ${shared} ${packages} > ${key} DEPENDS ${shared} ${packages})
add_custom_target(golden_key ALL DEPENDS ${key})

foreach(case IN LISTS cases)
  get_filename_component(name ${case} NAME)
  string(REGEX REPLACE "[^a-zA-Z0-9]" "_" parameter ${name})
  add_test(NAME golden.${name} COMMAND ${remembered} ${CMAKE_CURRENT_BINARY_DIR}/passed/${name} ${key} ${CMAKE_CURRENT_SOURCE_DIR}/${case} --
           $<TARGET_FILE:golden_test> --gtest_brief=1 --gtest_filter=Golden.Case/${parameter})
  set_tests_properties(golden.${name} PROPERTIES LABELS golden TIMEOUT 300)
endforeach()

# The same cases with other compilers: a few of them always, and all with the label `slow`. A compiler that is missing
# fails these tests.
function(golden_with name cc cxx filter labels)
  add_test(NAME golden.with.${name} COMMAND ${remembered} ${CMAKE_CURRENT_BINARY_DIR}/passed/${name} ${key}
           ${CMAKE_CURRENT_SOURCE_DIR}/cases -- $<TARGET_FILE:golden_test> --gtest_brief=1 --gtest_filter=${filter})
  set_tests_properties(golden.with.${name} PROPERTIES LABELS ${labels} TIMEOUT 3600 ENVIRONMENT "GOLDEN_CC=${cc};GOLDEN_CXX=${cxx}")
endfunction()
find_program(GOLDEN_GCC gcc REQUIRED)
find_program(GOLDEN_GXX g++ REQUIRED)
golden_with(gcc ${GOLDEN_GCC} ${GOLDEN_GXX} "*/errors_c:*/header_two_units_cc:*/atomics_c:*/source_columns_cc:*/async_*:*/interface_calls_cc:*/standard_library_cc" golden)
golden_with(clang-14 /usr/bin/clang-14 /usr/bin/clang++-14 "*/errors_c" golden)
golden_with(gcc.all ${GOLDEN_GCC} ${GOLDEN_GXX} Golden.* slow)
golden_with(gcc-12.all /usr/bin/gcc-12 /usr/bin/g++-12 Golden.* slow)
foreach(version 14 16)
  golden_with(clang-${version}.all /usr/bin/clang-${version} /usr/bin/clang++-${version} Golden.* slow)
endforeach()

add_test(NAME golden.ids COMMAND ${remembered} ${CMAKE_CURRENT_BINARY_DIR}/passed/ids ${key} ${CMAKE_CURRENT_SOURCE_DIR}/cases --
         $<TARGET_FILE:golden_test> --gtest_brief=1 --gtest_filter=SiteIds.*:Identity.*:Variants.*)
set_tests_properties(golden.ids PROPERTIES LABELS golden TIMEOUT 300)

# Further units of cases that have more than one; the wrapper compiles them, not this build.
set_source_files_properties(cases/parts/clock.c cases/parts/commands.c cases/parts/questions.c cases/parts/second_unit.c cases/parts/second_unit.cc cases/parts/visit.c cases/parts/static_second.cc
  cases/parts/failure_switch_table.c cases/parts/plugin.cc cases/parts/problems.c cases/parts/registry.cc PROPERTIES HEADER_FILE_ONLY ON)

include(CsnakeCheckRegisteredTests)
csnake_check_registered_tests(${CMAKE_CURRENT_SOURCE_DIR})
