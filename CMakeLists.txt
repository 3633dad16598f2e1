cmake_minimum_required(VERSION 4.4)

# A plain `cmake -S . -B build` gets the optimisation that CSnake is tested with.
if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Debug or RelWithDebInfo")
endif()
project(csnake VERSION 0.7.4 LANGUAGES C CXX)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "CSnake needs GCC 16 or later, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}")
endif()

option(CSNAKE_INSTRUMENT "Build the compiler wrappers (needs LLVM and Clang 22)" ON)
option(CSNAKE_FUZZ "Build the fuzzers (the preset asan has the flags)" OFF)
option(CSNAKE_TESTS "Build the tests" ON)

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/cmake)
include(CsnakeDefaults)
include(CTest)

foreach(module model config instrument store runner fca solver stitcher soak gate campaign report cli)
  add_subdirectory(${module})
endforeach()
include(Packaging)
if(CSNAKE_TESTS)
  add_subdirectory(tests)
endif()
