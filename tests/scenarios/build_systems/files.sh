#!/bin/bash
# What build systems put between the compiler and a source: unity files, links, precompiled headers, response files.
# shellcheck source=tests/scenarios/build_systems/shop.sh
. "$(dirname "$0")/shop.sh"
shop pch
printf 'version: 1\nproject: {include: ["src/**", "include/**"], exclude: ["vendor/**"]}\n' >csnake.yml
mkdir out vendor "$work/sandbox"
hooked() { nm "$1" | grep -c csnake_s_ >/dev/null; }
compiles() { # compiles ARGUMENT...: to out/unit.o, without a word
  rm -f out/unit.o
  quietly csnake-cc -Iinclude -c -o out/unit.o "$@"
  [[ ! -s $work/log ]] || die "$*: $(<"$work/log")"
}

printf '/* generated\n by a tool */\n#include<../src/wire.c>\n' >"$work/inner.c"
printf '#  include "inner.c"\nint other;\n' >"$work/outer.c"
compiles -I out "$work/outer.c"
hooked out/unit.o || die "a source in nested unity files has no sites"
printf '#include "../src/wire.c"\n' >vendor/unit.c
compiles vendor/unit.c
hooked out/unit.o || die "an excluded list of sources has hidden them"
echo 'int code;' >>vendor/unit.c
compiles vendor/unit.c
! hooked out/unit.o || die "an excluded source is hooked"

cp -rs "$PWD"/{src,include} "$work/sandbox"
(cd "$work/sandbox" && csnake-cc -Iinclude -shared -fPIC src/wire.c -o ../linked.so)
[[ $(points "$work/linked.so") == *" src/wire.c:"* ]] || die "a folder of links has hidden the project"

echo '#include <unistd.h>' >pch/system.h
quietly csnake-cc -x c-header pch/system.h -o out/other.pch
compiles -include-pch out/other.pch src/wire.c
hooked out/unit.o || die "a precompiled header far from its text has cost the sites"

# CMake precompiles an empty file, and the source has nothing but that for its declarations.
touch out/empty.c && cp pch/system.h out/all.h && grep -v unistd src/wire.c >src/lean.c
for form in "clang-22 pch" "gcc gch"; do
  export CSNAKE_CC=${form% *}
  quietly csnake-cc -include out/all.h -x c-header out/empty.c -o "out/all.h.${form#* }"
  compiles -Werror -include out/all.h src/lean.c
  hooked out/unit.o || die "$CSNAKE_CC: the precompiled header has cost the sites"
  rm out/all.h.*
done
unset CSNAKE_CC

# A command line may have a quarter of the stack. The last option has all that needs an escape.
for i in $(seq 1500); do printf -- '-Iout/%0200d\n' "$i"; done >out/long
printf '%s\n' "'-DTEXT=\"a \\'b\\' \\\\\\\\\"'" >>out/long
printf '#include "../src/wire.c"\n_Static_assert(sizeof TEXT == 8, "changed");\nint main(void) { return 0; }\n' >test/long.c
(
  ulimit -s 1024
  clang-22 @out/long -Iinclude -fsyntax-only test/long.c
  csnake-cc @out/long -Iinclude test/long.c -o out/program
)
[[ $(points out/program) == *" src/wire.c:"* ]] || die "a long response file has cost the sites"
