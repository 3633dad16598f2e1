# The Raft cluster tests of Open vSwitch 3.1. They are a second Autotest suite, so this is what `csnake init` writes for the
# main suite, with other file names and a subject in `match`.
version: 1
project: {name: ovs, include: ["lib/**", "ovsdb/**"]}
tests:
  - adapter: list
    name: cluster
    list: [./tests/ovsdb-cluster-testsuite, --list]
    match: "^ *([0-9]+): \\S+ +OVSDB cluster - "
    run: [make, -s, check-ovsdb-cluster, "TESTSUITEFLAGS={test}"]
    private: [tests/ovsdb-cluster-testsuite.dir, tests/ovsdb-cluster-testsuite.log]
programs: [ovsdb/ovsdb-server]
faults:
  delay: {max_total: 12s}  # Above the inactivity probe, which gives up after 10 s.
