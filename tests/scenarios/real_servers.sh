#!/bin/bash
# real_servers.sh redis|pgbouncer: an example for Debian's own programs, as its README tells.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/lib.sh"
cp -rL "$here/../../examples/$1" "$work/p"
cd "$work/p"
rm -rf .csnake
# Installing the packages would start their servers, so ./dev only unpacks them. They lie where another user can run them.
chmod 755 "$work"
mkdir "$work/bin"
ln -s /usr/bin/redis-check-rdb "$work/bin/redis-server" # It is the server under another name.
sed -i "s|PATH: \"|&$work/bin:|" csnake.yml
if [[ $1 == pgbouncer ]]; then
  cp -r "$here/../../build/postgresql/usr" "$work/usr"
  sed -i "s|PATH: \"|&$work/usr/lib/postgresql/15/bin:$work/usr/sbin:|; s/user: postgres/user: nobody/" csnake.yml
fi
csnake doctor >said
# A brief try may leave out some of Redis's events, and warns about that. Nothing else may be wrong.
[[ $1 != redis ]] || sed -i '/^WARN soak .*; this try left out/d; s/^ready, but see the lines marked WARN/all is well/' said
if ! grep -q '^all is well' said || grep -qE '^(WARN|SKIP|BAD)' said; then die "doctor said: $(cat said)"; fi

if [[ $1 == redis ]]; then
  csnake soak --until-found --budget 20m >said
  for part in "the disk of .replica. (reads|writes) only" "A round repeats every .* overcoming of output buffer limits" \
    "rebuild .redis-server."; do
    grep -qE "$part" said || die "the finding lacks '$part': $(cat said)"
  done
  exit
fi

csnake soak --budget 10m --format json | /usr/bin/python3 -c '
import json, sys
answer = json.load(sys.stdin)
assert answer["confirmed"] == answer["conditional"] == answer["damage"] == [], answer
assert [table["name"] for table in answer["survival"]] == ["pgbouncer"]
for table in answer["survival"]:
    servers = {server["name"]: server for server in table["servers"]}
    for server in servers["db"], servers["pool"]:
        assert "message" in server["slowest"], server
        assert server["pause"]["survived"] and server["restart"]["survived"], server
'

# The search for outages goes before that for the capacity, and may take the whole budget.
echo "    conditions: [rate]" >>csnake.yml
csnake soak --budget 2m --format json | /usr/bin/python3 -c '
import json, sys
[table] = json.load(sys.stdin)["survival"]
assert table["capacity"]["rate"] > table["capacity"]["rate_today"], table
'
