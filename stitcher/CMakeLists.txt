find_package(Boost 1.74 REQUIRED)
csnake_library(stitcher
  SOURCES ask.cc clarity.cc clusters.cc cycles.cc fingerprint.cc join.cc internal/chooser.cc internal/components.cc internal/core.cc internal/distances.cc internal/edge_order.cc
          internal/link_graph.cc internal/paths.cc internal/search.cc no_check.cc rank.cc single_run.cc strength.cc verdict.cc
  PUBLIC csnake::model csnake::solver
  PRIVATE Boost::headers)
csnake_batch(csnake_stitcher 2 join.cc)
