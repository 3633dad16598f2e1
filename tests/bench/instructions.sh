#!/bin/bash
# instructions.sh BIN: the instructions that each kernel takes plain, and how many times as many with the wrappers in BIN
# while it records: as in a test, and as in a soak, where it measures margins too. valgrind counts them, so a busy
# machine changes little.
set -euo pipefail
bin=$(realpath "${1:?give the folder of csnake-c++}")
bench=$(dirname "$(realpath "$0")")
target=$bench/../../targets/blockstore/src
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
kernels=(Sort HashMap Parser Compress Matrix TightLoop)
table_bytes=$((8192 * 32)) # instrument/hooks/margin_table.h

{
  echo '#include <cstdint>'
  echo '#include <cstring>'
  printf 'namespace csnake::bench::hooked { uint64_t %s(); }\n' "${kernels[@]}"
  echo 'namespace blockstore { uint64_t Work(); }'
  echo 'extern "C" uint64_t bench_step(uint64_t sum, uint64_t i) { return sum * 3 + i; }'
  echo 'int main(int, char** words) { for (int i = 0; i < 10; ++i) {'
  for kernel in "${kernels[@]}"; do echo "if (!strcmp(words[1], \"$kernel\")) csnake::bench::hooked::$kernel();"; done
  echo 'if (!strcmp(words[1], "Blockstore")) blockstore::Work(); } }'
} >"$scratch/main.cc"
build() { # COMPILER PROGRAM
  CSNAKE_CONFIG=$bench/csnake.yml CSNAKE_STRICT=1 "$1" -O2 -std=c++20 -DKERNELS_VARIANT=hooked -I"$target" \
    "$scratch/main.cc" "$bench"/kernels/*.cc "$bench/blockstore/work.cc" "$target/name_space.cc" \
    "$target/node_registry.cc" -o "$scratch/$2"
}
build "${CSNAKE_CXX:-clang++-22}" plain
build "$bin/csnake-c++" test
ln "$scratch/test" "$scratch/soak"

count() { # KERNEL WAY
  local spool=$scratch/$1-$2
  mkdir "$spool"
  if [ "$2" = soak ]; then truncate -s "$table_bytes" "$spool/margins"; fi
  CSNAKE_SPOOL=$spool valgrind --tool=cachegrind --cache-sim=no --cachegrind-out-file="$spool/counts" \
    --log-file="$spool/log" "$scratch/$2" "$1"
  awk '/^summary:/ { print $2 }' "$spool/counts"
}

printf '%-12s %12s %6s %6s\n' kernel plain test soak
for kernel in "${kernels[@]}" Blockstore; do
  echo "$kernel $(count "$kernel" plain) $(count "$kernel" test) $(count "$kernel" soak)" |
    awk '{ printf "%-12s %12d %6.2f %6.2f\n", $1, $2, $3 / $2, $4 / $2 }'
done
