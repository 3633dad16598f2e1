#!/bin/bash
# A retry storm goes from a recipe to a bug report, whose script shows it without CSnake.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/lib.sh"
mkdir "$work/p"
cd "$work/p"
csnake init --from http >/dev/null
cat >server.py <<'END'
import socket, sys, time
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])), backlog=4000)
print(open(sys.argv[2]).read(), sys.argv[3], flush=True)
while True:
    with listener.accept()[0] as client:
        time.sleep(0.1)
        try:
            client.recv(1000)
            client.sendall(b"HTTP/1.0 200 OK\r\n\r\n")
        except OSError:
            pass
END
echo -n 'rate {rate}' >'a greeting.in'
cat >csnake.yml <<'END'
version: 1
soaks:
  - name: storm
    servers:
      - name: web-1
        files: {greeting: {template: a greeting.in}}
        run: [/usr/bin/python3, server.py, "{port:web}", "{dir}/greeting", "it's $(text) `too`"]
        ready: {log: rate}
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --clients, "30", --timeout, "0.5", --retries, "4", --backoff, "0", "{port:web}"]
    rate: 5
    warmup: 1s
    health: "answered/s: {number}"
    roles: {leader: [echo, web-1]}
    auto_events: []
    longest_timeout: 1s
    horizon: 2m  # The accept queue is full after four minutes, and then slows the clock to real time.
    events: [{name: nap, pause: leader, length: 2s}]
END
csnake soak --as-configured --until-confirmed --budget 8m >said
id=$(csnake cycles | awk '$2 == "confirmed" { print $1; exit }')
[[ -n $id ]] || die "nothing is confirmed: $(<said)"
csnake show "$id" >said
[[ $(head -n 3 said) == "What happened:"*nap*"health falls from 5"*"What keeps it going:"*"What ends it:"* ]] || die "$(<said)"
grep -qE "[5-9][0-9] % of the load's requests were retries" said || die "the retries are not told: $(<said)"

expect 0 "./repro.sh" csnake repro "$id" --bundle "$work/bug report"
expect 2 "no empty folder" csnake repro "$id" --bundle "$work/bug report"
cd "$work/bug report"
rm -r "$work/p"
ls finding.svg logs/{outage,control}/web-1.log files/{csnake.yml,'a greeting.in'}
grep -q "python3" README.md || die "no version is named: $(<README.md)"
port=$(/usr/bin/python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
env -i PATH=/usr/bin:/bin TMPDIR="$work" PORT="$port" WATCH=8 ./repro.sh >said
sed '/trigger begins/q' said | grep -q "^answered/s: [1-9]" || die "it was never healthy: $(<said)"
[[ $(grep ^answered said | tail -n 3 | cut -d ' ' -f 2 | sort -u) == 0 ]] || die "it has recovered: $(<said)"
grep -qxF "rate 5 it's \$(text) \`too\`" "$work"/tmp.*/web-1.log || die "a text was changed"
! pgrep -f "server.py $port" || die "the server still runs"
