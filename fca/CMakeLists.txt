find_package(Boost 1.74 REQUIRED) # Boost.Math, headers only; statistics.cc alone sees it.

# store/reader.h is an interface: its header is enough, nothing of csnake::store is linked.
csnake_library(fca SOURCES mediators.cc calibration.cc edges.cc evidence.cc gain.cc growth.cc occurrences.cc priors.cc prospects.cc refuted.cc statistics.cc structure.cc
               summary.cc workload_pass.cc PUBLIC csnake::model PRIVATE Boost::headers csnake::config)
