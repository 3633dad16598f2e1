# The plugin takes Clang's symbols from the clang-tidy that loads it.
find_package(LLVM 19.1 REQUIRED CONFIG HINTS /usr/lib/llvm-19)
add_library(own_code MODULE ${PROJECT_SOURCE_DIR}/lint/own_code.cc)
target_include_directories(own_code SYSTEM PRIVATE ${LLVM_INCLUDE_DIRS})
target_link_libraries(own_code PRIVATE csnake_options)
set_target_properties(own_code PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib)

add_test(NAME lint COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
set_tests_properties(lint PROPERTIES LABELS scenario TIMEOUT 300 ENVIRONMENT LINT_PLUGIN=$<TARGET_FILE:own_code>)
