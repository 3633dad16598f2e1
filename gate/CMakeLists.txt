find_package(nlohmann_json REQUIRED)
find_package(yaml-cpp REQUIRED)
csnake_library(gate SOURCES baseline.cc compare.cc guard.cc place.cc story.cc triage.cc triage_edit.cc tried.cc update.cc verdict.cc verdict_text.cc
               PUBLIC csnake::model csnake::store csnake::report PRIVATE csnake::input fmt::fmt nlohmann_json::nlohmann_json yaml-cpp
               PRECOMPILED unoptimised)
target_sources(csnake_gate PRIVATE bounds.cc cells.cc condition.cc damage.cc former_ids.cc gaps.cc likeness.cc scenarios.cc times.cc worse.cc)
csnake_batch(csnake_gate 3 story.cc verdict.cc)
