# Three Redis servers and three sentinels, with their default timeouts.
version: 1
soaks:
  - name: cluster
    env: {PATH: "/usr/bin:/bin", SENTINELS: "{all:s:,:{port}}"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 3
        after: m1
        files: {redis.conf: "replicaof 127.0.0.1 {port:m1}\n"}
        first: {files: {redis.conf: ""}}
        run: [redis-server, "{dir}/redis.conf", --bind, 127.0.0.1, --port, "{port}", --dir, "{dir}"]
        # A restart prints other lines than the first start, so the log cannot tell.
        ready: {run: [sh, -c, "redis-cli -p {port} role | grep -qE '^(master|connected)' || ! sleep 0.5"]}
      - name: s
        count: 3
        after: m
        files: {sentinel.conf: "bind 127.0.0.1\nsentinel monitor main 127.0.0.1 {port:m1} 2\n"}
        run: [redis-server, "{dir}/sentinel.conf", --sentinel, --port, "{port}"]
        ready: {run: [sh, -c, "redis-cli -e -p {port} sentinel ckquorum main || ! sleep 0.5"]}
    scales: {keys: 250}
    setup: [[/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "20000", "{each:m:{port}}"], [sh, save.sh, "{each:m:{port}}"]]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{each:m:{port}}", "{each:s:{port}}"]
    # Redis replicates asynchronously, and may wait 300 s between two snapshots, which take time themselves. So a loss of
    # newer writes is only counted.
    verify: [/usr/bin/python3, load.py, --verify, --may-lose, "600", "{port:m1}"]  # It reads from the primary, whichever that is.
    rate: 50
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles:
      leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]
      follower: [/usr/bin/python3, load.py, --follower, "{each:m:{name}={port}}"]
