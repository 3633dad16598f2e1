# A static program keeps real time, so simulated time needs the other. A sanitizer permits no static program.
foreach(program disk_user disk_user_static)
  add_executable(${program} disk_user.c)
  target_link_libraries(${program} PRIVATE csnake_options)
  target_compile_options(${program} PRIVATE -fno-sanitize=all)
  target_link_options(${program} PRIVATE -fno-sanitize=all)
endforeach()
target_link_options(disk_user_static PRIVATE -static)

add_executable(relay_test differential_test.cc disk_model_test.cc relay_test.cc)
target_link_libraries(relay_test PRIVATE csnake_options csnake::runner seccomp GTest::gtest_main)
csnake_precompile(relay_test test)
add_dependencies(relay_test disk_user disk_user_static fake_system)
add_dependencies(unit_tests relay_test)
add_test(NAME unit.relay COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh $<TARGET_FILE:relay_test> --gtest_brief=1)
add_test(NAME unit.relay_on_linux_5_15
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh $<TARGET_FILE:relay_test> --gtest_brief=1 --gtest_filter=Faults.*)
set_tests_properties(unit.relay PROPERTIES LABELS unit)
set_tests_properties(unit.relay_on_linux_5_15 PROPERTIES LABELS "unit;slow" ENVIRONMENT AS_LINUX_5_15=1)
