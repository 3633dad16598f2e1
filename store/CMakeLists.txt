find_package(Protobuf REQUIRED)
find_package(RocksDB REQUIRED)
find_package(zstd QUIET) # RocksDB's package file may name it without finding it.

# The generated schema is nobody's style: built without our warnings, included as a system header.
protobuf_generate_cpp(schema_sources schema_headers schema.proto)
add_library(csnake_schema STATIC ${schema_sources} ${schema_headers})
target_include_directories(csnake_schema SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(csnake_schema PUBLIC protobuf::libprotobuf-lite)

csnake_library(store SOURCES campaign/activity.cc campaign/analysis_cache.cc programs/binary_catalogue.cc campaign/campaign.cc campaign/convert.cc campaign/convert_record.cc campaign/convert_trial.cc campaign/internal/convert_plan.cc campaign/internal/convert_fault.cc programs/elf_file.cc campaign/folder.cc campaign/inputs.cc spool/live_counts.cc spool/live_margins.cc spool/live_spool.cc programs/loader_search.cc spool/losses.cc replace_file.cc campaign/run_key.cc spool/spool_checks.cc spool/spool_merge.cc
               spool/spool_reader.cc campaign/subset_reader.cc campaign/trial_key.cc campaign/write_lock.cc
               campaign/internal/checked.cc campaign/internal/checksum.cc campaign/internal/database.cc campaign/internal/digest.cc campaign/internal/engine.cc campaign/internal/files.cc campaign/internal/repeats.cc campaign/internal/seal.cc campaign/internal/unsealed.cc
               PUBLIC csnake::model PRIVATE csnake_schema RocksDB::rocksdb-shared xxhash)
target_sources(csnake_store PRIVATE upgrade/campaign.cc upgrade/catalogue.cc upgrade/setup.cc upgrade/trials.cc)
# What spares reading the runs again.
target_sources(csnake_store PRIVATE campaign/usual.cc campaign/internal/cache_file.cc campaign/internal/run_index.cc)
# Records for the verdict.
target_sources(csnake_store PRIVATE committed/folder_lock.cc campaign/diagnoses.cc campaign/retries.cc campaign/strikes.cc campaign/sweeps.cc campaign/unexplained.cc)
target_sources(csnake_store PRIVATE programs/libtool.cc spool/server_traces.cc)
target_link_libraries(csnake_store PRIVATE PkgConfig::LIBELF fmt::fmt)
csnake_batch(csnake_store 6 spool/spool_reader.cc campaign/analysis_cache.cc)
add_subdirectory(committed)
