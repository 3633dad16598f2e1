#!/bin/bash
# --executor slurm against real slurmctld, slurmd and munge. slurm.sh messages|runs|trials
# shellcheck source=tests/scenarios/machines/apart.sh
. "$(dirname "$0")/apart.sh"
# shellcheck source=tests/scenarios/machines/daemons.sh
. "$(dirname "$0")/daemons.sh"
cd "$work" || exit
slurm=(--executor slurm --slurm-tasks 2)

# shown CODE TEXT COMMAND...: as expect, and prints what the command said.
shown() {
  local rc=0
  "${@:3}" >said 2>&1 || rc=$?
  [[ $rc == "$1" && $(<said) == *"$2"* ]] || die "${*:3} ended with $rc, and should with $1 and '$2': $(<said)"
  grep -i slurm said || true
}
no_jobs() { [[ -z $(squeue --noheader) ]]; }
only_other_job() { [[ $(squeue --noheader --format=%j) == other ]]; }
stored() { csnake -C "$1" runs --json 2>/dev/null | wc -l; }
has_more() { (( $(stored "$1") >= $2 )); }
running() { squeue --noheader --array --states=RUNNING --format=%i "$@" | grep -m 1 .; }

messages() {
  relay '100% r' && cd '100% r' || exit
  shown 2 "need --executor slurm" csnake run --slurm-tasks 2
  shown 3 "needs sbatch on the PATH" env PATH="$CSNAKE_BIN" csnake run "${slurm[@]}"
  shown 2 "only in a job array" csnake task .
  shown 0 "ok   slurm: a task began on node n" csnake doctor "${slurm[@]}"
  shown 3 "The partitions are: main*; apart" csnake run "${slurm[@]}" --slurm-partition gpu
  shown 3 "will never start the tasks" csnake doctor "${slurm[@]}" --slurm-cpus 64
  shown 3 "cannot make a folder in" csnake run "${slurm[@]}" --slurm-folder csnake.yml/shared
  shown 3 "cannot write to $work/private" csnake run "${slurm[@]}" --slurm-partition apart --slurm-folder "$work/private"

  # Ctrl-C, while the tasks wait behind somebody else's job.
  sbatch --quiet --job-name=other --nodes=2 --exclusive --output=/dev/null --wrap 'sleep 600'
  await "the other job runs" running
  set -m; csnake run "${slurm[@]}" >said 2>&1 & local pid=$! rc=0; set +m
  await "the wait is told" grep -q "wait in Slurm's queue" said
  kill -INT $pid; wait $pid || rc=$?
  [[ $rc == 130 ]] || die "Ctrl-C gave $rc: $(<said)"
  grep -i slurm said
  await "our jobs are cancelled, and no other" only_other_job
  [[ -z $(ls .csnake/slurm) ]] || die "a folder is left: $(ls .csnake/slurm)"

  for tasks in 32 16 8 4 2 1; do
    while timeout 1 sbatch --quiet --hold --array="1-$tasks" --output=/dev/null --wrap true 2>/dev/null; do :; done
  done
  shown 130 "takes no more tasks for now" timeout --foreground --preserve-status -s INT 30 csnake run "${slurm[@]}"
  end_daemon controller
  shown 3 "Slurm does not answer" csnake run "${slurm[@]}"
}

runs() {
  local pid whole
  relay here && cp -r here there && cp -r here disturbed
  csnake -C here run -q --jobs 2 >/dev/null
  whole=$(stored here)
  shown 0 "done: " csnake -C there run -q --jobs 2 "${slurm[@]}"
  [[ $(findings there) == "$(findings here)" ]] || die "the findings on Slurm differ"
  await "no job is left" no_jobs

  csnake -C disturbed run --jobs 1 "${slurm[@]}" --slurm-arg=--requeue >log 2>&1 & pid=$!
  await "the campaign begins" has_more disturbed 5
  scontrol requeue "$(running --nodelist=n1,n2)"
  await "the requeued task is lost" grep -q "is lost" log
  await "a task runs on n2" running --nodelist=n2
  kill -9 $pid; wait $pid 2>/dev/null || true
  csnake -C disturbed run --jobs 1 "${slurm[@]}" >>log 2>&1 & pid=$!
  await "both nodes work" has_more disturbed $(($(stored disturbed) + 15))
  end_slurmd n1
  end_daemon n2
  end_daemon controller
  await "the controller is missed" grep -q "does not answer" log
  start_controller
  end_daemon n1
  start_node n1
  wait $pid || die "$(<log)"
  grep -i slurm log
  grep -q "on node n2 is lost" log || die "the campaign ended before it lost a node: $(<log)"
  [[ $(findings disturbed) == "$(findings here)" ]] || die "the findings differ after the losses"
  [[ $(stored there) == "$whole" && $(stored disturbed) == "$whole" ]] ||
    die "runs: $whole here, $(stored there) on Slurm, $(stored disturbed) with losses"
  expect 0 "0 runs without and 0 with a fault made now" csnake -C disturbed run -q --jobs 2
  [[ -z $(ls disturbed/.csnake/slurm) ]] || die "the folder of the killed csnake is left"
}

trials() {
  local serve pid all_down='\([3-9]\) of \1 instances stayed down'
  cp -r "$here/history" shop && cd shop || exit
  sed -i 's/attempt < 1)/attempt < 6)/' src/shop.cc
  csnake-c++ -std=c++20 -O1 src/shop.cc -o shop -pthread
  cp -r . ../here
  serve=$(csnake sites list --kind delay | awk '/Serve/ { print $1; exit }')
  csnake soak "${slurm[@]}" --fault "$serve" --until-confirmed >../log 2>&1 & pid=$!
  await "a trial is stored" has_more . 1
  end_daemon "$(squeue --noheader --states=RUNNING --format=%N | head -n 1)"
  end_daemon controller
  start_controller
  wait $pid || die "$(<../log)"
  for text in "is lost" "$all_down"; do grep "$text" ../log || die "$(<../log)"; done
  shown 1 "it was reproduced just now" csnake gate "${slurm[@]}"
  csnake -C ../here soak --fault "$serve" --until-confirmed >../log 2>&1 || die "$(<../log)"
  grep "$all_down" ../log || die "$(<../log)"
  [[ $(findings .) == "$(findings ../here)" ]] || die "the outage on Slurm is another one"
}

case ${1:-} in
  messages|runs|trials) "$1";;
  *) die "say messages, runs or trials";;
esac
