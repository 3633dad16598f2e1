find_package(nlohmann_json REQUIRED)
find_package(Threads REQUIRED)
csnake_library(slurm SOURCES cluster.cc dispatch.cc executors.cc letters.cc pool.cc queue.cc supply.cc task.cc work.cc worker.cc
               PUBLIC csnake::model csnake::config csnake::impact csnake::runner csnake::soak csnake::store
               PRIVATE fmt::fmt nlohmann_json::nlohmann_json Threads::Threads PRECOMPILED unoptimised)
csnake_batch(csnake_slurm 1 task.cc)
