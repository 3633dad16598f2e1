# Reports of sample findings, read by programs that we did not write.
add_library(csnake_report_samples STATIC EXCLUDE_FROM_ALL samples.cc diagnoses.cc)
target_link_libraries(csnake_report_samples PUBLIC csnake::report PRIVATE csnake_options)
add_executable(report_samples write_samples.cc)
target_link_libraries(report_samples PRIVATE csnake_options csnake_report_samples)

add_test(NAME reports.readers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.sh $<TARGET_FILE:report_samples> ${CMAKE_CURRENT_BINARY_DIR})
set_tests_properties(reports.readers PROPERTIES LABELS slow TIMEOUT 300)
