#!/bin/bash
# `csnake init` suffices for a Tcl, a TAP and an Autotest suite, and their runs leave the source tree as it is.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/../lib.sh"

project() {
  mkdir -p "$work/$1"/{src,tests}
  cd "$work/$1"
  echo '#include <stdio.h>
        int main(int count, char** words) { for (int i = 0; i < count; ++i) puts(words[i]); }' >src/main.c
  echo 'all:' >Makefile
}

# check TEXT: what `csnake profile` has to say.
check() {
  csnake init >/dev/null
  csnake-cc src/main.c -o src/toy-server
  before=$(find . -name .csnake -prune -o -type f -exec cksum {} + | sort)
  expect 0 "ok   one test" csnake doctor
  expect 0 "$1" csnake profile --repeat 2 --jobs 2
  [[ $(find . -name .csnake -prune -o -type f -exec cksum {} + | sort) == "$before" ]] || die "the tree has changed"
}

project tcl
mkdir tests/{support,integration,tmp}
echo mine >tests/tmp/kept
cat >tests/support/server.tcl <<'END'
proc start_server {options code} { exec src/toy-server; uplevel 1 $code }
proc test {name code} { close [open tests/tmp/only {WRONLY CREAT EXCL}]; uplevel 1 $code }
END
cat >tests/test_helper.tcl <<'END'
source tests/support/server.tcl
exec rm tests/tmp/kept
set unit [dict get $argv --single]
if {[string match ../* $unit]} { error "$unit is outside the suite" }
source tests/$unit.tcl
END
echo 'foreach n {1 2} { start_server {} { test nested {incr n} } }' >tests/integration/apart.tcl
echo 'start_server {} { set shared 1 }; set shared' >tests/integration/joined.tcl
check "3 tests take part, 0 are left out"
csnake plan --json | python3 -c '
import json, sys
tests = {one["test"] for one in json.load(sys.stdin)["experiments"]}
assert tests and tests <= {"integration/apart:1", "integration/apart:2", "integration/joined:all"}, tests'
sed -i 's/block (\.\*)/block .*(apart)/' csnake.yml
expect 3 "BAD  one test: apart fails" csnake doctor
sed -i 's|private: \[|&../|' csnake.yml
expect 2 "expected paths below project.root" csnake doctor

project tap
mkdir t
echo 'use Test::More tests => 2; ok(mkdir "t/scratch"); ok(qx(src/toy-server));' >t/001_runs.pl
echo 'use Test::More skip_all => "not here";' >t/skips.t
check "prove says so"

project autotest
touch configure.ac
# shellcheck disable=SC2016
printf 'check: ; tests/testsuite -C tests AUTOTEST_PATH=$(CURDIR)/src $(TESTSUITEFLAGS)\n' >Makefile
cat >tests/testsuite.at <<'END'
m4_define([AT_PACKAGE_STRING], [toy 1]) m4_define([AT_PACKAGE_BUGREPORT], [none])
AT_INIT
AT_SETUP([runs]) AT_CHECK([toy-server], [0], [ignore])
AT_CLEANUP
AT_SETUP([skips]) AT_SKIP_IF([true])
AT_CLEANUP
END
autom4te --language=autotest tests/testsuite.at -o tests/testsuite
check "Autotest says so"
