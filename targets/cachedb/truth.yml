version: 1
system: cachedb
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: silent-load
    story: >-
      A replica reads a snapshot into memory and says nothing meanwhile. With a large data set that takes longer than the
      primary's time-out, which closes the link. What was written since then is more than the backlog keeps, so the
      replica gets a new snapshot, and is silent while it loads that one. (redis 1449)
    hops:
      - {kind: delay, at: [LOAD_LOOP], limits: [BACKLOG_EXCEEDED], function: "snapshotLoad"}
      - {kind: detector, at: [REPLICA_TIMEOUT], limits: [REPLICA_TIMEOUT], function: "checkReplica"}
    tests:
      "LOAD_LOOP->REPLICA_TIMEOUT": [replica.copies_a_large_data_set]
      "REPLICA_TIMEOUT->LOAD_LOOP": [replica.keeps_up_with_a_short_backlog]
    needs:
      - "a data set that takes longer to load than repl-timeout; the replica is there since it was smaller"
      - "writes that fill the backlog between the end of the link and the end of loading"
  - id: sync-overflow
    story: >-
      While a replica gets a snapshot and loads it, the primary keeps all changes for it. When these reach the limit for
      output the link is closed; the backlog is shorter still, so the replica gets a new snapshot, and the changes reach
      the limit again. (redis 4697, 11534)
    hops:
      - {kind: delay, at: [LOAD_LOOP, SAVE_LOOP], limits: [BACKLOG_EXCEEDED], function: "snapshotLoad"}
      - {kind: detector, at: [OUTPUT_LIMIT], limits: [OUTPUT_LIMIT], function: "checkOutputLimit"}
    tests:
      "LOAD_LOOP->OUTPUT_LIMIT": [replica.gets_what_is_written_while_it_copies]
      "OUTPUT_LIMIT->LOAD_LOOP": [replica.keeps_up_with_a_short_backlog]
    needs:
      - "writes during one full synchronisation that exceed replica-output-limit and what the system buffers"
      - "a backlog that is shorter than what is lost with the link"
  - id: connection-storm
    story: >-
      The server accepts all who wait, one after the other, and shakes hands with each, before anybody else has his turn.
      When that takes longer than clients are willing to wait, they close their connections and open new ones at once.
      The server goes on shaking hands with those who have given up, in order, so the others come too late as well; and
      those who are connected get no answer meanwhile and connect anew. (redis 10524, 12178)
    hops:
      - {kind: delay, at: [ACCEPT_LOOP], function: "acceptHandler"}
      - {kind: detector, at: [CONNECT_TIMEOUT, REQUEST_TIMEOUT], limits: [CONNECT_TIMEOUT, REQUEST_TIMEOUT], function: "connCron"}
    tests:
      "ACCEPT_LOOP->CONNECT_TIMEOUT": [client.waits_for_a_handshake]
      "CONNECT_TIMEOUT->ACCEPT_LOOP": [client.is_served_beside_others, client.reads_from_a_replica]
    needs:
      - "clients whose handshakes together take longer than their time-out"
decoys:
  - id: expire-cycle
    limited: true
    story: >-
      Deleting expired keys is slow, the cycle reaches its limit, and because of that further cycles begin at once and
      delete more.
    reason: >-
      A budget: the further cycles last a millisecond, and never does one follow another directly. A key is deleted only
      once.
    hops:
      - {kind: delay, at: [EXPIRE_LOOP], function: "expireSamples"}
      - {kind: detector, at: [EXPIRE_LIMIT], function: "activeExpireCycle"}
    tests:
      "EXPIRE_LOOP->EXPIRE_LIMIT": [keys.expire_in_turn]
      "EXPIRE_LIMIT->EXPIRE_LOOP": [keys.expire_in_turn]
  - id: save-retry
    limited: true
    story: "A snapshot takes too long and is ended, and it is begun again."
    reason: "Back-off: each time after twice the pause."
    hops:
      - {kind: delay, at: [SAVE_LOOP], function: "snapshotSave"}
      - {kind: detector, at: [SAVE_TIMEOUT], function: "checkChild"}
    tests:
      "SAVE_LOOP->SAVE_TIMEOUT": [snapshot.may_take_its_time]
      "SAVE_TIMEOUT->SAVE_LOOP": [snapshot.is_made_time_and_again]
  - id: refused-writes
    limited: true
    story: "A replica is slow to apply changes and lags, the primary refuses writes, and clients write again."
    reason: >-
      Admission control: what is refused changes nothing and goes to no replica, so the replica catches up meanwhile. Clients
      pause, twice as long each time.
    hops:
      - {kind: delay, at: [APPLY_LOOP], function: "applyChanges"}
      - {kind: detector, at: [REPLICA_LAGS], function: "replicationHasGoodReplicas"}
    tests:
      "APPLY_LOOP->REPLICA_LAGS": [client.writes_again_what_was_refused]
  - id: evicted-keys
    story: >-
      A replica is slow, so its output fills the primary's memory, keys are evicted, and their deletions go to the replica,
      too. (redis 327, where all keys were lost in this way)
    reason: "What waits for replicas is no part of the memory that maxmemory limits (memoryOfClients)."
    hops:
      - {kind: delay, at: [APPLY_LOOP], function: "applyChanges"}
      - {kind: detector, at: [MEMORY_FULL], function: "evictKeys"}
    tests:
      "MEMORY_FULL->APPLY_LOOP": [replica.follows_changes]
