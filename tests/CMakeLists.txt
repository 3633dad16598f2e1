find_package(GTest REQUIRED)
set(remembered ${CMAKE_CURRENT_SOURCE_DIR}/support/remembered)
file(GLOB packages /var/lib/dpkg/status)  # A remembered pass holds for these libraries and compilers,
list(APPEND packages ${CMAKE_BINARY_DIR}/CMakeFiles/${CMAKE_VERSION}/CMakeCXXCompiler.cmake)  # and for this version of GCC.
add_subdirectory(support)
add_subdirectory(unit)
add_subdirectory(search_bench)
add_subdirectory(reports)
add_subdirectory(layers)
add_test(NAME real_benchmark COMMAND ${PROJECT_SOURCE_DIR}/targets/real/run_test.py)
set_tests_properties(real_benchmark PROPERTIES LABELS unit TIMEOUT 120)
add_subdirectory(${PROJECT_SOURCE_DIR}/report/explorer/web ${PROJECT_BINARY_DIR}/report/explorer/web)  # The page's tests.
if(CSNAKE_FUZZ)
  add_subdirectory(fuzz)
endif()

if(CSNAKE_INSTRUMENT)
  add_subdirectory(lint)
  add_subdirectory(scenarios)
  add_subdirectory(promises)
  add_subdirectory(differential)
  add_subdirectory(bench)
  add_subdirectory(golden)  # Last: its short tests fill the processors while the long ones end.
endif()

include(CsnakeCheckRegisteredTests)
csnake_check_registered_tests(${CMAKE_CURRENT_SOURCE_DIR}/unit)
