#!/bin/bash
# GCC behind the wrappers: each way to name it, its own options and branches, its messages, and what Clang cannot read.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cd "$work" || exit
unset CC CXX
cat >csnake.yml <<'CODE'
version: 1
tests: [{adapter: command, name: once, run: [./server]}]
CODE
cat >server.c <<'CODE'
int printf(const char*, ...);
#ifdef __clang__
#define NAME "clang"
int serve(int n) { return n; }
#else
#define NAME "gcc"
int serve(int n) {
  if (n > 5) return -1;
  return 0;
}
#endif
int main(int argc, char** argv) { return printf("%s %s\n", NAME, argv[0]) < 0 || serve(argc) < 0; }
CODE
by_gcc() { # by_gcc COMMAND...: it makes a server of GCC's, with the site of GCC's branch
  rm -f server
  CSNAKE_STRICT=1 "$@"
  expect 0 "gcc ./server" ./server
  expect 0 "server.c:8" csnake sites list
}

by_gcc csnake-cc gcc -O1 -g3 -fconserve-stack -Wlogical-op -Werror --param max-unroll-times=2 server.c -o server
by_gcc csnake-cc gcc --coverage server.c -o server
by_gcc env CSNAKE_CC="gcc -fno-tree-pre" csnake-cc -flto -MD server.c -o server
[[ $(<server.d) == "server: server.c"* ]] || die "the dependency file is $(<server.d)"
printf 'server: server.c\n\t%s server.c -o server\n' "\$(CC)" >open.mk
by_gcc env CC=gcc csnake build -- make -s -f open.mk
{ echo "CC = cc"; cat open.mk; } >fixed.mk
by_gcc csnake build -- make -s -f fixed.mk
by_gcc csnake build -- csnake-cc csnake-cc gcc server.c -o server
csnake doctor >said
if grep "unhooked code" said; then die "everything is hooked"; fi
rm server
expect 127 "cannot start gcc-0: there is no such compiler" csnake-cc gcc-0 -c server.c
expect 127 "cannot start gcc-0" env CSNAKE_CC=gcc-0 csnake-cc -c server.c

# Warnings and errors are GCC's own, and none comes from a hook or from a comment that the preprocessor has dropped.
cat >warns.c <<'CODE'
int pick(int n) {
  switch (n) {
    case 1: ++n; /* fall through */
    case 2: if (n > 9) return -1;
  }
#ifdef UNUSED
  int unused;
#endif
  return n;
}
CODE
for options in "-Wall -Wextra -Werror" "-Wall -DUNUSED" "-Wall -Werror -DUNUSED" "-DUNUSED -Dunused=1" -fno-such-option; do
  read -ra words <<<"$options"
  [[ $(csnake-cc gcc "${words[@]}" -c warns.c 2>&1; echo $?) == "$(gcc "${words[@]}" -c warns.c 2>&1; echo $?)" ]] ||
    die "with $options the wrapper does not say what GCC says"
done

# Only GCC has nested functions. That function stays as it is, its neighbours are hooked, and doctor counts it.
cat >nested.c <<'CODE'
int outer(int n) {
  if (n > 7) return -1;
  int inner(void) { return n; }
  return inner();
}
CODE
cat nested.c >>server.c
expect 0 "Clang 22 cannot read the function" csnake-cc gcc server.c -o server
expect 0 "server.c:8" csnake sites list
expect 0 "WARN unhooked code: 0 of 1 units and 1 single function" csnake doctor
expect 1 "CSNAKE_STRICT=1" env CSNAKE_STRICT=1 csnake-cc gcc -c nested.c

# A compiler that does not tell what it is compiles the unit as it is.
printf '#!/bin/sh\ncase "$*" in *-dM*) exit 1;; esac\nexec gcc "$@"\n' >mute
chmod +x mute
expect 0 "does not answer" csnake-cc ./mute -c warns.c
csnake-cc gcc server.c warns.o -o server 2>/dev/null
expect 0 '"units": 1' csnake doctor --json

# Columns in a test's body, in a file that gets no other hooks.
mkdir test
echo 'project: {include: ["server.c"]}' >>csnake.yml
cat >test/where.cc <<'CODE'
extern "C" int printf(const char*, ...);
struct Case { void TestBody(); };
void Case::TestBody() {   printf("%d\n",   __builtin_COLUMN()); }
int main() { Case().TestBody(); }
CODE
csnake-c++ test/where.cc -o where 2>/dev/null
expect 0 44 ./where
