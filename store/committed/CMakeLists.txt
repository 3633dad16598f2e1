find_package(nlohmann_json REQUIRED)
find_package(yaml-cpp REQUIRED)
csnake_library(committed SOURCES baseline.cc guard.cc scenario.cc triage.cc triage_edit.cc internal/diagnosis_entry.cc internal/keys.cc
                                 ../upgrade/committed_files.cc ../upgrade/former_ids.cc
               PUBLIC csnake::model csnake::disturb PRIVATE csnake::input fmt::fmt nlohmann_json::nlohmann_json yaml-cpp
               PRECOMPILED unoptimised)
csnake_batch(csnake_committed 2)
