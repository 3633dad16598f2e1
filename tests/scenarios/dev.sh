#!/bin/bash
# ./dev with stand-ins for apt, CMake and csnake that only note their calls: what the demo installs, builds and says,
# and the stages of the tests.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
mkdir -p "$work"/{stand-ins,tree/{lint,report/explorer/{api,web},examples,build/{release,unoptimised}/{bin,lib}}}
cd "$work/tree"
cp "$here/../../dev" "$here/../../CMakePresets.json" .
cp -r "$here/../../examples/retry-storm" examples
touch -d yesterday CMakePresets.json report/explorer/api/openapi.yaml
export CALLS=$work/calls PATH=$work/stand-ins:$PATH

# stand_in FILE: a program that notes its call, then runs the script on stdin.
stand_in() {
  { printf '#!/bin/bash\necho "%s $*" >>%q\n' "${1##*/}" "$CALLS"; cat; } >"$1"
  chmod +x "$1"
}
called() { grep -qE -- "$1" "$CALLS" || die "no call matches '$1': $(<"$CALLS")"; }
not_called() { ! grep -E -- "$1" "$CALLS" || die "a call matches '$1'"; }

stand_in ../stand-ins/apt-get <<'END'
printf 'installed %s\n' "$@" >>"$CALLS.installed"
END
stand_in ../stand-ins/dpkg-query <<'END'
sed -i '$d' "$CALLS"; cat "$CALLS.installed" 2>/dev/null
END
stand_in ../stand-ins/sudo <<<'exec "$@"'
stand_in ../stand-ins/cmake <<'END'
[[ $1 != --version ]] || { sed -i '$d' "$CALLS"; exec echo "cmake version ${CMAKE:-4.10.1}"; }
[[ $1 != --fresh ]] || touch "build/$3"/{build.ninja,compile_commands.json}
END
stand_in ../stand-ins/npm <<<'mkdir -p dist'
stand_in ../stand-ins/node <<'END'
echo "v${NODE:-26.0.0}"
END
stand_in lint/run </dev/null
stand_in build/unoptimised/bin/csnake <<'END'
case $3 in
  run) rm -f "$2/soaked";;
  soak) echo "a page of statistics"; touch "$2/soaked"; exit "${SOAK_EXIT:-0}";;
  guard) [[ $4 != --run ]] || { echo "PASSED in $2"; exit "${GUARD_EXIT:-0}"; };;
  cycles) [[ ! -e $2/soaked || -n ${NO_OUTAGE:-} ]] || printf '%s  confirmed  a story\n' c-0123456789ab c-ba9876543210
    [[ -n ${NO_CYCLE:-} ]] || echo "c-aaaaaaaaaaaa  plausible  a story";;
  show) echo "finding $4";;
esac
END

./dev demo >said
called 'apt-get .* install .*clang-22 .*libgtest-dev'
not_called 'apt-get .*(chromium|graphviz|clang-tidy|shellcheck|nodejs|benchmark)|^csnake .* score'
called 'cmake .*--preset unoptimised -DCSNAKE_TESTS=OFF -DCSNAKE_PCH=ON'
called 'cmake --build build/unoptimised .*--target csnake csnake-cc'
! grep -q retry_budget_ build/demo/retry-storm/src/service.cc || die "the search gets the fixed build"
grep -q retry_budget_ build/demo/retry-storm-fixed/src/service.cc || die "the guard does not get the fixed build"
called '^csnake .* soak c-aaaaaaaaaaaa --until-confirmed'
called '^csnake .* report --html=/.*/build/demo/retry-storm/csnake-report.html$'
not_called '^csnake .* --(fault|file|function|tests)'  # The demo is not told where the failure is.
[[ $(grep -c '^finding ' said) == 1 && $(<said) != *statistics* ]] || die "not one finding alone: $(<said)"
[[ $(tail -n 2 said) == *"repro c-0123456789ab"*$'\n'*" soak "* ]] || die "not the next two commands: $(<said)"
[[ $(<said) == *"PASSED in build/demo/retry-storm-fixed"*"retry-storm/csnake-report.html"* ]] || die "no repair or no report: $(<said)"

expect 1 "the tests proposed no cycle" env NO_CYCLE=1 ./dev demo
expect 1 "the cycle was not confirmed" env NO_OUTAGE=1 ./dev demo
expect 3 "doctor" env SOAK_EXIT=3 ./dev demo
expect 1 "FAILED: fix" env GUARD_EXIT=1 ./dev demo
expect 1 "Node.js 26 or later is needed, and PATH has 18.20.4" env NODE=18.20.4 ./dev demo
expect 1 "CMake 4.4 or later is needed, and PATH has 3.25.1" env CMAKE=3.25.1 ./dev demo

./dev build >said
called 'cmake .*--preset release -DCSNAKE_TESTS=OFF -DCSNAKE_PCH=ON'
cp build/{unoptimised,release}/bin/csnake

# The lint of one file takes the build as it is, though it installs packages.
: >"$CALLS"
./dev lint a.cc >said
called 'apt-get .* install .*clang-tidy-22'
called '^run a.cc$'
not_called '^cmake'

# The programs need no package of the tests. The whole lint adds the tests with the same other settings, and a later demo
# takes that build as it is.
./dev build >said
./dev install "$work/my prefix" >said
called '^cmake --install build/release --prefix /.*/my prefix$'
not_called 'apt-get .*chromium|TESTS=ON'
expect 1 "expected [--soak] [PREFIX]" ./dev install --sock
./dev lint >said
called 'apt-get .* install .*chromium'
called 'cmake .*--preset release -DCSNAKE_TESTS=ON -DCSNAKE_PCH=ON'
: >"$CALLS"
./dev demo >said
not_called '--preset|^apt-get|unoptimised'

rm "$CALLS" "$CALLS.installed"
mkdir build/soak
./dev install --soak "$work/soak" >said
called '^cmake --install build/soak'
not_called '^apt-get .*(llvm|clang|lld|chromium)'

# The stages of the tests, their order, and the count over all of them.
stand_in ../stand-ins/git <<'END'
[[ $1 != ls-files ]] || printf "a.cc\0"
END
stand_in ../stand-ins/clang-format-22 <<'END'
[[ ${FAILS:-} != format ]]
END
stand_in lint/run <<'END'
[[ ${FAILS:-} != lint ]] || { echo "a finding"; exit 1; }
END
stand_in ../stand-ins/ctest <<'END'
name=${7:-$2}
echo "seed ${TEST_SEED:-fixed}" >>"$CALLS"
[[ ${FAILS:-} != "no $name" ]] || exit 8
[[ $name != timed ]] || echo "1/2 Test  #2: mounts ...***Skipped   0.10 sec"
[[ ${FAILS:-} != "$name" ]] || { echo "2/2 Test #11: $name ......***Exception: SegFault  0.50 sec"; exit 8; }
echo "2/2 Test #11: $name ......   Passed   ${#name}.50 sec"
END
unset TEST_SEED
: >"$CALLS"
./dev test >said
[[ $(grep -oE '^(clang-format|cmake --build|ctest)|-L [a-z]+' "$CALLS" | paste -sd ,) == \
  "clang-format,ctest,-L rules,cmake --build,ctest,ctest,-L timed" ]] || die "another order: $(<"$CALLS")"
[[ $(tail -n 2 said) == $'SKIPPED: mounts\n5 passed, 0 failed, 1 skipped in '* ]] || die "$(<said)"
[[ $(grep -A 1 Slowest said) == *"16.5 s  rules|timed|slow" ]] || die "$(<said)"
not_called '^seed [0-9]'
# fails STAGE CODE SUMMARY LATER_CALL
fails() { : >"$CALLS"; expect "$2" "$3" env FAILS="$1" ./dev test; not_called "$4"; }
fails format 1 $'FAILED: format\n0 passed, 1 failed' '^(cmake|ctest)'
fails rules 8 $'FAILED: rules\n1 passed, 1 failed' '^cmake --build'
fails "no rules|timed|slow" 8 $'FAILED: tests\n2 passed, 1 failed' '-L timed'
fails "rules|timed|slow" 8 "2 passed, 1 failed" '-L timed'
fails lint 1 $'FAILED: lint\n3 passed, 1 failed' '-L timed'
mkdir -p build/{postgresql/usr/sbin,daemons,asan,tsan} && touch build/daemons/unpacked build/postgresql/usr/sbin/pgbouncer
expect 8 $'FAILED: slow\n7 passed, 1 failed' env FAILS=slow ./dev test --all
expect 0 "8 passed, 0 failed" ./dev test --all
called '^seed [0-9]'
