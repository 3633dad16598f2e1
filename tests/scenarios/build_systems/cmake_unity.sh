#!/bin/bash
# CMake's unity build with a precompiled header, in a folder outside the project and in one that is excluded.
# shellcheck source=tests/scenarios/build_systems/shop.sh
. "$(dirname "$0")/shop.sh"
shop CMakeLists.txt pch
cat >csnake.yml <<'END'
version: 1
project: {include: ["src/**", "include/**"], exclude: ["out/**"]}
tests: [{adapter: gtest, binary: out/ledger_test}]
END
for folder in "$work/far away" out; do
  at_link=OFF
  [[ -z ${CC:-} || $folder == out ]] || at_link=ON # GCC needs its own archiver for that.
  expect 0 "compiled nothing with them yet" csnake build -- cmake -G Ninja -S . -B "$folder" -DCMAKE_UNITY_BUILD=ON \
    -DCMAKE_INTERPROCEDURAL_OPTIMIZATION=$at_link
  build cmake --build "$folder" --target till
  grep -q unity_0_cxx "$work/log" || die "this is no unity build"
  has_all_points "$folder/till"
  expect 0 "no work to do" cmake --build "$folder" --target till
done
made_by "${CC:-}" "$(find out -name 'unity_0_cxx*.o')"
touch include/shop/ledger.h
expect 0 unity_0_cxx csnake build -- cmake --build out
[[ $(points out/ledger_test) != *test/* ]] || die "a test has got sites from the unit that it shares"
injects
