#!/bin/bash
# A server that the tests of some other runner start, and a soak: known before the first run, and told when they are missing.
. "$(dirname "$0")/lib.sh"
mkdir "$work/p" && cd "$work/p"
mkdir src tests
cat >src/server.cc <<'CODE'
#include <cstdlib>
#include <stdexcept>
int Serve(int requests) {
  int served = 0;
  for (int i = 0; i < requests; ++i) {
    if (std::getenv("OVERLOADED")) throw std::runtime_error("overloaded");
    ++served;
  }
  return served;
}
int main(int argc, char** argv) { return Serve(std::atoi(argv[argc - 1])) > 0 ? 0 : 1; }
CODE
cat >tests/runner <<'CODE'
#!/bin/sh
[ "$1" = --list ] && echo "Suites:" && echo "  few" && echo "  many" && exit
[ "$1" = few ] && exec ../server "$REQUESTS"
../server 100 && ../server 200
CODE
printf '#!/bin/sh\nwhile ./server 1000; do sleep 0.1; done\n' >load.sh
chmod +x tests/runner load.sh
cat >csnake.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
tests:
  - {adapter: list, list: [./runner, --list], run: [./runner, "{test}"], match: "^  (.*)", dir: tests, env: {REQUESTS: "3"}}
  - {adapter: command, name: once, run: [./server, "5"]}
  - {adapter: command, name: twice, run: [./server, "6"]}
programs: [server]
soaks:
  - {name: steady, run: [./load.sh], events: [{name: crash, kill: server}]}
CODE

expect 2 "server does not exist; build it" csnake doctor
expect 2 "server does not exist; build it" csnake sites list
clang++-22 src/server.cc -o server
expect 5 "server has no instrumented site; build it with csnake-c++" csnake doctor
expect 5 "list the servers under \`programs\`" csnake doctor
csnake-c++ -O1 src/server.cc -o server
expect 0 "2 sites" csnake sites list
expect 0 "all is well" csnake doctor --no-try
csnake doctor --no-try >said
[[ $(grep -c "^ok   server: 2 sites in 1 units" said) == 1 && $(grep -c server: said) == 1 ]] || die "not one line for the server: $(<said)"
grep -q "^ok   soak steady: ./load.sh" said || die "$(<said)"
grep -q "^ok   tests: 4 tests" said || die "$(<said)"
expect 0 "4 tests take part" csnake profile

sed 's/load.sh/laod.sh/' csnake.yml >typo.yml
expect 2 "BAD  soak steady: $work/p/laod.sh does not exist" csnake --config typo.yml doctor
sed 's/kill: server/kill: sever/' csnake.yml >typo.yml
expect 2 "BAD  soak steady: event crash: $work/p/sever does not exist" csnake --config typo.yml doctor
chmod -x load.sh
expect 2 "chmod +x" csnake doctor
sed -i '/^tests:/,/twice/d' csnake.yml && chmod +x load.sh
sed -i '/^programs:/d; s/name: steady,/& warmup: 100ms,/; s/, events: .*}]}/}/' csnake.yml # The try sees the server that the script starts.
expect 0 "soak steady: it runs, and reached 2 of 2 sites" csnake doctor
expect 5 "list the servers under \`programs\`" csnake doctor --no-try
sed -i 's/^soaks:/programs: [server]\n&/' csnake.yml
expect 0 "all is well: csnake soak" csnake doctor --no-try
