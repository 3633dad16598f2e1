#!/bin/bash
# What `csnake init` makes of a project, for each build system. It executes none of the project's programs.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"

project() { # project NAME: sources without a build file
  mkdir -p "$work/$1"/{src,include} && cd "$work/$1"
  echo '#include <stdio.h>' >include/keeper.h
  cat >src/keeper.c <<'END'
#include "../include/keeper.h"
int main(void) { return !fopen("was-executed", "w"); }
END
}
has() { grep -q -F -- "$1" csnake.yml || die "no '$1' in $PWD/csnake.yml: $(<csnake.yml)"; }
has_template() { # The file loads as it is, and knows the code.
  has 'include: ["include/**", "src/**"]'
  has '# soaks:'
  ! grep -q '^soaks:' csnake.yml || die "the template is in use: $(<csnake.yml)"
  csnake help config >log 2>&1 || die "$PWD/csnake.yml does not load: $(<log)"
}

project cmake
echo 'project(keeper C)' >CMakeLists.txt
expect 0 "The soak is a template in comments" csnake init
has_template
has '{adapter: ctest, dir: build-csnake}'

project meson
cat >meson.build <<'END'
project('keeper', 'c')
executable('keeper', 'src/keeper.c')
test('plain', find_program('true'))
test('two words', find_program('true'), suite: 'unit')
END
expect 0 "csnake build -- meson setup build-csnake" csnake init
has_template
meson setup build-csnake >log || die "$(<log)"
expect 0 "tests: 2 tests" csnake doctor

project autotools
touch configure.ac
printf 'bin_PROGRAMS = src/keeper\nTESTS = \\\n  one.sh two.sh\n' >Makefile.am
printf 'TESTS =\n# TESTS = three.sh\nXFAIL_TESTS = four.sh\n' >src/Makefile.am
expect 0 $'Autotools, one entry of tests' csnake init
has_template
cp Makefile.am Makefile
printf '#!/bin/sh\n' | tee one.sh >two.sh && chmod +x one.sh two.sh
expect 0 "tests: 2 tests" csnake doctor
rm csnake.yml
expect 0 $'autoreconf --install\n  csnake build -- ./configure' csnake init

project bazel
touch MODULE.bazel
cat >src/BUILD <<'END'
cc_binary(name = "keeper", srcs = glob(["keep*.c"]))
own_cc_test(name = 'fast', srcs = [":t.c"], deps = select({"a": [":b"], "c": []}), args = ["--fast"])
cc_test(name = "by_hand", srcs = ["t.c"], tags = ["manual"])
# cc_test(name = "old")
[cc_test(name = part + "_test") for part in PARTS]
END
expect 0 "Bazel, one entry of tests" csnake init
has_template
has 'dir: bazel-csnake-bin/src/fast.runfiles/_main, run: ["./src/fast", "--fast"]'

project make
printf 'all: src/keeper\ncheck: all\n' >Makefile
clang-22 src/keeper.c -o src/keeper
expect 0 "Makefile, one entry of tests" csnake init
has_template
has 'run: [make, check]'
[[ ! -e was-executed ]] || die "init has executed a program"

# A damaged executable is no test program. All its segments claim a size of 2^63 - 1 bytes.
project damaged
clang-22 src/keeper.c -o src/keeper
for segment in {0..7}; do
  printf '\377\377\377\377\377\377\377\177' | dd of=src/keeper bs=1 seek=$((64 + 56 * segment + 32)) conv=notrunc status=none
done
expect 0 "no tests found" csnake init
expect 2 "src/keeper: its ELF headers make no sense; build it again" csnake sites list src/keeper

# The template is a valid soak when the user does what it says.
mkdir "$work/empty" && cd "$work/empty"
csnake init >log
sed -i '/^# soaks:/,/^$/s/^# //; s/\[SERVER,/[true,/; s/\[LOAD,/[echo,/' csnake.yml
expect 0 "ok   soak steady: echo, one choice of settings" csnake doctor --no-try
echo "init: good"
