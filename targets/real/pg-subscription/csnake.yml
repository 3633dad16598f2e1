# apt-get install postgresql python3-psycopg2
version: 1
soaks:
  - name: logical
    env: {PATH: "/usr/lib/postgresql/17/bin:/usr/lib/postgresql/16/bin:/usr/lib/postgresql/15/bin:/usr/bin:/bin", PGHOST: 127.0.0.1, PGUSER: bench, PGDATABASE: postgres}
    servers:
      - name: db
        count: 2
        user: nobody
        setup_once: [initdb, --no-sync, -U, bench, "{dir}"]
        run: [postgres, -D, "{dir}", -h, 127.0.0.1, -k, "", -p, "{port}", -c, wal_level=logical]
        stop_signal: INT
        ready: {log: "ready to accept connections"}
    setup:
      - [psql, -p, "{port:db1}", -c, "create table kv (k text primary key, v text)", -c, "create publication everything for all tables"]
      - [psql, -p, "{port:db2}", -c, "create table kv (k text primary key, v text)"]
      - [psql, -p, "{port:db2}", -c, "create subscription copy connection 'host=127.0.0.1 port={port:db1}' publication everything with (disable_on_error = true)"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", "{each:db:{port}}"]
    rate: 20
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    auto_events: [full_disk]
    longest_timeout: 10s
