csnake_library(doctor SOURCES catalogue.cc checkup.cc checkup_run.cc gate_time.cc soak_needs.cc test_try.cc
                              unhooked_code.cc unhooked_limits.cc unknown_clocks.cc
               PUBLIC csnake::model csnake::config csnake::runner csnake::soak PRIVATE fmt::fmt PRECOMPILED unoptimised)
