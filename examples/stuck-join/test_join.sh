#!/bin/sh
# A replica joins the leader within five seconds.
folder=$(mktemp -d)
./leader "$folder/socket" &
leader=$!
sleep 0.2
./replica "$folder/socket" >"$folder/replica.out" &
replica=$!
trap 'kill $replica $leader; rm -r "$folder"' EXIT
for _ in 1 2 3 4 5; do
  sleep 1
  grep -q joined "$folder/replica.out" && exit 0
done
exit 1
