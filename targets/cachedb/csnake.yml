version: 1
project: {name: cachedb, root: ., include: ["src/**"]}
tests:
  - {adapter: list, list: [test/runtest, --list-tests], run: [test/runtest, --single, "{test}"]}
programs: [build/cachedb-server, build/cachedb-bench]
soaks:
  - name: mixed
    servers:
      - name: primary
        run: [build/cachedb-server, soak/mixed.conf, --dir, "{dir}", --port, "{port:primary}"]
        ready: {port: primary}
      - name: replica
        run: [build/cachedb-server, soak/mixed.conf, --dir, "{dir}", --port, "{port:replica}", --primary-port, "{port:primary}"]
        after: primary
        ready: {port: replica}
    setup: &in-sync  # The load begins when the replica follows, so that there is little to copy.
      [bash, -c, "exec 3<>/dev/tcp/127.0.0.1/{port:replica}; until [[ $line == *link=1* ]]; do sleep .005; echo INFO >&3; read -r line <&3 || exit; done"]
    run: [build/cachedb-bench, --port, "{port:primary}", --replica-port, "{port:replica}"]
    health: "ops/s: {number}"
    events: &events
      - {name: replica pause, pause: replica}
      - {name: replica restart, restart: replica}
  - name: large-keys
    servers:
      - name: primary
        run: [build/cachedb-server, soak/large-keys.conf, --dir, "{dir}", --port, "{port:primary}"]
        ready: {port: primary}
      - name: replica
        run: [build/cachedb-server, soak/large-keys.conf, --dir, "{dir}", --port, "{port:replica}", --primary-port, "{port:primary}"]
        after: primary
        ready: {port: replica}
    setup: *in-sync
    run: [build/cachedb-bench, --port, "{port:primary}", --replica-port, "{port:replica}",
          --keys, "2000", --value-bytes, "300", --writes, "500"]
    health: "ops/s: {number}"
    events: *events
    auto_events: []
  - name: small-buffers
    servers:
      - name: primary
        run: [build/cachedb-server, soak/small-buffers.conf, --dir, "{dir}", --port, "{port:primary}"]
        ready: {port: primary}
      - name: replica
        run: [build/cachedb-server, soak/small-buffers.conf, --dir, "{dir}", --port, "{port:replica}", --primary-port, "{port:primary}"]
        after: primary
        ready: {port: replica}
    setup: *in-sync
    run: [build/cachedb-bench, --port, "{port:primary}", --replica-port, "{port:replica}",
          --keys, "2000", --value-bytes, "700", --writes, "500"]
    health: "ops/s: {number}"
    events: *events
    auto_events: []
  - name: many-clients
    servers:
      - name: primary
        run: [build/cachedb-server, soak/mixed.conf, --dir, "{dir}", --port, "{port:primary}", --handshake-delay, "2500"]
        ready: {port: primary}
    run: [build/cachedb-bench, --port, "{port:primary}", --clients, "100", --timeout, "150", --reads, "400"]
    health: "ops/s: {number}"
    events: [{name: primary pause, pause: primary}]
    auto_events: []
  - name: ordinary
    servers:
      - name: primary
        run: [build/cachedb-server, soak/ordinary.conf, --dir, "{dir}", --port, "{port:primary}"]
        ready: {port: primary}
      - name: replica-1
        run: [build/cachedb-server, soak/ordinary.conf, --dir, "{dir}", --port, "{port:replica-1}", --primary-port, "{port:primary}"]
        after: primary
        ready: {port: replica-1}
      - name: replica-2
        run: [build/cachedb-server, soak/ordinary.conf, --dir, "{dir}", --port, "{port:replica-2}", --primary-port, "{port:primary}"]
        after: primary
        ready: {port: replica-2}
    run: [build/cachedb-load, "{rate}", "{port:primary}", "{port:replica-1}", "{port:replica-2}"]
    rate: 250
    health: "ops/s: {number}"
