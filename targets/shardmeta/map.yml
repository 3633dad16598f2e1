# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
speculative-reads: {rate: 200, loop: "src/engine.cc:31", cost_ms: 19, trigger: "stall src/engine.cc:31", length_s: 8, repaired: recovers}
election-storm: {rate: 200, loop: "src/engine.cc:49", cost_ms: 4.8, trigger: "stall src/engine.cc:49", length_s: 8, repaired: recovers}
endless-copy: not reached
