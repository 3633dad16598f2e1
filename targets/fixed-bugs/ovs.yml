# The Raft cluster tests of Open vSwitch, for ovs-1 to ovs-4.
version: 1
project: {name: ovs, include: ["lib/**", "ovsdb/**"]}
tests:
  - adapter: list
    name: cluster
    list: [./tests/ovsdb-cluster-testsuite, --list]
    match: "^ *([0-9]+): \\S+ +OVSDB cluster - "
    run: [sh, tests/ovsdb-cluster-testsuite, -C, tests, "AUTOTEST_PATH=utilities:ovsdb:vswitchd:tests", "{test}"]
    private: [tests/ovsdb-cluster-testsuite.dir, tests/ovsdb-cluster-testsuite.log]
programs: [ovsdb/ovsdb-server]
faults:
  delay: {max_total: 12s}  # Above the inactivity probe, which gives up after 10 s.
