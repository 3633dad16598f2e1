#!/bin/bash
# Autoconf, Automake and libtool, with a shared and a convenience library: as init proposes it, and installed.
# shellcheck source=tests/scenarios/build_systems/shop.sh
. "$(dirname "$0")/shop.sh"
shop configure.ac Makefile.am
do_as_init_says
grep -q "wrapper script" till || die "libtool has made no script of the program"
has_all_points till
made_by "${CC:-}" src/till.o
quietly make check
injects
quietly make install DESTDIR="$work/installed"
LD_LIBRARY_PATH=$work/installed/usr/local/lib has_all_points "$work/installed/usr/local/bin/till"
