version: 1
project: {name: notes, include: [server.c]}
programs: [build/server]
tests:
  - adapter: list
    name: go
    dir: go
    list: [../build/server.test, -test.list, "^Test"]
    run: [../build/server.test, -test.v, -test.run, "^{test}$"]
  - adapter: list
    name: pytest
    dir: python
    list: [pytest-3, --collect-only, --verbosity=-1, -p, "no:cacheprovider"]
    match: '^\S+::.*\S'
    run: [pytest-3, --verbosity=-1, -p, "no:cacheprovider", "{test}"]
