csnake_library(gate SOURCES match/cells.cc match/compare.cc match/condition.cc match/damage.cc match/likeness.cc match/place.cc match/story.cc
                            match/diagnosed.cc match/tried.cc match/update.cc match/worse.cc
                            rules/bounds.cc rules/gaps.cc rules/guard.cc rules/scenarios.cc rules/times.cc rules/verdict.cc
               PUBLIC csnake::model csnake::store csnake::committed PRIVATE fmt::fmt
               PRECOMPILED unoptimised)
csnake_batch(csnake_gate 3 match/story.cc rules/verdict.cc)
