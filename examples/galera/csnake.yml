# MariaDB Galera with three nodes, with its default timeouts.
version: 1
gate: {fail_on: [new-confirmed, new-damage]}
soaks:
  - name: cluster
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 3
        after: m
        user: nobody
        # io_uring prevents simulated time, in the setup too.
        setup_once: [mariadb-install-db, --no-defaults, "--datadir={dir}/data", --auth-root-authentication-method=normal, --innodb-use-native-aio=0]
        files: {my.cnf: {template: my.cnf}}
        run: [mariadbd, "--defaults-file={dir}/my.cnf"]
        # Only the first start may form a new cluster.
        first: {run: [sh, -c, "exec mariadbd --defaults-file={dir}/my.cnf $(test -e {dir}/data/grastate.dat || echo --wsrep-new-cluster)"]}
        ready: {log: "Synchronized with group"}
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
    timeouts: {stop: 30s}
    # A silent node is evicted after evs.inactive_timeout (15 s) at most, and a new view takes evs.install_timeout (7.5 s).
    recovery: {unavailable: 30s, back: 60s}
    # The gate requires these beside pauses and restarts.
    events: [{name: crash leader, crash: leader}, {name: isolate leader, isolate: leader}, {name: crash follower, crash: follower}, {name: isolate follower, isolate: follower}]
