# A scenario in which the soak `ordinary` stays down, for each cycle of truth.yml. tests/bench/soak_map.cc has the method.
HDDS-13020: not reached
HDDS-11856-1: not reached
HDDS-11856-2: not reached
