#!/bin/bash
# over-ssh.sh HOSTS [OPTION...]: one shard of `csnake run OPTION...` on each machine of the file HOSTS, which has one ssh login a line.
#
# Call it in the root of a built project. Each machine needs csnake, perl, rsync and the libraries of your tests, and gets a copy of the
# project in a temporary folder. This one needs GNU parallel.
set -euo pipefail
hosts=$(realpath "${1:?name a file with one ssh login a line}")
shards=$(grep -c '^[^#]' "$hosts")
project=$PWD
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

csnake profile  # All shards take their doses from these runs.
tar -czf "$folder/project.tgz" .
cd "$folder"
options=$( (( $# < 2 )) || printf ' %q' "${@:2}")
failed=0
seq "$shards" | parallel --sshloginfile "$hosts" --jobs 1 --tag --workdir ... --transferfile project.tgz --return 'shard-{}.tgz' --cleanup \
  "mkdir copy && tar -xzf project.tgz -C copy && csnake -C copy run --shard {}/$shards$options;" \
  "code=\$?; tar -czf shard-{}.tgz -C copy .csnake; rm -rf copy; exit \$code" || failed=$?

# What a failed shard has stored counts too, and `csnake gate` names the shards that are missing.
for archive in shard-*.tgz; do
  mkdir "${archive%.tgz}"
  tar -xzf "$archive" -C "${archive%.tgz}"
  csnake merge "$project" "${archive%.tgz}"
done
exit "$failed"
