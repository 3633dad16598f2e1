version: 1
project: {name: raftkv, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/raftkv_test}
soaks:
  - {name: mixed, run: [build/soak], health: "ops/s: {number}"}
  - name: slow-apply
    run: [build/soak, --safeguards, "0", --apply-us, "2000"]
    health: "ops/s: {number}"
  - name: slow-log
    run: [build/soak, --safeguards, "0", --sync-us, "2000", --queue-capacity, "4"]
    health: "ops/s: {number}"
  - name: restarts
    run: [build/soak, --safeguards, "0", --nodes, "5", --log-max, "250", --election-ms, "600", --chunk-us, "38000"]
    health: "ops/s: {number}"
  - name: ordinary
    run: [build/soak, --ordinary, "{rate}"]
    rate: 30
    health: "ops/s: {number}"
