# shellcheck shell=bash
# For tests that start servers: the script begins again in namespaces of its own. They have only a loopback interface and an empty
# /run, and no process outlives the script. This needs root.
if [[ -z ${IS_APART:-} ]]; then
  apart=(unshare --net --uts --pid --fork --kill-child --mount-proc)
  "${apart[@]}" true || { echo "FAILED: this test needs root, and namespaces" >&2; exit 1; }
  IS_APART=1 exec "${apart[@]}" "$0" "$@"
fi
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"
PATH+=:/usr/sbin:/sbin
hostname localhost
ip link set lo up
ip address add 127.0.0.2/8 dev lo  # getaddrinfo() takes a machine with 127.0.0.1 alone for one without IPv4.
mount -t tmpfs tmpfs /run
# `./dev test --all` has unpacked the servers that this machine lacks.
unpacked=$CSNAKE_BIN/../../daemons/usr
[[ ! -d $unpacked ]] || mount -t overlay overlay -o "lowerdir=$unpacked:/usr" /usr

# await TEXT COMMAND...: until the command succeeds, for two minutes at most.
await() {
  for _ in {1..600}; do "${@:2}" >/dev/null 2>&1 && return; sleep 0.2; done
  die "this did not happen: $1"
}

# findings DIR: the fingerprints of its findings, of which there must be one.
findings() { csnake -C "$1" cycles --json >"$work/found.json"; prints "$work/found.json" | grep . || die "no finding in $1"; }
