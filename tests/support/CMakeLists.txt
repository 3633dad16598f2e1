# What tests and benchmarks share.
add_library(csnake_test_support STATIC EXCLUDE_FROM_ALL scratch.cc)
target_link_libraries(csnake_test_support PUBLIC csnake_options)

# A campaign of any size, for tests and for tests/bench/large_campaign.py.
add_library(csnake_generated STATIC generated/runs.cc generated/system.cc)
target_link_libraries(csnake_generated PUBLIC csnake::model csnake::store PRIVATE csnake_options)
