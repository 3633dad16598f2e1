#!/bin/bash
# Loops in OpenMP constructs are sites, or a note says why not. The second look at a source leaves no file.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cd "$work" || exit
printf 'version: 1\ntests: [{adapter: command, name: once, run: [./rows]}]\n' >csnake.yml
cat >rows.c <<'CODE'
#include <unistd.h>
int main(int count, char** words) {
  int n = count + 3, sum = 0, unused;
#pragma omp parallel for reduction(+ : sum)
  for (int i = 0; i < n; ++i) sum += 1 + usleep(10);
#pragma omp parallel for collapse(2) reduction(+ : sum)
  for (int i = 0; i < n; ++i)
    for (int j = 0; j < n; ++j) { sum += 1 + usleep(10); }
#pragma omp parallel for default(none) shared(n)
  for (int i = 0; i < n; ++i) usleep(10);
  return sum != n + n * n;
}
CODE
export CSNAKE_STRICT=1 OMP_NUM_THREADS=2
expect 0 "the loop at rows.c:10 is no site" csnake-cc -fopenmp -c rows.c -o clang.o
expect 0 "the loop at rows.c:10 is no site" csnake-cc gcc -fopenmp -Wall --coverage -c rows.c
[[ $(echo ./*.gcno) == ./rows.gcno && -s rows.gcno ]] || die "the notes for gcov are $(ls -l ./*.gcno)"
csnake-cc gcc -fopenmp --coverage rows.o -o rows
./rows
[[ $(csnake sites list --kind delay | grep -o 'rows.c:[0-9]*' | sort | xargs) == "rows.c:5 rows.c:8" ]] ||
  die "the loops are: $(csnake sites list --why)"
expect 0 "its OpenMP directive allows no hook" csnake sites list --why
expect 0 "done: " csnake run --jobs 2 --budget 20s
csnake runs >listed
for line in 5 8; do grep -q "rows.c:$line" listed || die "no run has delayed the loop in line $line: $(<listed)"; done
