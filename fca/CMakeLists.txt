find_package(Boost 1.74 REQUIRED) # Headers only: statistics.cc alone sees Boost.Math, and prospects.cc Boost.Graph.

# store/campaign/reader.h and keeper.h are interfaces: their headers are enough, nothing of csnake::store is linked.
csnake_library(fca SOURCES mediators.cc calibration.cc edges.cc evidence.cc gain.cc growth.cc headroom.cc headroom_edges.cc helpers.cc occurrences.cc polling.cc priors.cc prospects.cc refuted.cc statistics.cc structure.cc
               summary.cc effects.cc profile.cc read_workload.cc tables.cc workload_pass.cc workload_tests.cc PUBLIC csnake::model PRIVATE Boost::headers csnake::config)
set(strikes strikes/explain.cc strikes/healthy.cc strikes/points.cc strikes/stuck.cc)
target_sources(csnake_fca PRIVATE ${strikes})
csnake_batch(csnake_fca 2 structure.cc occurrences.cc ${strikes})
