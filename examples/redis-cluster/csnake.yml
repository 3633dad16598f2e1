# Redis Cluster with three primaries and three replicas, with its default timeouts.
version: 1
soaks:
  - name: cluster
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 6
        run: [redis-server, --bind, 127.0.0.1, --port, "{port}", --dir, "{dir}", --cluster-enabled, "yes", --cluster-port, "{port:bus{index}}"]
        ready: {port: "{port}"}
    scales: {keys: 250}
    setup: [[redis-cli, --cluster, create, "{each:m:127.0.0.1:{port}}", --cluster-replicas, "1", --cluster-yes], [/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "20000", "{each:m:{port}}"], [sh, save.sh, "{each:m:{port}}"]]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{each:m:{port}}"]
    # Redis replicates asynchronously, and may wait 300 s between two snapshots, which take time themselves. So a loss of
    # newer writes is only counted.
    verify: [/usr/bin/python3, load.py, --verify, --may-lose, "600", "{each:m:{port}}"]
    rate: 50
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles:
      leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]
      follower: [/usr/bin/python3, load.py, --follower, "{each:m:{name}={port}}"]
    warmup: 10s
