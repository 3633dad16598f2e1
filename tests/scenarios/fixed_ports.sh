#!/bin/bash
# Tests with one fixed port run side by side, and a test that needs the machine's network still gets it.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/lib.sh"
cd "$work"
cat >bind.c <<'END'
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
int main(int count, char** words) {
  struct sockaddr_in address = {AF_INET, htons(atoi(words[count - 1])), {htonl(INADDR_LOOPBACK)}};
  if (bind(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr*)&address, sizeof address) != 0) return perror("bind"), 1;
  return sleep(1);
}
END
port=$(/usr/bin/python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
echo "[ \"\$(readlink /proc/self/ns/net)\" = '$(readlink /proc/self/ns/net)' ] && exec ./bind \$1" >outside.sh
cat >csnake.yml <<END
version: 1
run: {clock: real}
programs: [bind]
tests:
  - {adapter: command, name: fixed, run: [./bind, "$port"]}
  - {adapter: command, name: outside, run: [sh, outside.sh, "0"]}
  - {adapter: command, name: both, run: [sh, outside.sh, "$port"]}
END
csnake-cc bind.c -o bind
csnake profile --jobs 12 >said 2>&1
grep -q "a port of both was in use.*run.jobs: 1" said || die "the collision is not named: $(<said)"
! grep "left out: outside" said || die "the test lacks the machine's network"
if csnake-supervisor --try-network; then
  grep -q "^2 tests take part" said || die "$(<said)"
  expect 0 "2 tests take part" csnake profile --jobs 12 --repeat 8
else
  grep -q "a port of fixed was in use.*permits no network namespace" said || die "$(<said)"
fi
