# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
silent-load: not reached
sync-overflow: not reached
connection-storm: {rate: 250, loop: "src/networking.c:155", cost_ms: 350, trigger: "restart primary", length_s: 0, repaired: stays down}
