#!/bin/bash
# What `csnake init` makes of projects with a server and a benchmark, for each build system. It executes none of them.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"

project() { # project NAME: sources without a build file. The library makes both programs import listen().
  mkdir -p "$work/$1"/{src,include} && cd "$work/$1"
  echo 'int ListenOn(int port); int ConnectTo(int port);' >include/net.h
  cat >src/net.c <<'END'
#include <sys/socket.h>
int ListenOn(int port) { return listen(port, 1); }
int ConnectTo(int port) { return connect(port, 0, 0); }
END
  cat >src/keeper.c <<'END'
#include <stdio.h>
#include "../include/net.h"
int main(void) { fopen("was-executed", "w"); puts("usage: keeper --port N --data-dir DIR"); return ListenOn(1); }
END
  cat >src/bench.c <<'END'
#include <stdio.h>
#include "../include/net.h"
/* It does not listen(). */
int main(int n, char** a) { puts("--port"); printf("errors/s: %d, %.1f writes/s\n", n, 1.0); return ConnectTo(a[0][0]); }
END
}
has() { grep -q -F -- "$1" csnake.yml || die "no '$1' in $PWD/csnake.yml: $(<csnake.yml)"; }
loads() { csnake help config >log 2>&1 || die "$PWD/csnake.yml does not load: $(<log)"; }
has_soak() { # has_soak SERVER LOAD
  has "        run: [$1, \"--port\", \"{port:keeper}\", \"--data-dir\", \"{dir}\"]"
  has "    run: [$2, \"--port\", \"{port:keeper}\"]"
  has 'health: "{number} writes/s"'
  has 'include: ["include/**", "src/**"]'
  grep -q '^soaks:' csnake.yml || die "the soak is not in use: $(<csnake.yml)"
  loads
}
draft_loads() { # A draft is a comment, and loads without its comment signs.
  ! grep -q '^soaks:' csnake.yml || die "a guess is in use: $(<csnake.yml)"
  sed -i '/^# soaks:/,/^$/s/^# //' csnake.yml
  grep -q '^soaks:' csnake.yml || die "there is no draft: $(<csnake.yml)"
  loads
}

project cmake
cat >CMakeLists.txt <<'END'
project(keeper C)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(shared src/net.c)
set(probe "int main() {
}")
add_definitions(-DNAME=\"keeper\")
function(add_tool name)
  add_executable(${name} ${ARGN} ${shared})
endfunction()
ADD_EXECUTABLE(${PROJECT_NAME} "${CMAKE_SOURCE_DIR}/src/keeper.c" ${shared})
# add_executable(old-server src/keeper.c)
add_tool(keeper-bench src/bench.c)
END
expect 0 "A soak runs build-csnake/bin/keeper-bench against build-csnake/bin/keeper" csnake init
has_soak build-csnake/bin/keeper build-csnake/bin/keeper-bench

project meson
cat >meson.build <<'END'
project('keeper', 'c')
shared = files('src/net.c')
executable('keeper', 'src/keeper.c', shared)
executable('keeper-bench', sources: ['src/bench.c'] + shared)
test('plain', find_program('true'))
test('two words', find_program('true'), suite: 'unit')
END
expect 0 "csnake build -- meson setup build-csnake" csnake init
has_soak build-csnake/keeper build-csnake/keeper-bench
meson setup build-csnake >log || die "$(<log)"
sed -i '/^soaks:/,/^$/d' csnake.yml
expect 0 "tests: 2 tests" csnake doctor

project autotools
touch configure.ac
cat >Makefile.am <<'END'
include src/automake.mk
TESTS = one.sh two.sh
END
cat >src/automake.mk <<'END'
bin_PROGRAMS += src/keeper src/keeper-debug \
  src/keeper-bench
src_keeper_SOURCES = src/keeper.c src/net.c
src_keeper_debug_SOURCES = $(src_keeper_SOURCES)
src_keeper_bench_SOURCES = src/bench.c src/net.c
END
expect 0 $'autoreconf --install\n  csnake build -- ./configure' csnake init
has_soak src/keeper src/keeper-bench
cp Makefile.am Makefile
printf '#!/bin/sh\n' | tee one.sh >two.sh && chmod +x one.sh two.sh
sed -i '/^soaks:/,/^$/d' csnake.yml
expect 0 "tests: 2 tests" csnake doctor

project bazel
touch MODULE.bazel
cat >src/BUILD <<'END'
cc_binary(name = "keeper", srcs = glob(["keep*.c"]) + ["net.c"], deps = select({"a": [":b"], "c": []}))
own_cc_binary(name = 'keeper-bench', srcs = [":bench.c", ":net.c"])
cc_test(name = "fast", srcs = ["t.c"], args = ["--fast"])
cc_test(name = "by_hand", srcs = ["t.c"], tags = ["manual"])
[cc_test(name = part + "_test") for part in PARTS]
END
expect 0 "Bazel, one entry of tests" csnake init
has_soak bazel-csnake-bin/src/keeper bazel-csnake-bin/src/keeper-bench
has 'dir: bazel-csnake-bin/src/fast.runfiles/_main, run: ["./src/fast", "--fast"]'

project make
cat >Makefile <<'END'
SERVER := keeper
OBJECTS = $(patsubst %.c,%.o,src/keeper.c src/net.c)
LOOP = $(LOOP) $(LOOP)
all: $(SERVER) keeper-bench $(LOOP)
$(SERVER): $(OBJECTS)
	$(CC) -o $@ $^
keeper-bench: src/bench.o src/net.o
END
csnake init >log
has_soak '"./keeper"' '"./keeper-bench"'

# Built programs are known by their symbols, whatever built them.
project built
clang-22 -w src/keeper.c src/net.c -o src/keeper
clang-22 -w src/bench.c src/net.c -o src/keeper-bench
csnake init >log
has_soak src/keeper src/keeper-bench
[[ ! -e was-executed ]] || die "init has executed a program"

# A server of a known protocol gets the tool for it, and a draft where that is not installed.
project protocol
rm src/bench.c
echo 'const char* answer = "NOT_STORED";' >>src/keeper.c
echo 'keeper: src/keeper.o' >Makefile
mkdir tools
PATH=$CSNAKE_BIN:$PWD/tools csnake init >log
has "memtier_benchmark speaks this protocol, but is not on the PATH"
draft_loads
rm csnake.yml
install /dev/null tools/memtier_benchmark
PATH=$CSNAKE_BIN:$PWD/tools csnake init >log
has 'health: {tool: memtier}'
grep -q '^soaks:' csnake.yml || die "the tool is not used: $(<csnake.yml)"
loads

# A load that cannot be given the port would reach another server.
project portless
sed -i 's/--port/hello/' src/bench.c
cp ../make/Makefile .
expect 0 "The soak is a draft" csnake init
draft_loads

mkdir "$work/empty" && cd "$work/empty"
csnake init >log
has "No server was found"
draft_loads
echo "init: good"
