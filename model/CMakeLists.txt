csnake_library(model SOURCES runs/activity.cc code/build_record.cc trials/cause.cc findings/cycle.cc findings/cycle_id.cc code/failure_switches.cc code/formula.cc ids.cc code/open_sites.cc findings/outcomes.cc trials/equal_nodes.cc records.cc code/role.cc runs/run.cc shard.cc code/site.cc trials/soak.cc)
find_package(tsl-robin-map REQUIRED) # Headers only, behind flat_map.h.
target_sources(csnake_model PRIVATE figures.cc trials/diagnosis.cc trials/diagnosis_key.cc)
csnake_batch(csnake_model 2)
add_subdirectory(disturb)
