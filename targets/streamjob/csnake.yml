version: 1
project: {name: streamjob, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/streamjob_test}
soaks:
  - {name: mixed-jobs, run: [build/soak], health: "ops/s: {number}"}
  - {name: impatient-heads, run: [build/soak, --buffer-timeout-ms, "150"], health: "ops/s: {number}"}
  - {name: hasty-transitions, run: [build/soak, --transition-timeout-ms, "60"], health: "ops/s: {number}"}
  - name: strict-checkpoints
    run: [build/soak, --checkpoint-timeout-ms, "300", --tolerable-failures, "0"]
    health: "ops/s: {number}"
  - name: slow-storage
    run: [build/soak, --checkpoint-timeout-ms, "300", --tolerable-failures, "0", --function-us, "1000", --storage-us, "4000"]
    health: "ops/s: {number}"
  - name: ordinary
    run: [build/soak, --ordinary, "{rate}"]
    rate: 50
    health: "ops/s: {number}"
