# MariaDB Galera with three nodes, with its default timeouts.
version: 1
soaks:
  - name: cluster
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 3
        after: m
        user: nobody
        setup_once:
          - [mariadbd, --version]  # CSnake notices a new build of the programs that its commands begin with.
          # io_uring prevents simulated time, in the setup too.
          - [mariadb-install-db, --no-defaults, "--datadir={dir}/data", --auth-root-authentication-method=normal, --innodb-use-native-aio=0]
        files: {my.cnf: {template: my.cnf}, start.sh: {template: start.sh}}
        run: [sh, "{dir}/start.sh", mariadbd, "--defaults-file={dir}/my.cnf"]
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
    limits:
      full_restart: &bootstrap 'a stopped Galera cluster needs a bootstrap (Percona XtraDB Cluster manual, "Crash recovery", scenario 3)'
      reverse_restart: *bootstrap
      lone_start: *bootstrap
      full_disk: a node that cannot apply a write is voted out (MariaDB manual, wsrep_applier_retry_count)
    timeouts: {stop: 30s}
