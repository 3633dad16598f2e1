#!/bin/bash
# server.sh DIR PORT [PRIMARY_PORT]: a primary, or a replica that follows it by GTID. It has no accounts, and listens on loopback.
# server.sh DIR: makes its empty database.
PATH=$PATH:/usr/sbin
small=(--no-defaults --feedback=OFF "--datadir=$1/data" "--user=$(id -un)" --innodb-log-file-size=16M --innodb-buffer-pool-size=64M --innodb-use-native-aio=0)
[[ $2 ]] || exec mariadb-install-db "${small[@]}" --skip-test-db --skip-name-resolve
if [[ $3 && ! -e $1/init.sql ]]; then
  follow="change master to master_host='127.0.0.1', master_port=$3, master_user='root', master_use_gtid=slave_pos;
start slave;"
fi
echo "$follow" >"$1/init.sql"
exec mariadbd "${small[@]}" --bind-address=127.0.0.1 "--port=$2" "--server-id=$2" "--socket=$1/s" --log-basename=db --log-bin \
  --skip-grant-tables --skip-name-resolve "--init-file=$1/init.sql" ${SETTINGS:+"$SETTINGS"}
