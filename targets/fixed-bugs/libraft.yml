# The simulated cluster of RedisLabs/raft, with the first seed of its Makefile.
version: 1
project: {name: raft, include: ["src/**"]}
tests:
  - adapter: command
    name: virtraft
    run: [/usr/bin/python3, tests/virtraft2.py, --servers, "5", -i, "20000", --compaction_rate, "50", --drop_rate, "5", -P, "10", --seed, "1", -m, "3"]
