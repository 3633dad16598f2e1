version: 1
system: shardmeta
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: speculative-reads
    story: "Stores read slowly, so clients ask a second and a third replica for the same key. Nobody withdraws the reads that are no longer needed, so each read costs up to three times as much, more than the stores can do, and all reads stay slow. (After ScyllaDB 3156.)"
    hops:
      - {kind: delay, at: [READ_LOOP], function: "shardmeta::Engine::serve_reads"}
      - {kind: detector, at: [SLOW_READ], limits: [SLOW_READ], function: "shardmeta::Client::check_read"}
    tests:
      "READ_LOOP->SLOW_READ": [Client.ReadsFromAllReplicas]
      "SLOW_READ->READ_LOOP": [Client.ReadsFromAllReplicas]
    needs: ["several replicas that may answer reads", "stores that are about half busy", "a speculative delay"]
  - id: election-storm
    story: "Log writes are slow, so the queue of a store is full and refuses everything, heartbeats too. Followers miss their leader and elect a new one, which sends its whole log to all others, who write it all again; meanwhile their queues are full. (After YugabyteDB 256.)"
    hops:
      - {kind: delay, at: [LOG_LOOP], function: "shardmeta::Engine::write_log"}
      - {kind: error_return, at: [QUEUE_FULL], limits: [QUEUE_LIMIT, QUEUE_FULL], function: "shardmeta::Store::admit"}
      - {kind: detector, at: [LEADER_SILENT], limits: [LEADER_SILENT], function: "shardmeta::Replica::tick"}
    tests:
      "LOG_LOOP->QUEUE_FULL": [Store.ServesAStreamOfWritesWithAShortQueue]
      "QUEUE_FULL->LEADER_SILENT": [Replication.ServesWithShortElectionTimeouts]
      "LEADER_SILENT->LOG_LOOP": [Replication.ServesWithShortElectionTimeouts]
    needs: ["a short queue under a stream of writes", "several replicas with an election time-out", "a log long enough that writing it takes longer than the election time-out"]
  - id: endless-copy
    story: "A learner gets small sets of changes. When one takes too long it starts again from nothing: a copy of the whole region, which takes longer still, is late again, and is asked for again while the leader is still busy with the last one. The leader's volume does nothing else any more, so reads and writes fail. (After YugabyteDB 973.) The loop can also be entered by slow READ_LOOP or LOG_LOOP, which share the leader's volume."
    hops:
      - {kind: delay, at: [COPY_LOOP], function: "shardmeta::Engine::collect_changes"}
      - {kind: detector, at: [COPY_LATE], limits: [COPY_LATE], function: "shardmeta::Replica::tick_copy"}
    tests:
      "COPY_LOOP->COPY_LATE": [Move.EndsWithinItsTimeLimit]
      "COPY_LATE->COPY_LOOP": [Learner.KeepsUpWithALargeRegion]
    needs: ["a short time limit for copies", "a learner of a large region that does not give up"]
decoys:
  - id: write-retries
    story: "Log writes are slow, so clients send writes again, which makes more log writes."
    reason: "Retries are paid from a budget that successful writes fill (Client::take_retry): at most 10 % more load."
    hops:
      - {kind: delay, at: [LOG_LOOP], function: "shardmeta::Engine::write_log"}
      - {kind: detector, at: [SLOW_WRITE], function: "shardmeta::Client::check_write"}
  - id: late-routes
    story: "The metadata service collects routes slowly, so clients ask for them again while the first request is still being served."
    reason: "Each client waits twice as long before each further request, with jitter."
    hops:
      - {kind: delay, at: [ROUTES_LOOP], function: "shardmeta::MetaService::collect_routes"}
      - {kind: detector, at: [ROUTES_LATE], function: "shardmeta::Client::check_routes"}
  - id: appends-again
    story: "Followers write their logs slowly, so the leader sends the same entries again, and the loop that writes them runs more often."
    reason: "Entries that the same leader sent before are skipped without a write, and the leader waits longer each time."
    hops:
      - {kind: delay, at: [LOG_LOOP], function: "shardmeta::Engine::write_log"}
      - {kind: detector, at: [APPEND_LATE], function: "shardmeta::Replica::tick_leader"}
