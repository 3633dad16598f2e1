#!/bin/bash
# docs/reference.md is what the program prints, and it leaves out no command, option, variable or exit code.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
root=$(cd "$here/../.." && pwd)
cd "$work"

csnake help reference >reference.md
has() { grep -qF -- "$1" reference.md || die "the reference lacks $1${2:+: $2}"; }

commands=$(csnake help | sed -n '/^Subcommands:/,/^$/s/^  \([a-z]\+\) .*/\1/p')
[[ $commands == *gate* ]] || die "csnake help lists no commands"
for command in $commands; do
  sed -n "/^### csnake $command\$/,/^Example: /p" reference.md >section
  [[ -s section ]] || die "the reference lacks csnake $command"
  while read -r option; do
    [[ $option == --help ]] || grep -qE -- "^\| \`(-[a-z], )?${option}[ \`,]" section || die "the reference lacks $command $option"
  done < <(csnake "$command" --help | sed -n 's/^  \(-[a-z],\)\?\(--[a-z-]\+\).*/\2/p')
done

while read -r variable; do
  has "| \`$variable\` |" "add it to cli/variables.h"
done < <(cd "$root" && grep -rhoE --include='*.cc' --include='*.c' --include='*.h' '"CSNAKE_[A-Z_]+"' \
  --exclude-dir={tests,targets,build,node_modules} -- */ | tr -d '"' | sort -u)

while read -r code; do
  has "| $code | " "add it to cli/exit_codes.cc"
  csnake help exit-codes | grep -E "^ +$code  " >/dev/null || die "csnake help exit-codes lacks $code"
done < <(sed -n '/^enum ExitCode/,/};/s/.* = \([0-9]\+\).*/\1/p' "$root/cli/command.h")

has "| \`run.repeat.min\` | 1 to 1000 | \`3\` |"
has "| \`soaks[].events[].name\` | text | required |"
has "| \`profiles.NAME.budget\` |"

# The page must not show the values of whoever renews it.
printf 'version: 1\nproject: {name: mine}\nrun: {repeat: {min: 7}}\n' >csnake.yml
CSNAKE_JOBS=3 csnake help reference | cmp - reference.md || die "the reference depends on the project"

diff -u "$root/docs/reference.md" reference.md ||
  die "docs/reference.md is stale; renew it: $CSNAKE_BIN/csnake help reference > $root/docs/reference.md"
echo "reference: good"
