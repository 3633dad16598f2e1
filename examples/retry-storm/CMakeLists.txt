cmake_minimum_required(VERSION 3.20)
project(retry_storm CXX)
set(CMAKE_CXX_STANDARD 17)
find_package(Threads REQUIRED)
find_package(GTest REQUIRED)

add_library(service src/service.cc)
target_include_directories(service PUBLIC src)
target_link_libraries(service PUBLIC Threads::Threads)

add_executable(load test/load.cc)
target_link_libraries(load service)

enable_testing()
add_executable(service_test test/service_test.cc)
target_link_libraries(service_test service GTest::gtest_main)
add_test(NAME service_test COMMAND service_test)
