#!/bin/bash
# run.sh RELAY_TEST [ARGUMENT...]: runs it as a user who is not root. Root first runs the tests that need root.
set -euo pipefail
((EUID == 0)) || exec "$@"
bin=$(dirname "$1")
copy=$(mktemp -d /tmp/csnake-relay-test-XXXXXX)  # Another user may not reach the build.
trap 'rm -rf "$copy"' EXIT
mkdir "$copy"/{bin,lib}
cp "$bin"/{relay_test,csnake-relay,csnake-supervisor,fake_system,disk_user*} "$copy/bin"
cp "$bin"/../lib/libcsnake_{simulated,activity,vdso}.so "$copy/lib"
chmod -R a+rX "$copy"
cd "$copy"
unset TMPDIR
setpriv --bounding-set -sys_ptrace bin/relay_test "${@:2}" --gtest_filter='Root.*'  # As in a container.
setpriv --reuid 65534 --regid 65534 --clear-groups bin/relay_test --gtest_filter='-Root.*' "${@:2}"
