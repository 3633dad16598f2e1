# The replication tests of Redis 7.4's own suite. `csnake init` writes tests/csnake_blocks.tcl, and all of this but UNITS and `faults`.
version: 1
project: {name: redis, include: ["src/**"], exclude: ["deps/**"]}
tests:
  - adapter: list
    binary: src/redis-server
    list: [env, "UNITS=integration/replication*.tcl integration/psync2*.tcl", tclsh, tests/test_helper.tcl, --single, csnake_blocks, --clients, "1"]
    run: [env, "BLOCK={test}", tclsh, tests/test_helper.tcl, --single, csnake_blocks, --clients, "1", --no-latency]
    match: "^block (.*)"
    private: [tests/tmp]
faults:
  delay: {max_total: 70s}  # Above repl-timeout, which is 60 s.
