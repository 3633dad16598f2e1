# The replication tests of Redis, for redis-1, redis-2 and redis-3. `csnake init` writes tests/csnake_blocks.tcl.
version: 1
project: {name: redis, include: ["src/**"], exclude: ["deps/**"]}
tests:
  - adapter: list
    binary: src/redis-server
    list: [env, "UNITS=integration/replication*.tcl", tclsh, tests/test_helper.tcl, --single, csnake_blocks, --clients, "1"]
    run: [env, "BLOCK={test}", tclsh, tests/test_helper.tcl, --single, csnake_blocks, --clients, "1"]
    match: "^block (.*)"
    private: [tests/tmp]
faults:
  delay: {max_total: 70s}  # Above repl-timeout, which is 60 s.
