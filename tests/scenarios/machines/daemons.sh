# shellcheck shell=bash disable=SC2154
# A Slurm cluster on loopback, after apart.sh: munge, the controller, the nodes n1 and n2, and in a partition of its own the node
# `blind`, which does not see $work/private.
export SLURM_CONF=$work/slurm/slurm.conf
declare -A daemon
mkdir -p "$work"/slurm/{state,n1,n2,blind} "$work/private" /run/munge
echo CgroupPlugin=cgroup/v1 >"$work/slurm/cgroup.conf"
cat >"$SLURM_CONF" <<CONF
ClusterName=test
SlurmctldHost=localhost(127.0.0.1)
SlurmUser=root
StateSaveLocation=$work/slurm/state
SlurmdSpoolDir=$work/slurm/%n
SlurmctldPidFile=/run/slurmctld.pid
SlurmdPidFile=/run/slurmd-%n.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
MpiDefault=none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=sched_interval=1,batch_sched_delay=0
SlurmdParameters=config_overrides
ReturnToService=2
MessageTimeout=2
SlurmdTimeout=10
MaxJobCount=100
NodeName=n1 NodeHostname=localhost NodeAddr=127.0.0.1 Port=7001 CPUs=2
NodeName=n2 NodeHostname=localhost NodeAddr=127.0.0.1 Port=7002 CPUs=2
NodeName=blind NodeHostname=localhost NodeAddr=127.0.0.1 Port=7003 CPUs=2
PartitionName=main Nodes=n1,n2 Default=YES
PartitionName=apart Nodes=blind
CONF

start_controller() {
  slurmctld -D >>"$work/slurm/controller.log" 2>&1 & daemon[controller]=$!
  await "the controller answers" sinfo
}

# start_node NAME: all its processes end with the one in daemon[NAME], as with a machine that loses power.
start_node() {
  # shellcheck disable=SC2016
  unshare --pid --fork --kill-child --mount-proc bash -c \
    '[[ $0 != blind ]] || mount -t tmpfs tmpfs "$1"; slurmd -D -N "$0"; sleep infinity' "$1" "$work/private" \
    >>"$work/slurm/$1.log" 2>&1 & daemon[$1]=$!
}

# end_daemon NAME
end_daemon() { kill -9 "${daemon[$1]}"; wait "${daemon[$1]}" 2>/dev/null || true; }
# end_slurmd NAME: its jobs go on.
end_slurmd() { kill -9 "$(pgrep -x slurmd -P "$(pgrep -P "${daemon[$1]}")")"; }
all_idle() { [[ $(sinfo --noheader --Node --format=%T | sort -u) == idle ]]; }

mungekey --create --keyfile=/run/munge/key
munged --foreground --force --key-file=/run/munge/key --seed-file=/run/munge/seed >"$work/slurm/munge.log" 2>&1 &
await "munge answers" munge -n
start_controller
for node in n1 n2 blind; do start_node "$node"; done
await "all nodes are idle" all_idle
