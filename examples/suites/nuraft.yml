# NuRaft's tests over TCP. Its own harness cannot list tests, so grep reads their names from the source.
version: 1
project: {name: nuraft, include: ["src/**", "include/**"]}
tests:
  - adapter: list
    dir: build/tests
    binary: build/tests/asio_service_test
    list: [grep, -o, 'doTest( *"[^"]*"', ../../tests/asio/asio_service_test.cxx]
    match: '"(.*)"'
    run: [./asio_service_test, --abort-on-failure, --filter, "{test}"]
    private: [build/tests/srv1.log]  # Other new files in `dir` are private too.
