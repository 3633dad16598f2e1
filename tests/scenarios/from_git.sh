#!/bin/bash
# The commands of docs/getting-started.md#installing-csnake build HEAD from a git URL, and a new user starts with the result.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/lib.sh"
top=$(git -C "$here" rev-parse --show-toplevel)
cd "$work"
# shellcheck disable=SC2016
sed -n '/^git clone URL csnake$/,/^```$/{/^```$/d;p}' "$top/docs/getting-started.md" >commands
grep -q "cmake --install" commands || die "the manual has no commands that install from a git URL"
# shellcheck disable=SC2016
sed -i -e 's/ URL / "$URL" /' -e 's| ~/| "$PWD"/|' commands
CCACHE_BASEDIR=$work/csnake URL=file://$top bash -e commands >log 2>&1 || die "the manual's commands fail: $(tail -n 30 log)"
rm -rf csnake
PATH=$work/.local/bin:$PATH CSNAKE_INSTALLED=1 "$here/first_use.sh"
CSNAKE_BIN=$work/.local/bin "$here/recipes.sh" http
