#!/bin/bash
# The recipes of examples/shards: GNU parallel against a real sshd on loopback, and the command of the Kubernetes Job without Kubernetes.
# shellcheck source=tests/scenarios/machines/apart.sh
. "$(dirname "$0")/apart.sh"
recipes=$here/../../examples/shards
cd "$work" || exit
relay whole && cp -r whole over-ssh && cp -r whole image
csnake -C whole run -q --jobs 2 >/dev/null
is_whole() {
  [[ $(csnake -C "$1" run --dry-run) =~ ^([0-9]+)\ .*\ ([0-9]+)\ of\ them && ${BASH_REMATCH[1]} == "${BASH_REMATCH[2]}" ]] ||
    die "$1 lacks experiments"
  csnake -C "$1" run -q --jobs 2 >/dev/null  # It repeats the experiments that close a cycle across shards.
  [[ $(findings "$1") == "$(findings whole)" ]] || die "the findings of $1 differ"
}

mkdir home /run/sshd
{ cat /etc/passwd; echo 'sshd:x:65533:65534::/run/sshd:/usr/sbin/nologin'; } >passwd && mount --bind passwd /etc/passwd
ssh-keygen -q -t ed25519 -N '' -f key
cat >sshd_config <<CONF
ListenAddress 127.0.0.1:2222
ListenAddress 127.0.0.2:2222
HostKey $work/key
AuthorizedKeysFile $work/key.pub
StrictModes no
SetEnv PATH=$PATH HOME=$work/home
ForceCommand cd && eval "\$SSH_ORIGINAL_COMMAND"
CONF
echo "[127.0.0.?]:2222 $(<key.pub)" >known_hosts
printf '%s\n' "Port 2222" "IdentityFile $work/key" "UserKnownHostsFile $work/known_hosts" "BatchMode yes" >ssh_config
/usr/sbin/sshd -D -e -f "$work/sshd_config" 2>sshd.log &
export PARALLEL_SSH="ssh -F $work/ssh_config" PARALLEL_HOME=$work/home
await "sshd answers" ssh -F ssh_config 127.0.0.1 true
printf '%s\n' 127.0.0.1 '# out of order' 127.0.0.2 >hosts
(cd over-ssh && "$recipes/over-ssh.sh" ../hosts -q --jobs 2 --budget all --tests '.|a b')
is_whole over-ssh
[[ -z $(find home -name '*.tgz' -o -name copy) ]] || die "files are left on a machine"

command=$(/usr/bin/python3 -c 'import sys, yaml
print(yaml.safe_load(sys.stdin)["spec"]["template"]["spec"]["containers"][0]["command"][-1])' <"$recipes/kubernetes.yml")
csnake -C image profile -q >/dev/null
for index in 0 1; do
  cp -r image "pod-$index"
  PROJECT=$work/pod-$index RESULTS=$work/results SHARDS=2 JOB_COMPLETION_INDEX=$index sh -ec "$command" >/dev/null
done
csnake -C image merge . "$work"/results/shard-*
is_whole image
