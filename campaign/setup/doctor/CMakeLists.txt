csnake_library(doctor SOURCES checkup.cc checkup_run.cc gate_time.cc test_try.cc
               PUBLIC csnake::model csnake::config csnake::runner csnake::soak PRIVATE fmt::fmt PRECOMPILED unoptimised)
