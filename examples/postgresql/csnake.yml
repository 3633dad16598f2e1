# PostgreSQL with a streaming standby, with its default settings.
version: 1
soaks:
  - name: standby
    env: {PATH: "/usr/lib/postgresql/17/bin:/usr/lib/postgresql/16/bin:/usr/lib/postgresql/15/bin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: primary
        user: nobody
        setup_once: [initdb, --no-sync, -U, bench, "{dir}"]
        run: [postgres, -D, "{dir}", -h, 127.0.0.1, -k, "", -p, "{port:primary}"]
        stop_signal: INT  # The fast shutdown of pg_ctl.
        ready: {log: "ready to accept connections"}
      - name: standby
        user: nobody
        after: primary
        setup: [pg_basebackup, -h, 127.0.0.1, -p, "{port:primary}", -U, bench, --checkpoint=fast, --write-recovery-conf, -D, "{dir}"]
        run: [postgres, -D, "{dir}", -h, 127.0.0.1, -k, "", -p, "{port:standby}"]
        stop_signal: INT
        ready: {log: "started streaming"}
    scales: {keys: 250}
    setup: [/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "20000", "{port:primary}", "{port:standby}"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{port:primary}", "{port:standby}"]
    verify: [/usr/bin/python3, load.py, --verify, "{port:primary}"]
    rate: 50
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
