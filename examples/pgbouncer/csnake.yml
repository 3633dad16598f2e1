# Debian's PostgreSQL and PgBouncer with their default settings: apt-get install postgresql pgbouncer
version: 1
soaks:
  - name: pgbouncer
    env: {PATH: "/usr/lib/postgresql/17/bin:/usr/lib/postgresql/16/bin:/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin:/bin", PGHOST: 127.0.0.1, PGPORT: "{port:db}", PGUSER: bench, PGDATABASE: postgres}
    servers:
      - name: db
        user: postgres
        setup: [initdb, --no-sync, -U, bench, "{dir}"]
        run: [postgres, -D, "{dir}", -h, 127.0.0.1, -k, ""]
        ready: {log: "ready to accept connections"}
      - name: pool
        user: postgres
        after: db
        files: {pgbouncer.ini: {template: pgbouncer.ini}}
        run: [pgbouncer, "{dir}/pgbouncer.ini"]
        ready: {port: pool}
    setup: [pgbench, -i]
    run: [pgbench, -p, "{port:pool}", -S, -R, "{rate}", -c, "8", -P, "1", -T, "1000000"]
    rate: 200
    health: {tool: pgbench}
