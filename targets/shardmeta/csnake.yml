version: 1
project: {name: shardmeta, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/shardmeta_test}
soaks:
  - {name: mixed, run: [build/soak], health: "ops/s: {number}"}
  - name: slow-reads
    run: [build/soak, --stores, "3", --regions, "3", --replicas, "3", --rate, "360", --write-percent, "0", --keys, "300", --read-cost-ms, "4",
          --burst-ms, "50", --read-timeout-ms, "300", --speculative-delay-ms, "80", --queue-limit, "100000"]
    health: "ops/s: {number}"
  - name: short-queue
    run: [build/soak, --stores, "3", --regions, "1", --replicas, "3", --rate, "150", --write-percent, "100", --keys, "600", --write-cost-ms, "1.2",
          --write-timeout-ms, "400", --queue-limit, "40", --election-ticks, "25", --log-retention, "500"]
    health: "ops/s: {number}"
  - name: learner
    run: [build/soak, --stores, "2", --regions, "1", --replicas, "1", --learners, "1", --rate, "150", --write-percent, "40", --keys, "900",
          --read-cost-ms, "1", --write-cost-ms, "1", --leader-reads, "1", --read-timeout-ms, "300", --write-timeout-ms, "400", --copy-ticks, "30"]
    health: "ops/s: {number}"
  - name: ordinary
    run: [build/soak, --ordinary, "{rate}"]
    rate: 200
    health: "ops/s: {number}"
