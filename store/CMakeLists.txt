find_package(Protobuf REQUIRED)
find_package(RocksDB REQUIRED)
find_package(zstd QUIET) # RocksDB's package file may name it without finding it.

# The generated schema is nobody's style: built without our warnings, included as a system header.
protobuf_generate_cpp(schema_sources schema_headers schema.proto)
add_library(csnake_schema STATIC ${schema_sources} ${schema_headers})
target_include_directories(csnake_schema SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(csnake_schema PUBLIC protobuf::libprotobuf-lite)

csnake_library(store SOURCES activity.cc analysis_cache.cc binary_catalogue.cc campaign.cc convert.cc convert_record.cc convert_trial.cc internal/convert_plan.cc internal/earlier_trial.cc internal/convert_fault.cc elf_file.cc folder.cc inputs.cc live_counts.cc live_margins.cc live_spool.cc loader_search.cc losses.cc replace_file.cc run_key.cc spool_checks.cc spool_merge.cc
               spool_reader.cc subset_reader.cc trial_key.cc write_lock.cc
               internal/checked.cc internal/checksum.cc internal/database.cc internal/digest.cc internal/engine.cc internal/files.cc internal/repeats.cc internal/seal.cc internal/unsealed.cc
               PUBLIC csnake::model PRIVATE csnake_schema RocksDB::rocksdb-shared xxhash)
# What spares reading the runs again.
target_sources(csnake_store PRIVATE usual.cc internal/cache_file.cc internal/run_index.cc)
# Records for the verdict.
target_sources(csnake_store PRIVATE folder_lock.cc retries.cc sweeps.cc unexplained.cc)
target_sources(csnake_store PRIVATE libtool.cc program_outline.cc server_traces.cc)
csnake_batch(csnake_store 6)
