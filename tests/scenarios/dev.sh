#!/bin/bash
# ./dev with stand-ins for apt, CMake and csnake that only note their calls: what the demo installs, builds and says.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
mkdir -p "$work"/{stand-ins,tree/{lint,explorer/{api,web},targets/frontcache,build/release/{bin,lib}}}
cd "$work/tree"
cp "$here/../../dev" "$here/../../CMakePresets.json" .
touch -d yesterday CMakePresets.json explorer/api/openapi.yaml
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
stand_in ../stand-ins/cmake <<<'touch build/release/{build.ninja,compile_commands.json}'
stand_in ../stand-ins/npm </dev/null
stand_in ../stand-ins/node <<<'[[ -e ../has-node ]]'
stand_in lint/run </dev/null
stand_in build/release/bin/csnake <<'END'
case $3 in
  run) echo "a page of statistics"; exit "${RUN_EXIT:-0}";;
  cycles) [[ -n ${NO_FINDING:-} ]] || printf '%s  conditional  a story\n' c-0123456789ab c-ba9876543210;;
  show) echo "finding $4";;
esac
END

./dev demo >said
called 'apt-get .* install .*clang-19 .*libgtest-dev'
not_called 'apt-get .*(chromium|graphviz|clang-tidy|shellcheck|nodejs|benchmark)|^npm|^csnake .* score'
called 'cmake .*--preset release -DCSNAKE_TESTS=OFF -DCSNAKE_PCH=ON'
called 'cmake --build build/release .*--target csnake csnake-cc'
called 'cmake --build targets/frontcache/build .*--target frontcache_test soak frontcache_db frontcache_cache frontcache_front_end$'
called '^csnake .* soak --soak ordinary --until-found'
not_called '^csnake .* --(fault|file|function|tests)'  # The demo is not told where the failure is.
[[ $(grep -c '^finding ' said) == 1 && $(<said) != *statistics* ]] || die "not one finding alone: $(<said)"
[[ $(tail -n 2 said) == *"repro c-0123456789ab"*$'\n'*" init "* ]] || die "not the next two commands: $(<said)"

expect 1 "no failure was confirmed" env NO_FINDING=1 ./dev demo
expect 4 "doctor" env RUN_EXIT=4 ./dev demo

# The lint of one file takes the build as it is, though it installs packages.
touch ../has-node
: >"$CALLS"
./dev lint a.cc >said
called 'apt-get .* install .*clang-tidy-19'
called '^run a.cc$'
not_called '^cmake'

# A full build adds the tests with the demo's other settings, and a later demo leaves them configured.
stand_in ../stand-ins/npm <<<'mkdir -p dist'
./dev build >said
called 'apt-get .* install .*chromium'
called 'cmake .*--preset release -DCSNAKE_TESTS=ON -DCSNAKE_PCH=ON'
: >"$CALLS"
./dev demo >said
not_called '--preset|^apt-get'
