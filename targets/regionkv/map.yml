# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
HBASE-29600: {rate: 50, loop: "src/wal.cc:126", cost_ms: 8.4, trigger: "stall src/wal.cc:126", length_s: 8, repaired: recovers}
HBASE-29006: {rate: 50, loop: "src/region_server.cc:59", cost_ms: 760, trigger: "stall src/region_server.cc:59", length_s: 8, repaired: recovers}
memstore-pressure: not reached
