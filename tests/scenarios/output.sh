#!/bin/bash
# Output goes through links and into pipes; a write that fails is exit 3 with its cause, and loses no file.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
relay r
cd "$work/r"
echo 'gate: {fail_on: [new-plausible]}' >>csnake.yml
csnake run -q >/dev/null
csnake baseline init >/dev/null 2>&1
csnake report --md=- >report.md
finding=$(csnake cycles --json | grep -o '"c-[0-9a-f]\{12\}"' | sed -n '1s/"//gp')

same() { cmp -s "$1" "${2:-report.md}" || die "$1 differs from ${2:-report.md}: $(head -c 300 "$1")"; }
# No file may grow, as on a full disk.
no_room() { (ulimit -f 0 && "$@"); }
to_full_device() { "$@" >/dev/full; }
without_stdout() { "$@" >&-; }

# Links stay links, also chains of them and those whose target is yet to be made.
mkdir shared
ln -s shared/second link.md
ln -s target.md shared/second
csnake report --md=link.md >/dev/null
[[ -L link.md && -L shared/second ]] || die "a link was replaced"
same shared/target.md
chmod 640 shared/target.md
csnake report --md=link.md >/dev/null
[[ $(stat -c %a shared/target.md) == 640 ]] || die "the mode was not kept"
echo old >first.md
ln first.md second.md
csnake report --md=first.md >/dev/null
same second.md
ln -s loop loop
expect 3 "Too many levels of symbolic links" csnake report --md=loop
expect 3 "Is a directory" csnake report --md=shared

mkfifo pipe
cat pipe >piped.md &
csnake report --md=pipe >/dev/null
wait $!
[[ -p pipe ]] || die "the pipe was replaced"
same piped.md
csnake report --md=>(cat >substituted.md) >/dev/null
wait $!
same substituted.md
expect 3 "Broken pipe" csnake explore -q --save >(true)

# A link of our own stands for /dev/stdout, which a faulty csnake would replace when the test runs as root.
ln -s /proc/self/fd/1 stdout
{ echo before; cat report.md; echo after; } >framed.md
{ echo before; csnake report --md=stdout; echo after; } >redirected.md
same redirected.md framed.md
csnake report --md=stdout | cat >through.md
same through.md
echo before >summary.md
GITHUB_STEP_SUMMARY=$PWD/summary.md csnake report --md=summary.md >/dev/null
echo after >>summary.md
same summary.md framed.md

# The gate writes a file before and after its work; a pipe must get one report.
csnake gate --report md=link.md --report md=stdout 2>/dev/null | cat >gate.md
same gate.md shared/target.md

echo mine | tee csnake-baseline.json.new >csnake-triage.yml.new
touch shared/baseline.json shared/triage.yml
ln -sf shared/baseline.json csnake-baseline.json
ln -s shared/triage.yml csnake-triage.yml
csnake triage set "$finding" accepted --reason known >/dev/null
for file in shared/baseline.json shared/triage.yml; do grep -q "$finding" "$file" || die "$file lacks $finding"; done
[[ $(cat csnake-baseline.json.new csnake-triage.yml.new) == $'mine\nmine' ]] || die "a file of the user was lost"

for command in "cycles --json" "runs" "status" "export svg" "report --sarif=-" "gate" "help ci" "--help" "--version" \
  "init --print" "completion bash" "explore"; do
  read -ra words <<<"$command"
  expect 3 "cannot write to stdout: No space left on device" to_full_device csnake "${words[@]}"
done
expect 3 "cannot write to stdout: Bad file descriptor" without_stdout csnake gate

cp -r shared shared.before
echo old | tee old.txt old.before >/dev/null
names=$(ls -A . shared)
for command in "report --md=old.txt" "export dot -o old.txt" "explore --save old.txt" "triage clear $finding"; do
  read -ra words <<<"$command"
  expect 3 "File too large" no_room csnake "${words[@]}"
done
same old.txt old.before
diff -r shared shared.before || die "baseline or triage changed"
[[ $(ls -A . shared) == "$names" ]] || die "a failed write left a file behind"
expect 3 "File too large" no_room csnake run -q
expect 0 "$finding" csnake cycles

mkdir "$work/new"
expect 3 "File too large" no_room csnake -C "$work/new" init
expect 0 "written" csnake -C "$work/new" init
