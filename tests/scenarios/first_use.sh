#!/bin/bash
# A new user: the programs are installed somewhere, the project has no csnake.yml, and he does what csnake says next.
# CSNAKE_INSTALLED=1: csnake is on the PATH already, from a package; `./dev package --try` calls it so.
set -euo pipefail
if [[ -z ${CSNAKE_INSTALLED:-} ]]; then
  prefix=$(mktemp -d)
  trap 'rm -rf "$prefix"' EXIT
  cmake --install "$(dirname "$CSNAKE_BIN")" --prefix "$prefix/usr" >"$prefix/log" 2>&1 || { cat "$prefix/log"; exit 1; }
  export CSNAKE_BIN=$prefix/usr/bin
else
  CSNAKE_BIN=$(dirname "$(command -v csnake)")
fi
. "$(dirname "$0")/lib.sh"
trap 'rm -rf "$work" ${prefix:+"$prefix"}' EXIT
share=$CSNAKE_BIN/../share

# The project, reached through a symbolic link as in many containers.
mkdir "$work/disk" && ln -s disk "$work/project" && cd "$work/project"
mkdir third_party && echo 'int other() { return 0; }' >third_party/other.cc
cp -r "$here"/relay/src "$here"/relay/test .
cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 3.20)
project(relay CXX)
set(CMAKE_CXX_STANDARD 20)
enable_testing()
find_package(GTest REQUIRED)
add_executable(relay_test src/relay.cc test/relay_test.cc)
target_include_directories(relay_test PRIVATE src)
target_link_libraries(relay_test GTest::gtest_main)
include(GoogleTest)
gtest_discover_tests(relay_test DISCOVERY_MODE PRE_TEST)
add_test(NAME whole COMMAND relay_test)
END

expect 0 "csnake 0." csnake --version
expect 2 "csnake init" csnake doctor
csnake init >said
grep -q 'include: \["src/\*\*"\]' csnake.yml || die "the code is not seen: $(cat csnake.yml)"
grep -q 'exclude: \["third_party/\*\*"\]' csnake.yml || die "what belongs to others is not seen: $(cat csnake.yml)"
[[ $(cat .csnake/.gitignore) == "*" ]] || die "git would take .csnake"
expect 2 "exists already" csnake init
while read -r command; do # "  csnake build -- cmake ...", one command a line
  bash -c "$command" >log 2>&1 || die "'$command', which csnake init names, fails: $(cat log)"
done < <(sed -n 's/^  \(csnake .*\)/\1/p' said)
# All tests of a program as one entry of CTest are still as many tests.
cases=$(build-csnake/relay_test --gtest_list_tests | grep -c '^  ')
expect 0 "tests: $((2 * cases)) tests" csnake doctor
expect 0 "sites" csnake sites list
mv csnake.yml first.yml
csnake init --from-ctest build-csnake >said
grep -q 'adapter: gtest, binary: build-csnake/relay_test' csnake.yml || die "the test program is not seen: $(cat csnake.yml)"
expect 0 "all is well" csnake doctor
expect 0 "nothing is stored" csnake status
expect 0 "finding" csnake run -q --budget 20runs
expect 0 "next: " csnake status
expect 0 "would be freed" csnake clean --all --dry-run
expect 0 "kept, --all" csnake clean
csnake status --format json >said && grep -q '"experiments": [1-9]' said || die "clean has deleted the runs"
CSNAKE_TIMEOUT_FACTOR=7 csnake status >said
grep -q '^next: .*run.timeout changed; .csnake run. ' said || die "status does not see the change: $(cat said)"
! grep -q '^next: .*--fresh' said || die "status advises two commands: $(cat said)"
csnake clean --all >said && [[ ! -e .csnake/campaign ]] || die "clean --all has left the runs: $(cat said)"

# The installed programs find the libraries that give a server simulated time.
mkdir "$work/server" && cd "$work/server"
clang-22 -O1 "$here/unhooked/mirror.c" -o mirror
cat >csnake.yml <<'END'
version: 1
soaks:
  - name: mirrored
    servers: [{name: primary, run: [./mirror, primary, "{port:primary}", "30"], ready: {port: primary}}]
    run: [./mirror, load]
    health: "ops/s: {number}"
    conditions: []
END
expect 0 "What soak mirrored survives" csnake soak --clock simulated --budget 2m
expect 0 '"simulated"' csnake runs --format json
cd "$work/project"

# What helps at the command line.
expect 2 'did you mean "run"' csnake rnu
expect 2 'did you mean "--budget"' csnake run --bugdet 5m
expect 2 'did you mean "config"' csnake help confg
expect 0 "from: environment" env CSNAKE_JOBS=3 csnake help config
expect 0 "csnake gate" csnake help ci
csnake help schema >schema.json && grep -q '"\$schema"' schema.json || die "no schema"
bash -c 'source <(csnake completion bash); COMP_WORDS=(csnake run --bud); COMP_CWORD=2; _csnake; [[ ${COMPREPLY[*]} == --budget ]]' || die "bash completes nothing"
for shell in bash zsh fish; do
  [[ -z ${CSNAKE_INSTALLED:-} ]] || command -v "$shell" >/dev/null || continue # A package is tried on a bare system.
  csnake completion "$shell" >script && "$shell" -n script || die "$shell is missing, or does not take its completion"
done
[[ -n $(ls "$share"/man/man1/csnake-run.1* 2>/dev/null) ]] || die "no man page; is help2man installed?"
echo "first use: good"
