# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
YB-703: {rate: 30, loop: "src/raft_follower.cc:99", cost_ms: 3, trigger: "stall src/raft_follower.cc:99", length_s: 8, repaired: recovers}
YB-256: {rate: 30, loop: "src/store.cc:103", cost_ms: 4.6, trigger: "stall src/store.cc:103", length_s: 8, repaired: stays down}
NEBULA-1769: not reached
