# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
cold-cache: {rate: 80, loop: "src/query_engine.cc:50", cost_ms: 17, trigger: "stall src/query_engine.cc:50", length_s: 8, repaired: recovers}
look-aside-stampede: {rate: 80, loop: "src/query_engine.cc:50", cost_ms: 18, trigger: "stall src/query_engine.cc:50", length_s: 8, repaired: recovers}
retry-storm: {rate: 13, loop: "src/query_engine.cc:59", cost_ms: 96, trigger: "stall src/query_engine.cc:59", length_s: 8, repaired: recovers}
connection-storm: {rate: 80, loop: "src/query_engine.cc:37", cost_ms: 6.4, trigger: "stall src/query_engine.cc:37", length_s: 8, repaired: recovers}
redial-storm: {rate: 80, loop: "src/query_engine.cc:37", cost_ms: 7.6, trigger: "stall src/query_engine.cc:37", length_s: 8, repaired: recovers}
copy-storm: {rate: 80, loop: "src/replication.cc:70", cost_ms: 100, trigger: "restart cache", length_s: 0, repaired: recovers}
