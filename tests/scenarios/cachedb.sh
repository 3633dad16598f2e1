#!/bin/bash
# targets/cachedb by itself, without CSnake: it builds with clang and gcc without a warning and passes its tests, and its cycles sustain themselves
# as planted and die out when repaired.
. "$(dirname "$0")/lib.sh"
target=$here/../../targets/cachedb

build() { # build DIR COMPILER OPTION...
  local dir=$work/$1 compiler=$2; shift 2
  cmake -S "$target" -B "$dir" -G Ninja -DCMAKE_C_COMPILER="$compiler" -DCMAKE_C_FLAGS=-Werror "$@" >"$dir.log" 2>&1 &&
    cmake --build "$dir" >>"$dir.log" 2>&1 || die "$compiler $*: $(tail -n 20 "$dir.log")"
}
build planted clang-22
build repaired gcc -DCACHEDB_FIXED=ON

CACHEDB_BUILD=$work/planted "$target/test/runtest"
CACHEDB_BUILD=$work/planted "$target/prove/prove" --tries 1 --trace
CACHEDB_BUILD=$work/repaired "$target/prove/prove" --tries 1 --trace
