# OpenDHT's tests of whole nodes. Its CppUnit runner lists paths, and takes the last part of a path as a test's name.
version: 1
project: {name: opendht, include: ["src/**", "include/**"]}
tests:
  - adapter: list
    list: [build/test_dhtrunner, --list]
    match: "([^/]*)$"
    run: [build/test_dhtrunner, "{test}"]
