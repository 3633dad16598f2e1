# csnake_precompile(TARGET SET): with the option CSNAKE_PCH, TARGET's C++ files begin with a precompiled set of headers.
#
# Parsing the standard library, fmt, JSON, CLI11, GoogleTest or Clang's AST is a third to a half of each file's compile
# time. All targets of a set share one precompiled header. The sets have no header of ours, so an edit never rebuilds them.
option(CSNAKE_PCH "Precompile the headers of third parties (./dev does it)" OFF)

function(csnake_headers_of set result)
  set(headers algorithm array atomic charconv chrono cmath deque expected filesystem fstream functional map memory mutex
              numeric optional ranges set span sstream string thread unordered_map vector)
  set(library fmt/format.h nlohmann/json.hpp)
  set(unoptimised ${library})
  set(program ${library} CLI/CLI.hpp)
  set(test ${library} gtest/gtest.h)
  set(optimised_test ${test})
  set(clang clang/AST/ASTContext.h clang/AST/Attr.h clang/AST/DeclTemplate.h clang/AST/ExprCXX.h clang/AST/StmtCXX.h)
  set(${result} ${headers} ${${set}} PARENT_SCOPE)
endfunction()

# Optimising is half of the compile time, and these sets are for code whose speed does not matter.
function(csnake_choose_optimisation target set)
  if(set MATCHES "^(unoptimised|program|test)$")
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O0>)
  endif()
  if(set MATCHES "test$")
    target_compile_options(${target} PRIVATE -Wno-dangling-else)  # GoogleTest's assertions end in an `else`.
  endif()
endfunction()

function(csnake_add_precompiled holder set user)
  csnake_headers_of(${set} headers)
  set(empty ${PROJECT_BINARY_DIR}/${holder}.cc)
  file(CONFIGURE OUTPUT ${empty} CONTENT "")
  add_library(${holder} OBJECT EXCLUDE_FROM_ALL ${empty})
  target_link_libraries(${holder} PRIVATE csnake_options)
  csnake_choose_optimisation(${holder} ${set})
  if(set MATCHES "test$")
    target_link_libraries(${holder} PRIVATE GTest::gtest_main)  # Its flags define a macro that its header reads.
  endif()
  target_include_directories(${holder} SYSTEM PRIVATE ${ARGN})
  get_target_property(type ${user} TYPE)
  if(type STREQUAL "EXECUTABLE")  # Compilers refuse a header that was compiled as a library's (-fPIC) in a program.
    set_target_properties(${holder} PROPERTIES POSITION_INDEPENDENT_CODE OFF)
    target_compile_options(${holder} PRIVATE -fPIE)
  endif()
  # ccache hashes this file instead of the precompiled header, which holds absolute paths: so clones share the cache.
  file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${holder}.dir/cmake_pch.hxx${CMAKE_PCH_EXTENSION}.sum CONTENT "${headers}")
  list(TRANSFORM headers REPLACE ".+" "<\\0>")
  target_precompile_headers(${holder} PRIVATE ${headers})
endfunction()

# Further arguments are folders in which the set's headers are found.
function(csnake_precompile target set)
  csnake_choose_optimisation(${target} ${set})
  if(NOT CSNAKE_PCH)
    return()
  endif()
  if(NOT TARGET csnake_pch_${set})
    csnake_add_precompiled(csnake_pch_${set} ${set} ${target} ${ARGN})
  endif()
  set_target_properties(${target} PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM csnake_pch_${set})
  add_dependencies(${target} csnake_pch_${set})
endfunction()
