csnake_unit_test(stitcher
  SOURCES ask_test.cc clusters_test.cc cycles_test.cc edge_order_test.cc fingerprint_test.cc join_test.cc large_test.cc no_check_test.cc properties_test.cc rank_test.cc single_run_test.cc strength_test.cc verdict_test.cc
  LINK csnake::stitcher)
