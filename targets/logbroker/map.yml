# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
retry-storm: {rate: 400, loop: "src/broker.cc:88", cost_ms: 2.8, trigger: "stall src/broker.cc:88", length_s: 8, repaired: recovers}
resync-storm: {rate: 13, loop: "src/broker.cc:167", cost_ms: 58, trigger: "stall src/broker.cc:167", length_s: 8, repaired: recovers}
rebalance-storm: {rate: 67, loop: "src/consumer.cc:117", cost_ms: 22, trigger: "stall src/consumer.cc:117", length_s: 32, repaired: recovers}
rebalance-storm-by-reads: not reached
