#!/bin/bash
# Bazel with the shipped toolchain: its sandbox, its check of headers, its cache, and the build without CSnake.
# shellcheck source=tests/scenarios/build_systems/shop.sh
. "$(dirname "$0")/shop.sh"
shop WORKSPACE BUILD.bazel
export HOME=$work/home XDG_CACHE_HOME=$work/home/cache
mkdir "$HOME"
# Nothing is downloaded. Debian's rules_cc is too new for Debian's Bazel, so ours names the built-in rules. Each cc_test
# depends on tools for coverage, which do not run here.
mkdir -p "$work/rules/cc" && touch "$work/rules"/{WORKSPACE,cc/BUILD}
for rule in cc_binary cc_library cc_test cc_toolchain cc_toolchain_suite; do
  printf 'def %s(**attributes):\n    native.%s(**attributes)\n' $rule $rule
done >"$work/rules/cc/defs.bzl"
printf 'filegroup(name = "%s", srcs = ["WORKSPACE"], visibility = ["//visibility:public"])\n' \
  coverage_report_generator lcov_merger >"$work/rules/BUILD"
cat >.bazelrc <<END
startup --output_user_root=$work/bazel --max_idle_secs=600 --host_jvm_args=-XX:TieredStopAtLevel=1
build --jobs=2 --nosandbox_debug --experimental_repository_disable_download
build --override_repository=rules_cc=$work/rules --override_repository=remote_coverage_tools=$work/rules
build --override_repository=rules_java=/usr/share/bazel/rules/java
END
trap 'cd "$work/shop" && bazel shutdown; chmod -R u+w "$work"; rm -rf "$work"' EXIT

do_as_init_says
programs=bazel-csnake-bin
has_all_points $programs/till
made_by gcc $programs/_objs/till/till.o
expect 0 "tests: 2 tests" csnake doctor
injects
expect 0 "never called" csnake build -- bazel build -c opt //:till

# The daily build has other outputs, and leaves ours as they are.
quietly bazel build -c opt //:till
expect 5 "no instrumented site" csnake sites list bazel-bin/till
has_all_points $programs/till

# Bazel compiles again when csnake.yml hooks other code.
cp csnake.yml "$work/csnake.yml"
sed -i 's|^  include: .*|  include: ["nowhere/**"]|' csnake.yml
expect 0 "csnake.yml leaves out src/ledger.cc and 2 more" csnake build -- bazel build -c opt //:till
cp "$work/csnake.yml" .

# With clang, without the sandbox, with toolchain resolution, and with Bazel's own way to run a test.
CC=clang-22 build bazel test --spawn_strategy=local --incompatible_enable_cc_toolchain_resolution //:till_test
has_all_points $programs/till_test
made_by clang $programs/_objs/till_test/till.pic.o

touch src/undeclared.h
echo '#include "undeclared.h"' >>src/till.cc
expect 1 "undeclared inclusion" csnake build -- bazel build --spawn_strategy=local //:till
