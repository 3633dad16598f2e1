csnake_library(model SOURCES activity.cc build_record.cc cause.cc cycle_id.cc failure_switches.cc formula.cc held_test.cc ids.cc open_sites.cc outcomes.cc peers.cc records.cc role.cc role_version4.cc run.cc shard.cc site.cc soak.cc)
find_package(tsl-robin-map REQUIRED) # Headers only, behind flat_map.h.
csnake_batch(csnake_model 2)
