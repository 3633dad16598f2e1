find_package(RocksDB REQUIRED)
find_package(zstd QUIET) # RocksDB's package file may name it without finding it.
csnake_unit_test(store REMEMBERED SOURCES analysis_cache_test.cc binary_catalogue_test.cc campaign_test.cc damage.cc damage_test.cc index_test.cc sample_campaign.cc whole_states_test.cc live_counts_test.cc server_traces_test.cc spool_reader_test.cc trials_test.cc
                 role_test.cc upgrade_test.cc LINK csnake_schema csnake::store csnake_test_support RocksDB::rocksdb-shared)
