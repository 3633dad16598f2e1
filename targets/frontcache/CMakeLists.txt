cmake_minimum_required(VERSION 3.25)
project(frontcache LANGUAGES CXX)

option(FRONTCACHE_FIXED "Build the repaired design" OFF)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()

find_package(Threads REQUIRED)
find_package(Protobuf REQUIRED)
find_package(GTest REQUIRED)

add_library(frontcache_proto STATIC)
target_link_libraries(frontcache_proto PUBLIC protobuf::libprotobuf)
protobuf_generate(TARGET frontcache_proto LANGUAGE cpp PROTOS proto/frontcache.proto)
target_include_directories(frontcache_proto SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})

add_library(frontcache STATIC
  src/cache_client.cc
  src/cache_server.cc
  src/cache_store.cc
  src/child_process.cc
  src/db_server.cc
  src/db_session.cc
  src/feed_reader.cc
  src/fill_group.cc
  src/fleet.cc
  src/front_end.cc
  src/page_reader.cc
  src/query_engine.cc
  src/record_writer.cc
  src/replication.cc
  src/report_reader.cc
  src/socket.cc
  src/table.cc)
target_include_directories(frontcache PUBLIC src)
target_link_libraries(frontcache PUBLIC frontcache_proto Threads::Threads)
target_compile_options(frontcache PRIVATE -Wall -Wextra -Wpedantic -Wshadow)
if(FRONTCACHE_FIXED)
  # Only the files that read kFixed get the macro, so switching the option compiles only those again.
  file(GLOB sources src/*.cc prove/*.cc soak/*.cc test/*.cc)
  foreach(source ${sources})
    file(STRINGS ${source} uses REGEX "kFixed")
    if(NOT uses STREQUAL "")
      set_property(SOURCE ${source} APPEND PROPERTY COMPILE_DEFINITIONS FRONTCACHE_FIXED)
    endif()
  endforeach()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
endif()

add_executable(frontcache_test
  test/feed_test.cc
  test/follower_test.cc
  test/page_test.cc
  test/report_test.cc
  test/session_test.cc
  test/write_test.cc)
target_link_libraries(frontcache_test PRIVATE frontcache GTest::gtest_main)
target_compile_options(frontcache_test PRIVATE -Wall -Wextra -Wpedantic -Wshadow)

add_executable(prove prove/main.cc prove/scenarios.cc prove/try.cc)
target_link_libraries(prove PRIVATE frontcache)
target_compile_options(prove PRIVATE -Wall -Wextra -Wpedantic -Wshadow)

# The servers as programs of their own, and the soak that starts them.
add_library(frontcache_soak STATIC
  soak/pace.cc
  soak/program.cc
  soak/settings.cc
  soak/users.cc)
target_link_libraries(frontcache_soak PUBLIC frontcache)
add_executable(frontcache_db soak/db_main.cc)
add_executable(frontcache_cache soak/cache_main.cc)
add_executable(frontcache_front_end soak/front_end_main.cc)
add_executable(soak soak/main.cc soak/servers.cc)
foreach(program frontcache_db frontcache_cache frontcache_front_end soak)
  target_link_libraries(${program} PRIVATE frontcache_soak)
endforeach()
add_dependencies(soak frontcache_db frontcache_cache frontcache_front_end)
foreach(target frontcache_soak frontcache_db frontcache_cache frontcache_front_end soak)
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wpedantic -Wshadow)
endforeach()

enable_testing()
include(GoogleTest)
gtest_discover_tests(frontcache_test DISCOVERY_MODE PRE_TEST)
