# Benchmarks: ./dev bench. The same sources are compiled in several ways, each by the command of an ordinary build:
#   plain      clang -O2
#   hooked     csnake-c++ -O2
#   profile    -fprofile-instr-generate       counters of functions and branches
#   coverage   -fsanitize-coverage=trace-pc-guard, the guards counted by a function (callbacks.cc)
#   functions  -finstrument-functions, entries and exits counted by functions (callbacks.cc)
find_package(benchmark REQUIRED)

set(variants plain hooked profile coverage functions)
set(flags_profile -fprofile-instr-generate)
set(flags_coverage -fsanitize-coverage=trace-pc-guard)
set(flags_functions -finstrument-functions)
set(common -O2 -std=c++17 -fPIE)

# bench_objects(VARIANT OUT CONFIG SOURCES FLAGS...): object files of the sources; OUT gets their names.
function(bench_objects variant out config sources)
  set(compiler clang++-22)
  set(depends "")
  if(variant STREQUAL hooked)
    set(compiler ${CMAKE_COMMAND} -E env CSNAKE_CONFIG=${config} CSNAKE_STRICT=1 CSNAKE_CLANGXX=clang++-22
        $<TARGET_FILE_DIR:csnake-cc>/csnake-c++)
    set(depends csnake-cc ${config})
  endif()
  set(objects "")
  foreach(source IN LISTS sources)
    get_filename_component(name ${source} NAME)
    get_filename_component(folder ${source} DIRECTORY)
    string(MD5 place ${folder})
    string(SUBSTRING ${place} 0 6 place)
    set(object ${CMAKE_CURRENT_BINARY_DIR}/${variant}/${place}/${name}.o)
    cmake_path(GET object PARENT_PATH home)
    file(MAKE_DIRECTORY ${home})
    add_custom_command(OUTPUT ${object}
      COMMAND ${compiler} ${common} ${flags_${variant}} ${ARGN} -MD -MF ${object}.d -MT ${object} -c ${source} -o ${object}
      DEPENDS ${source} ${depends} DEPFILE ${object}.d COMMENT "Building ${variant}/${name}.o" VERBATIM)
    list(APPEND objects ${object})
  endforeach()
  set(${out} ${objects} PARENT_SCOPE)
endfunction()

set(kernels kernels/sort.cc kernels/hash_map.cc kernels/parser.cc kernels/compress.cc kernels/matrix.cc kernels/tight_loop.cc)
list(TRANSFORM kernels PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
set(target ${PROJECT_SOURCE_DIR}/targets/blockstore/src)
set(blockstore ${CMAKE_CURRENT_SOURCE_DIR}/blockstore/work.cc ${target}/name_space.cc ${target}/node_registry.cc)
set(kernel_objects "")
foreach(variant IN LISTS variants)
  bench_objects(${variant} objects ${CMAKE_CURRENT_SOURCE_DIR}/csnake.yml "${kernels}" -DKERNELS_VARIANT=${variant})
  list(APPEND kernel_objects ${objects})
  # The namespace gets another name, so that all variants fit into one program.
  bench_objects(${variant} objects ${CMAKE_CURRENT_SOURCE_DIR}/csnake.yml "${blockstore}" -std=c++20 -I${target} -Dblockstore=blockstore_${variant})
  list(APPEND kernel_objects ${objects})
endforeach()

add_executable(kernels_bench EXCLUDE_FROM_ALL kernels_bench.cc callbacks.cc medians.cc ${kernel_objects})
target_link_libraries(kernels_bench PRIVATE csnake_options csnake_test_support csnake::rt benchmark::benchmark)
target_link_options(kernels_bench PRIVATE -fprofile-instr-generate)

add_executable(compile_bench EXCLUDE_FROM_ALL compile_bench.cc medians.cc)
target_link_libraries(compile_bench PRIVATE csnake_options csnake_test_support benchmark::benchmark)
target_compile_definitions(compile_bench PRIVATE BENCH_CLANG="/usr/bin/clang++-22" BENCH_ROOT="${PROJECT_SOURCE_DIR}"
  BENCH_WRAPPER="$<TARGET_FILE_DIR:csnake-cc>/csnake-c++")
add_dependencies(compile_bench csnake-cc)

add_executable(live_counts_bench EXCLUDE_FROM_ALL live_counts_bench.cc)
target_link_libraries(live_counts_bench PRIVATE csnake_options csnake_test_support csnake::rt csnake::store benchmark::benchmark)

add_executable(search_bench EXCLUDE_FROM_ALL search_bench.cc)
target_link_libraries(search_bench PRIVATE csnake_options csnake::soak benchmark::benchmark)

add_custom_target(benches DEPENDS kernels_bench compile_bench live_counts_bench search_bench)

find_package(Boost 1.74 REQUIRED)
find_package(nlohmann_json REQUIRED)
add_executable(large_campaign EXCLUDE_FROM_ALL large_campaign.cc)
target_link_libraries(large_campaign PRIVATE csnake_options csnake_generated csnake::campaign csnake::fca csnake::stitcher
                      Boost::headers nlohmann_json::nlohmann_json)
add_dependencies(benches large_campaign)

add_executable(simulate EXCLUDE_FROM_ALL simulate.cc)
target_link_libraries(simulate PRIVATE csnake_options csnake::runner fmt::fmt)
add_dependencies(benches simulate)
add_executable(relay_bench EXCLUDE_FROM_ALL relay_bench.cc)
target_link_libraries(relay_bench PRIVATE csnake_options csnake::runner)
add_dependencies(benches relay_bench)
add_executable(soak_map EXCLUDE_FROM_ALL soak_map.cc)
target_link_libraries(soak_map PRIVATE csnake_options csnake::soak csnake::score fmt::fmt)
add_dependencies(benches soak_map)

include(CsnakeCheckRegisteredTests)
csnake_check_registered_tests(${CMAKE_CURRENT_SOURCE_DIR})
