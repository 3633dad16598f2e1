#!/bin/bash
# instructions.sh BIN: the instructions that each kernel takes with the wrappers in BIN while it records, first as in a
# test and then as in a soak, where it measures margins too. valgrind counts them, so a busy machine changes little.
set -euo pipefail
bin=$(realpath "${1:?give the folder of csnake-c++}")
bench=$(dirname "$(realpath "$0")")
target=$bench/../../targets/blockstore/src
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
kernels=(Sort HashMap Parser Compress Matrix TightLoop)
table_bytes=$((8192 * 32)) # runtime/margin_table.h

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
CSNAKE_CONFIG=$bench/csnake.yml CSNAKE_STRICT=1 "$bin/csnake-c++" -O2 -std=c++20 -DKERNELS_VARIANT=hooked -I"$target" \
  "$scratch/main.cc" "$bench"/kernels/*.cc "$bench/blockstore/work.cc" "$target/name_space.cc" \
  "$target/node_registry.cc" -o "$scratch/kernels"

count() { # KERNEL WAY
  local spool=$scratch/$1-$2
  mkdir "$spool"
  if [ "$2" = soak ]; then truncate -s "$table_bytes" "$spool/margins"; fi
  CSNAKE_SPOOL=$spool valgrind --tool=cachegrind --cache-sim=no --cachegrind-out-file="$spool/counts" \
    --log-file="$spool/log" "$scratch/kernels" "$1"
  awk '/^summary:/ { print $2 }' "$spool/counts"
}

printf '%-12s %12s %12s\n' kernel test soak
for kernel in "${kernels[@]}" Blockstore; do
  printf '%-12s %12s %12s\n' "$kernel" "$(count "$kernel" test)" "$(count "$kernel" soak)"
done
