#!/bin/bash
# A build that makes no sites says so, with the cause; and csnake build ends as its command does.
# shellcheck source=tests/scenarios/build_systems/shop.sh
. "$(dirname "$0")/shop.sh"
shop pch
printf 'version: 1\nproject: {include: ["src/**"]}\n' >csnake.yml
echo 'int main(void) { return 0; }' >test/main.c
cat >Makefile <<'END'
CFLAGS = -Iinclude
LINKER = $(CC)
program: src/wire.o test/main.o
	$(LINKER) $^ -o $@
END
clean() { rm -f program ./*/*.o; }
own=$(command -v clang-22)

build make
expect 0 "never called" csnake build -- make
clean
expect 0 "run: csnake build -- make CC=$own CC=" csnake build -- make CC="$own"
rm program
expect 0 "from objects that they did not compile" csnake build -- make
clean
expect 2 "no wrapper has linked anything" csnake build -- make LINKER="$own"
# shellcheck disable=SC2016
expect 0 "never called to compile" csnake build -- sh -c '$CC --version'
clean
expect 0 "Nothing was hooked in src/wire.c" csnake build -- make CFLAGS="-Iinclude -ffreestanding"

# A compiler that the build or the environment names is kept, and gets the hooks.
keeps_gcc() {
  made_by gcc src/wire.o
  [[ $(points program) == *" src/wire.c:"* ]] || die "GCC has made no sites"
}
clean && build make CC=gcc && keeps_gcc
clean && CC="gcc -std=gnu99" build make && keeps_gcc
printf '#!/bin/sh\nexec gcc "$@"\n' >"$work/mpicc" && chmod +x "$work/mpicc"
clean && CSNAKE_STRICT=1 CC=$work/mpicc build make && keeps_gcc
clean && build make CC="csnake-cc $(command -v gcc)" && keeps_gcc

sed -i 's/src/source/' csnake.yml
clean
expect 0 "csnake.yml leaves out src/wire.c and 1 more. Check project.include (source/**)" csnake build -- make
rm program
expect 0 "program has no sites" make CC=csnake-cc
cp test/main.c conftest.c
[[ -z $(csnake-cc conftest.c -o conftest 2>&1) ]] || die "a check of configure gets a note"

expect 7 "" csnake build -- sh -c 'exit 7'
expect 2 "cannot start no-such-tool" csnake build -- no-such-tool
[[ $(echo through | csnake build -- cat 2>/dev/null) == through ]] || die "the command has other streams"
# shellcheck disable=SC2016
expect 9 "" csnake build -- sh -c 'trap "exit 9" TERM; kill $PPID; for i in $(seq 100); do sleep 0.1; done'
# shellcheck disable=SC2016
expect 143 "" csnake build -- sh -c 'kill $$'
