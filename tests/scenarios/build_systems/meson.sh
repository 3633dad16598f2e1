#!/bin/bash
# Meson with a precompiled header, as init proposes it and as a unity build.
# shellcheck source=tests/scenarios/build_systems/shop.sh
. "$(dirname "$0")/shop.sh"
shop meson.build pch
do_as_init_says
has_all_points build-csnake/till
made_by "${CC:-}" build-csnake/till.p/src_till.cc.o
injects
quietly csnake build -- meson setup unity --unity=on
build ninja -C unity
grep -q unity0 "$work/log" || die "this is no unity build"
has_all_points unity/till
expect 0 "no work to do" ninja -C unity
touch pch/common.hh
expect 0 unity0 csnake build -- ninja -C unity
has_all_points unity/till
