#!/bin/sh
# save.sh PORT...: gives each server a snapshot of the filled keys, as a server that has run for a while has.
# Without it, a primary that crashes returns empty, and empties its replicas.
for port; do
  while redis-cli -p "$port" info replication | grep -q master_link_status:down; do sleep 0.5; done
done
sleep 1
for port; do
  until redis-cli -e -p "$port" save; do sleep 0.5; done
done
