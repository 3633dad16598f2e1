version: 1
project: {name: containerstore, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/containerstore_test}
soaks:
  - {name: a-day, run: [build/soak], health: "ops/s: {number}"}
  - {name: short-report-queue, run: [build/soak, --report-queue, "20"], health: "ops/s: {number}"}
  - {name: impatient-leaders, run: [build/soak, --join-timeout-ms, "200"], health: "ops/s: {number}"}
  - {name: urgent-replication, run: [build/soak, --replication-deadline-ms, "350"], health: "ops/s: {number}"}
  - name: ordinary
    run: [build/soak, --ordinary, "{rate}"]
    rate: 50
    health: "ops/s: {number}"
