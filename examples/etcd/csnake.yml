# etcd with three members, with its default timeouts.
version: 1
soaks:
  - name: cluster
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 3
        run: [etcd, --name, "{name}", --data-dir, "{dir}/data", --initial-cluster, "{all:m:,:{name}=http://127.0.0.1:{port:peer{index}}}",
              --listen-peer-urls, &peer "http://127.0.0.1:{port:peer{index}}", --initial-advertise-peer-urls, *peer,
              --listen-client-urls, &client "http://127.0.0.1:{port}", --advertise-client-urls, *client]
        ready: {log: "ready to serve client requests"}
    scales: {keys: 250}
    setup: [/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "20000", "{each:m:{port}}"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", --spread, "10", "{each:m:{port}}"]
    verify: [/usr/bin/python3, load.py, --verify, "{each:m:{port}}"]
    rate: 30
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles:
      leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]
      follower: [/usr/bin/python3, load.py, --follower, "{each:m:{name}={port}}"]
    longest_timeout: 15s  # A request times out after 7 s, and a silent peer's connection after 5 s.
