#!/bin/bash
# A disk that fills at any point of a campaign is exit 3 with that cause; with room again the campaign goes on.
# The disk is a small tmpfs in a mount namespace of this script.
[[ ${1:-} == inside ]] || exec unshare --map-root-user --mount "$0" inside
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
relay r
cd "$work/r"
mkdir .csnake
mount -t tmpfs -o size=4m tmpfs .csnake
trap 'umount "$work/r/.csnake"; rm -rf "$work"' EXIT

leave() { # leave KILOBYTES
  rm -f .csnake/ballast
  if cat /dev/zero >.csnake/ballast 2>/dev/null; then die "the disk does not fill"; fi
  truncate -s "-$1K" .csnake/ballast
}

for free in 0 4 8 12 16 20 24 28 32 36 40 48; do
  rm -rf .csnake/*
  leave "$free"
  # The second call has a log to recover, and no room for the table.
  for _ in first second; do expect 3 "the disk is full" csnake run -q; done
  expect 0 "next" csnake status
done
rm .csnake/ballast
csnake run -q >/dev/null
csnake cycles --json >whole.json
[[ -n $(prints whole.json) ]] || die "the resumed campaign found nothing"
rm .csnake/analysis
leave 0
csnake cycles --json | cmp - whole.json || die "the campaign reads differently on a full disk"
