add_library(csnake_search_bench STATIC blueprint.cc curves.cc explore.cc families.cc instance.cc marks.cc service.cc truth.cc)
target_link_libraries(csnake_search_bench PUBLIC csnake::soak csnake_test_support fmt::fmt)
csnake_precompile(csnake_search_bench library)
add_dependencies(csnake_search_bench csnake-relay csnake-supervisor)  # The recorder asks whether links can be relayed.
add_executable(soak_search_bench main.cc)
target_link_libraries(soak_search_bench PRIVATE csnake_search_bench)
csnake_unit_test(search_bench OPTIMISED REMEMBERED SOURCES curves_test.cc seeded_test.cc strikes_test.cc waits_test.cc
                 LINK csnake_search_bench csnake::fca GTest::gmock)
