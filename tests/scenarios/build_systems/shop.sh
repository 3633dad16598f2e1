# shellcheck shell=bash
# For the scripts of this folder: the project shop/, which each build system must give the same sites.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

# The script's argument is the C compiler to keep: gcc, or none for the wrappers' own choice.
unset CC CXX
[[ -z ${1:-} ]] || export CC=$1 CXX=${1/gcc/g++}

shop() { # shop FILE...: enters a copy with the sources, and with these files for the build
  local file
  mkdir "$work/shop" && cd "$work/shop" || exit
  for file in include src test "$@"; do cp -r "$here/build_systems/shop/$file" .; done
}

quietly() { "$@" >"$work/log" 2>&1 || die "$* ended with $?: $(tail -n 40 "$work/log")"; }

build() { # build COMMAND...: it makes sites, and CSnake has nothing to say
  quietly csnake build -- "$@"
  ! grep "csnake: " "$work/log" || die "CSnake has a note on: $*"
}

do_as_init_says() {
  local command commands
  mapfile -t commands < <(csnake init | sed -n 's/^  //p')
  for command in "${commands[@]}"; do quietly bash -c "$command"; done
}

points() { csnake sites list "$@" 2>&1 | awk '/^[0-9a-f]+ / && length($1) == 16 { print $1, $2, $3 }' | sort; }

has_all_points() { # has_all_points PROGRAM: ids, kinds and places are those of one call of the wrappers for each source
  if [[ ! -e $work/expected ]]; then
    csnake-cc -Iinclude -c src/wire.c -o "$work/wire.o"
    csnake-c++ -Iinclude src/till.cc src/ledger.cc "$work/wire.o" -o "$work/till"
    points "$work/till" >"$work/expected"
    local file
    for file in include/shop/ledger.h src/ledger.cc src/till.cc src/wire.c; do
      grep -q " $file:" "$work/expected" || die "$file has no site: $(<"$work/expected")"
    done
  fi
  diff "$work/expected" <(points "$1") || die "$1 has other sites"
}

made_by() { # made_by COMPILER FILE: gcc or clang, which is the default, has made this object
  local by=gcc
  [[ $(readelf -p .comment "$2") != *clang* ]] || by=clang
  [[ $by == "${1:-clang}" ]] || die "$2 was compiled by $by"
}

injects() { # a campaign runs the tests with faults
  csnake run -q --budget 12runs >"$work/log" 2>&1 || [[ $? == 3 ]] || die "$(<"$work/log")"
  csnake status --json | grep -q '"experiments": [1-9]' || die "no fault was injected: $(<"$work/log")"
  ! grep -i "from the start\|csnake-c++" "$work/log" || die "the body of a test is not known"
}
