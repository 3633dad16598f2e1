#!/bin/bash
# The sites of a program include those of its libraries, wherever the system's loader finds them. Nothing is executed.
# With the argument `conf`, ld.so.conf leads there; that needs a mount namespace, which many containers forbid.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"

cd "$work" && mkdir -p "my app"/{bin,lib} src other
printf 'version: 1\nproject: {include: ["src/**"]}\n' >csnake.yml
echo 'void Check(int n) { if (n > 3) throw n; }' >src/check.cc
cat >main.cc <<'END'
#include <cstdio>
void Check(int n);
int main(int n, char**) { std::fopen("was-executed", "w"); Check(n); }
END
lib="$work/my app/lib"
csnake-c++ -shared -fPIC src/check.cc -o "$lib/libcheck.so"
clang++-22 main.cc -L"$lib" -lcheck -o plain
expect 5 "no instrumented site" csnake sites list plain

if [[ ${1:-} == conf ]]; then
  unshare --map-root-user --mount true || exit 77
  { cat /etc/ld.so.conf; echo "$lib"; } >ld.so.conf
  expect 0 "src/check.cc" unshare --map-root-user --mount sh -ec '
    mount -t tmpfs none /var/cache
    /sbin/ldconfig -X -f ld.so.conf -C ld.so.cache
    mount --bind ld.so.cache /etc/ld.so.cache
    csnake sites list plain'
else
  LD_LIBRARY_PATH=$lib expect 0 "src/check.cc" csnake sites list plain

  # $ORIGIN holds through a link to the program, and a library that is missing hides no other.
  clang-22 -shared -x c /dev/null -o other/libgone.so
  clang++-22 main.cc -Wl,--no-as-needed -Lother -lgone -L"$lib" -lcheck -Wl,-rpath,"\$ORIGIN/../lib" -o "my app/bin/near"
  ln -s "my app/bin/near" linked
  expect 0 "src/check.cc" csnake sites list linked

  echo damaged >"$lib/libgone.so"
  expect 3 "libgone.so: file too short" csnake sites list linked

  for kind in static static-pie; do
    clang++-22 "-$kind" main.cc src/check.cc -o alone
    expect 5 "no instrumented site" csnake sites list alone
  done
fi
[[ ! -e was-executed ]] || die "a program was executed"
echo "libraries: good"
