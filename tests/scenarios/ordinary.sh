#!/bin/bash
# "Not there" is an answer and no error: the profile says so, and the plan leaves it out.
. "$(dirname "$0")/lib.sh"
mkdir "$work/table" && cd "$work/table"
cat >table.c <<'CODE'
#include <stdio.h>
int find(int key) {
  if (key % 2) return -1;
  return puts("found") < 0;
}
int store(int key) {
  if (key > 100) return -1;
  return puts("stored") < 0;
}
int main(void) {
  for (int key = 0; key < 60; ++key)
    if (find(key) < 0 && store(key) < 0) return 1;
}
CODE
printf 'version: 1\ntests: [{adapter: command, name: fills, run: [./table]}]\n' >csnake.yml
csnake-cc table.c -o table
expect 0 "30 times a run  error return in find" csnake profile -v
csnake plan --kind error_return >plan
grep -q "in store" plan && ! grep -q "in find" plan || die "$(<plan)"
