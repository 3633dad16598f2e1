#!/bin/bash
# Starts the system under its load, applies the trigger, and shows what the load prints. It runs in real time, and needs
# bash, awk, util-linux and the system's own programs.
#
#   ./repro.sh              with the trigger
#   ./repro.sh --control    without it
#
# WATCH is for how many seconds it watches afterwards, and PORT the first of the ports that it uses.
set -u
[[ $# == 0 || $* == --control ]] || { echo "usage: $0 [--control]" >&2; exit 2; }
cd "$(dirname "$0")/files" || exit 2
: "${PORT:=23400}"
work=$(mktemp -d) || exit 2
chmod 755 "$work"
mkdir "$work/load" "$work/servers"
declare -A groups pauses

say() { echo "=== $SECONDS s: $*"; }
fail() { say "$*" >&2; exit 2; }

# background NAME COMMAND...: the command gets a process group of its own, and a mark that its children inherit.
background() {
  set -m
  REPRO_PART=$work/$1 "${@:2}" </dev/null &
  groups[$1]=$!
  disown
  set +m
}

# processes NAME: its process group, the daemons that have its mark, and the descendants of both.
processes() {
  local marked
  [[ -n ${groups[$1]:-} ]] || return 0
  marked=$(grep -lszxF "REPRO_PART=$work/$1" /proc/[0-9]*/environ | cut -d/ -f3 | tr '\n' ' ')
  cat /proc/[0-9]*/stat 2>/dev/null | awk -v group="${groups[$1]}" -v marked=" $marked" '
    { id = $1; sub(/.*\) /, ""); if ($1 != "Z") parent[id] = $2; own[id] = $3 == group || index(marked, " " id " ") }
    END { for (id in parent) for (up = id; up in parent; up = parent[up]) if (own[up]) { print id; break } }'
}

signal() {
  local ids
  mapfile -t ids < <(processes "$2")
  kill "-$1" "${ids[@]}" 2>/dev/null
}

# A server continues when the last of its pauses ends.
pause() { pauses[$1]=$((${pauses[$1]:-0} + 1)); signal STOP "$1"; }
resume() { pauses[$1]=$((${pauses[$1]} - 1)); ((${pauses[$1]} > 0)) || signal CONT "$1"; }

# end SIGNAL NAME SECONDS: SIGKILL follows after that time.
end() {
  local until=$((SECONDS + $3))
  signal "$1" "$2"
  signal CONT "$2"
  while signal 0 "$2" && ((SECONDS <= until)); do sleep 0.1; done
  signal KILL "$2"
  unset "groups[$2]"
}

finish() {
  for name in "${!groups[@]}"; do end TERM "$name" 1; done
  rm -rf "$work/servers" "$work/load"
  say "the logs are in $work"
}
trap finish EXIT
trap 'exit 130' INT TERM HUP

as_user() {
  if [[ -n $1 && $EUID == 0 ]]; then setpriv --reuid "$1" --regid "$(id -g "$1")" --init-groups "${@:2}"; else "${@:2}"; fi
}
give_folder() { [[ -z $2 || $EUID != 0 ]] || chown -R "$2:" "$work/servers/$1"; }
empty_folder() { rm -rf "$work/servers/$1" && mkdir -m 700 "$work/servers/$1" && give_folder "$@"; }
write_file() { mkdir -p "${1%/*}" && printf %s "$3" >"$1" && chmod "$2" "$1"; }
# listens PORT: on any address, for TCP (state 0A) or UDP (state 07).
listens() {
  local row
  printf -v row '^ *[0-9]+: [0-9A-F]+:%04X [0-9A-F:]+' "$1"
  grep -qsE "$row 0A " /proc/net/tcp{,6} || grep -qsE "$row 07 " /proc/net/udp{,6}
}
has_logged() { grep -qF -- "$2" "$work/$1.log"; }
again() { while :; do "$@"; sleep 1; done; }
labelled() { echo "$1: $("${@:2}" 2>&1)"; }
# metric NAME URL...: all series of a Prometheus metric, where a counter shows its total. Only this needs curl.
metric() { curl -sS --noproxy '*' --max-time 2 "${@:2}" | grep "^$1[ {]"; }
# The time is that of CLOCK_MONOTONIC. The uptime is equal to it unless the machine has been suspended.
note_trigger() {
  CSNAKE_TRIGGER_NS=$(python3 -c 'import time; print(time.monotonic_ns())' 2>/dev/null ||
    awk '{ printf "%.0f", $1 * 1e9 }' /proc/uptime)
  export CSNAKE_TRIGGER_NS
}
prepare() { "${2:-prepare}_$1" >>"$work/$1.setup.log" 2>&1 || fail "the setup of $1 failed"; }

start() {
  [[ ! -e $work/$1.log ]] || cat "$work/$1.log" >>"$work/$1.earlier.log"
  background "$1" "run_$1" >"$work/$1.log" 2>&1
}

# holders COMMAND...: prints the servers that the command names, and waits for an election.
holders() {
  local names name until=$((SECONDS + 15))
  until names=$("$@") && [[ -n $names ]]; do
    ((SECONDS <= until)) || fail "nobody holds the role"
    sleep 0.5
  done
  for name in $names; do [[ -n ${groups[$name]:-} ]] || fail "the role's command names $name, which is no running server"; done
  echo "$names"
}

# await NAME SECONDS
await() {
  local until=$((SECONDS + $2))
  until "ready_$1" >/dev/null 2>&1; do
    ((SECONDS <= until)) || fail "$1 is not ready after $2 s: $(tail -n 3 "$work/$1.log")"
    sleep 0.2
  done
}
