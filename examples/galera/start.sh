#!/bin/sh
# start.sh MARIADBD ARGUMENT...: starts a node as MariaDB's service does. CSnake fills in the placeholders.
own='{dir}/data/grastate.dat'
all='{all:m:,:{dir}/data/grastate.dat}'

# Only the very first start may form a cluster. A node that was emptied has to join the others.
IFS=, cluster=new
for state in $all; do
  if [ -e "$state" ]; then cluster=old; fi
done
if [ $cluster = new ]; then exec "$@" --wsrep-new-cluster; fi

# After a crash only InnoDB knows the position. Without it the node would need a full state transfer.
if grep -qs '^seqno: *-1' "$own"; then
  said=$("$@" --wsrep-recover 2>&1)
  position=$(echo "$said" | sed -n 's/.*WSREP: Recovered position: *//p')
  if [ -z "$position" ]; then
    echo "$said"
    exit 1
  fi
  exec "$@" "--wsrep-start-position=$position"
fi
exec "$@"
