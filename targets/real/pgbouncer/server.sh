#!/bin/bash
# server.sh init DIR, server.sh db DIR PORT, or server.sh pool DIR PORT DB_PORT. Both servers listen on loopback.
PATH=/usr/lib/postgresql/15/bin:$PATH:/usr/sbin
case $1 in
  init) exec initdb --no-sync -U app "$2";;
  db) exec postgres -D "$2" -h 127.0.0.1 -k "" -p "$3";;
esac
cat >"$2/pool.ini" <<END
[databases]
shop = host=127.0.0.1 port=$4 dbname=postgres user=app
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = $3
unix_socket_dir =
auth_type = any
pool_mode = transaction
${SETTINGS:-}
END
exec pgbouncer "$2/pool.ini"
