add_custom_target(unit_tests)  # It builds all that the label `unit` runs.

# csnake_unit_test(MODULE [OPTIMISED] [REMEMBERED] SOURCES files... LINK targets...): one binary a module, one ctest entry, label `unit`.
# OPTIMISED is for tests that compute for longer than they compile. REMEMBERED is for those that depend on nothing
# but their program and their folder: they run again only when one of these has changed.
function(csnake_unit_test module)
  cmake_parse_arguments(ARG "OPTIMISED;REMEMBERED" "" "SOURCES;LINK" ${ARGN})
  add_executable(${module}_test ${ARG_SOURCES})
  target_link_libraries(${module}_test PRIVATE csnake_options ${ARG_LINK} GTest::gtest_main)
  if(ARG_OPTIMISED)
    csnake_precompile(${module}_test optimised_test)
  else()
    csnake_precompile(${module}_test test)
  endif()
  add_dependencies(unit_tests ${module}_test)
  set(command $<TARGET_FILE:${module}_test> --gtest_brief=1)
  if(ARG_REMEMBERED)
    list(PREPEND command ${remembered} ${CMAKE_CURRENT_BINARY_DIR}/passed $<TARGET_FILE:${module}_test> ${CMAKE_CURRENT_SOURCE_DIR} ${packages} --)
  endif()
  add_test(NAME unit.${module} COMMAND ${command})
  set_tests_properties(unit.${module} PROPERTIES LABELS unit)
endfunction()

foreach(module model input config runtime store runner relay fca solver stitcher impact soak doctor slurm campaign report gate explorer cli instrument)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${module}/CMakeLists.txt)
    add_subdirectory(${module})
  endif()
endforeach()
