version: 1
system: regionkv
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: HBASE-29600
    story: >-
      The log writes a group of edits slowly. Replication, which tails the log, takes the unfinished group for a
      premature end of file and gives the log up. The log is no longer intact, so it is rolled, and everything that
      replication has not confirmed is written again: the next group is larger and slower.
    hops:
      - {kind: delay, at: [WAL_APPEND_LOOP], function: "regionkv::Wal::WriteGroup"}
      - {kind: error_return, at: [WAL_EOF], limits: [WAL_TAIL_TIMEOUT, WAL_EOF], function: "regionkv::WalReader::Read"}
      - {kind: negation, at: [LOG_INTACT], function: "regionkv::Wal::SyncLoop"}
    tests:
      "WAL_APPEND_LOOP->WAL_EOF": ["replication tails the log while it is written"]
      "WAL_EOF->LOG_INTACT": ["replication follows from log to log", "the peer has the newest value of a row"]
      "LOG_INTACT->WAL_APPEND_LOOP": ["edits are collected before they are shipped"]
    needs:
      - "a peer, groups of several edits, and a tail time-out that is shorter than writing one (in the first test 100 ms)"
      - "edits that are not confirmed yet: a ship interval or a slow peer (in the last test 150 ms)"
  - id: HBASE-29006
    story: >-
      Opening the regions of one call takes longer than the call may. The server is no candidate for new regions then.
      With fewer than three candidates favored nodes cannot be placed: the balancer spreads all regions as if there
      were none, and takes them back as soon as there are enough servers again. Each time most regions are opened anew.
    hops:
      - {kind: delay, at: [DEPLOY_LOOP], function: "regionkv::RegionServer::OpenRegions"}
      - {kind: error_return, at: [ASSIGN_RPC_ERROR], limits: [RPC_TIMEOUT], function: "regionkv::AssignmentManager::Deploy"}
      - {kind: negation, at: [CAN_PLACE], limits: [CAN_PLACE], function: "regionkv::FavoredNodeBalancer"}
    tests:
      "DEPLOY_LOOP->ASSIGN_RPC_ERROR": ["many tables are created one after the other"]
      "ASSIGN_RPC_ERROR->CAN_PLACE": ["favored nodes are chosen for each table"]
      "CAN_PLACE->DEPLOY_LOOP": ["a balanced cluster is left alone"]
    needs:
      - "an assignment time-out that is shorter than opening what waits for a server (in the first test 100 ms)"
      - "favored nodes, and so few servers that the others are less than three (in the second test three in all)"
      - "a balancer that runs often, and regions that favored and simple placement put on different servers (five servers)"
  - id: memstore-pressure
    story: >-
      Flushes are slow, memstores reach their limit, and their regions refuse puts. A buffer of puts that some of its
      regions refused is sent again as a whole; the regions that had taken it get their part once more, and there is
      more to flush.
    hops:
      - {kind: delay, at: [FLUSH_LOOP], function: "regionkv::Region::Flush"}
      - {kind: error_return, at: [REGION_TOO_BUSY], limits: [MEMSTORE_LIMIT, REGION_TOO_BUSY], function: "regionkv::Region::Put"}
      - {kind: error_return, at: [BUFFER_REFUSED], function: "regionkv::MutationBuffer::SendAll"}
    tests:
      "FLUSH_LOOP->REGION_TOO_BUSY": ["the flusher keeps up with a writer"]
      "REGION_TOO_BUSY->BUFFER_REFUSED": ["a buffer is spread over the regions of a table"]
      "BUFFER_REFUSED->FLUSH_LOOP": ["a buffer is spread over the regions of a table"]
    needs:
      - "a memstore limit that is reached within one slow flush (in the first test 50 cells)"
      - "buffers that hold rows of several regions"
decoys:
  - id: compaction-kinds
    story: "A slow compaction is discarded, and what was discarded is compacted again."
    reason: >-
      Only a major compaction has a deadline and can be discarded because it is slow; only a minor one is done again.
      The branch on request.kind stands right before the error.
    hops:
      - {kind: delay, at: [COMPACT_LOOP], function: "regionkv::Region::Merge"}
      - {kind: error_return, at: [COMPACTION_DISCARDED], function: "regionkv::Compactor::Run"}
    tests:
      "COMPACT_LOOP->COMPACTION_DISCARDED": ["an operator compacts in the off-peak hours"]
      "COMPACTION_DISCARDED->COMPACT_LOOP": ["many small files become one"]
  - id: verify-replication
    story: >-
      A slow scan fails, which casts doubt on the region; a region in doubt is verified; a verification that finds
      nothing in doubt compares all rows, by scanning them.
    reason: >-
      A slow scan is an error only with options_.peers == 0; verification and comparison exist only with a peer. No
      cluster has both, but no two neighbouring hops contradict each other.
    hops:
      - {kind: delay, at: [SCAN_LOOP], function: "regionkv::Region::Scan"}
      - {kind: error_return, at: [SCAN_ERROR], function: "regionkv::Client::ScanRegion"}
      - {kind: error_return, at: [IN_DOUBT], function: "regionkv::AssignmentManager::Locate"}
      - {kind: error_return, at: [VERIFY_ERROR], function: "regionkv::Client::Verify"}
    tests:
      "SCAN_LOOP->SCAN_ERROR": ["a table is scanned again and again"]
      "SCAN_ERROR->IN_DOUBT": ["a scan sees all regions"]
      "IN_DOUBT->VERIFY_ERROR": ["a replicated table is scanned"]
      "VERIFY_ERROR->SCAN_LOOP": ["a doubt is settled without a comparison"]
  - id: bulk-load-once
    limited: true
    story: "Adopting files is slow, the call times out, and all files are handed over again."
    reason: "They are handed over again once; after that it is up to the operator."
    hops:
      - {kind: delay, at: [BULK_LOAD_LOOP], function: "regionkv::Region::BulkLoad"}
      - {kind: error_return, at: [BULK_LOAD_ERROR], function: "regionkv::Client::BulkLoadOnce"}
    tests:
      "BULK_LOAD_LOOP->BULK_LOAD_ERROR": ["small jobs hand over their files"]
      "BULK_LOAD_ERROR->BULK_LOAD_LOOP": ["a large job hands over its files at once"]
  - id: flush-check-duration
    story: "Slow checks of memstores make puts fail, and after a failed put there are more checks."
    reason: >-
      The checks are periodic: there are more only because the client pauses and the run lasts longer. Their rate does
      not rise.
    hops:
      - {kind: delay, at: [FLUSH_CHECK_LOOP], function: "regionkv::RegionServer::CheckMemstores"}
      - {kind: error_return, at: [PUT_ERROR], function: "regionkv::Client::PutOnce"}
    tests:
      "FLUSH_CHECK_LOOP->PUT_ERROR": ["rows are put while memstores are checked"]
      "PUT_ERROR->FLUSH_CHECK_LOOP": ["a few rows are put quickly"]
