# The login tests of PgBouncer. They start PostgreSQL, which refuses to run as root.
version: 1
project: {name: pgbouncer, include: ["src/**"]}
tests:
  - adapter: list
    binary: pgbouncer
    list: [grep, -E, -o, "^test_(scram|server_login|password|md5|database_restart|reconnect|auth_user|fast_close)[a-z_]*$", test/test.sh]
    run: [setpriv, --reuid=nobody, --regid=nogroup, --clear-groups, env, USER=nobody, bash, test/test.sh, "{test}"]
run: {jobs: 1}  # The tests have fixed sockets in /tmp.
