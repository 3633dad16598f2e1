add_test(NAME lint COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
set_tests_properties(lint PROPERTIES LABELS slow TIMEOUT 300)
