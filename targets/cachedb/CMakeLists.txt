cmake_minimum_required(VERSION 3.25)
project(cachedb LANGUAGES C)

option(CACHEDB_FIXED "Build the repaired design" OFF)

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_STANDARD_REQUIRED ON)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()

add_library(cachedb_net STATIC
  src/ae.c
  src/buf.c
  src/clock.c
  src/net.c
  src/option.c)
target_include_directories(cachedb_net PUBLIC src)

add_executable(cachedb-server
  src/command.c
  src/config.c
  src/dict.c
  src/expire.c
  src/networking.c
  src/primary.c
  src/replica.c
  src/server.c
  src/snapshot.c)
add_executable(cachedb-bench
  src/bench.c
  src/conn.c)
add_executable(cachedb-load
  soak/load.c
  src/conn.c)

foreach(target cachedb_net cachedb-server cachedb-bench cachedb-load)
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wpedantic -Wshadow)
  if(CACHEDB_FIXED)
    target_compile_definitions(${target} PRIVATE CACHEDB_FIXED)
  endif()
endforeach()
target_link_libraries(cachedb-server PRIVATE cachedb_net)
target_link_libraries(cachedb-bench PRIVATE cachedb_net)
target_link_libraries(cachedb-load PRIVATE cachedb_net)

enable_testing()
add_test(NAME runtest COMMAND ${CMAKE_SOURCE_DIR}/test/runtest)
set_tests_properties(runtest PROPERTIES ENVIRONMENT "CACHEDB_BUILD=${CMAKE_BINARY_DIR}")
