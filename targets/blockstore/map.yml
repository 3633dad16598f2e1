# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
# These four scenarios had only a short watch and a short control. Searches have found HDFS-17780 and HDFS-17836 at lower costs, and
# the other two did not stay down in a long watch.
# "not made": the repaired build kept its health and never ran the slowed loop.
HDFS-17661: not reached
HDFS-17780: {rate: 8, loop: "src/name_node.cc:170", cost_ms: 12, trigger: "stall src/name_node.cc:170", length_s: 8, repaired: stays down}
HDFS-17660: not reached
HDFS-17838: not reached
HDFS-17662: not reached
HDFS-17782: {rate: 50, loop: "src/transfer_queue.cc:48", cost_ms: 5100, trigger: "stall src/name_node_monitor.cc:23", length_s: 16, repaired: not made}
full-report-storm: not reached
HDFS-17837: not reached
HDFS-17836: {rate: 50, loop: "src/edit_log.cc:42", cost_ms: 2, trigger: "stall src/edit_log.cc:42", length_s: 8, repaired: recovers}
give-up-storm: not reached
allocation-storm: {rate: 50, loop: "src/name_node_monitor.cc:38", cost_ms: 190, trigger: "stall src/replica_store.cc:88", length_s: 16, repaired: not made}
