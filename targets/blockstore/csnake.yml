version: 1
project: {name: blockstore, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/blockstore_test}
soaks:
  - {name: mixed, run: [build/soak], health: "ops/s: {number}"}
  - name: slow-block-map
    run: [build/soak, --files, "2", --blocks, "20", --block-pause-ms, "10", --node-timeout-ms, "80", --report-interval-ms, "40", --block-update-us, "500"]
    health: "ops/s: {number}"
  - name: large-nodes
    run: [build/soak, --nodes, "4", --files, "10", --files-kept, "200", --one-connection, "1", --dead-after-ms, "150", --report-interval-ms, "20", --block-update-us, "500"]
    health: "ops/s: {number}"
  - name: standby
    run: [build/soak, --files, "10", --files-kept, "60", --failover-after-ms, "80", --edit-flush-us, "600"]
    health: "ops/s: {number}"
  - name: vanishing-writers
    run: [build/soak, --replication, "3", --lease-timeout-ms, "100", --heartbeat-ms, "5", --block-recovery-us, "70000", --crashes, "1", --left-open, "1",
          --files, "5", --attempts, "1000"]
    health: "ops/s: {number}"
  - name: log-streams
    run: [build/soak, --files, "1", --log-writers, "3", --node-timeout-ms, "50", --heartbeat-ms, "150", --report-interval-ms, "20", --lease-timeout-ms, "150",
          --pipeline-retries, "0", --edit-sync-us, "3000", --fence, "1", --crashes, "1"]
    health: "ops/s: {number}"
  - name: cached-files
    run: [build/soak, --nodes, "2", --replication, "1", --cached, "1", --stale-after-ms, "100", --dead-after-ms, "60000", --disk-load-us, "10000",
          --blocks, "6", --files, "5", --files-kept, "20", --file-attempts, "100"]
    health: "ops/s: {number}"
  - name: slow-deletions
    run: [build/soak, --files, "4", --blocks, "6", --block-pause-ms, "500", --files-kept, "20", --dead-after-ms, "150", --report-interval-ms, "20",
          --disk-load-us, "18000", --block-update-us, "300", --pipeline-retries, "0", --fence, "1", --file-attempts, "100"]
    health: "ops/s: {number}"
  - name: hasty-clients
    run: [build/soak, --nodes, "4", --files, "4", --blocks, "15", --block-pause-ms, "200", --files-kept, "53", --dead-after-ms, "150",
          --client-timeout-ms, "100", --block-update-us, "300", --disk-load-us, "10000", --file-attempts, "100"]
    health: "ops/s: {number}"
  - name: slow-disks
    run: [build/soak, --files, "1", --client-timeout-ms, "100", --lease-timeout-ms, "80", --disk-write-us, "800", --log-writers, "10", --streams, "2",
          --records, "4", --record-bytes, "4096", --fence, "1"]
    health: "ops/s: {number}"
  - name: ordinary
    run: [build/soak, --ordinary, "{rate}"]
    rate: 50
    health: "ops/s: {number}"
