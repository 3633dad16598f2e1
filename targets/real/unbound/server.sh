#!/bin/bash
# server.sh upstream DIR PORT, or server.sh resolver DIR PORT UPSTREAM_PORT. Both servers use loopback only.
PATH=$PATH:/usr/sbin
cd "$2" || exit
if [[ $1 == upstream ]]; then
  printf '%s\n' "\$TTL 60" '@ SOA ns admin 1 3600 600 86400 60' '@ NS ns' '* A 192.0.2.1' >zone
  printf '%s\n' server: "ip-address: 127.0.0.1@$3" 'username: ""' 'database: ""' 'pidfile: ""' "zonesdir: $2" "xfrdir: $2" \
    "xfrdfile: $2/xfrd" "zonelistfile: $2/zones" 'rrl-ratelimit: 0' remote-control: 'control-enable: no' \
    zone: 'name: example.org' 'zonefile: zone' >conf
  exec nsd -d -c conf
fi
printf '%s\n' server: "interface: 127.0.0.1@$3" 'outgoing-interface: 127.0.0.1' 'do-ip6: no' 'username: ""' 'chroot: ""' \
  'pidfile: ""' "directory: $2" 'use-syslog: no' 'log-servfail: yes' 'do-not-query-localhost: no' 'module-config: iterator' \
  "${SETTINGS:-}" forward-zone: 'name: .' "forward-addr: 127.0.0.1@$4" >conf
exec unbound -d -c conf
