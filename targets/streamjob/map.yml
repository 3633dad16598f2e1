# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
FLINK-38367: {rate: 50, loop: "src/tasks.cc:85", cost_ms: 16, trigger: "stall src/tasks.cc:85", length_s: 8, repaired: recovers}
FLINK-38368: {rate: 50, loop: "src/tasks.cc:111", cost_ms: 96, trigger: "stall src/tasks.cc:111", length_s: 8, repaired: recovers}
checkpoint-restart: {rate: 50, loop: "src/checkpoint_storage.cc:24", cost_ms: 11, trigger: "stall src/checkpoint_storage.cc:24", length_s: 8, repaired: recovers}
checkpoint-backlog: not reached
