#!/bin/bash
# check.sh REPORT_SAMPLES DIR — writes the reports of all samples and has other people's programs read them.
#
# It also fails when something is not installed; the last lines say what. The rest was read all the same.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
out=$2/samples missing=()
rm -rf "$out"
"$1" "$out"

for need in xmllint:libxml2-utils dot:graphviz chromium:chromium node:nodejs npm:npm; do
  command -v "${need%%:*}" >/dev/null || missing+=("${need#*:}")
done
for need in networkx:python3-networkx jsonschema:python3-jsonschema junitparser:python3-junitparser; do
  /usr/bin/python3 -c "import ${need%%:*}" 2>/dev/null || missing+=("${need#*:}")
done

# Programs from npm live in the build folder. They are installed again when the lock file changes.
npm=$2/npm
if command -v npm >/dev/null && ! cmp -s "$here/package-lock.json" "$npm/installed.json"; then
  mkdir -p "$npm" && cp "$here"/package.json "$here"/package-lock.json "$npm"
  if (cd "$npm" && npm ci --ignore-scripts --no-audit --no-fund) >"$npm/log" 2>&1; then cp "$here/package-lock.json" "$npm/installed.json"
  else missing+=("the programs of $here/package.json: npm ci failed, see $npm/log"); fi
fi

rc=0
/usr/bin/python3 "$here/check.py" "$out" "$here/../../docs/formats/findings.schema.json" "$npm" || rc=1
if [[ -f $npm/installed.json ]] && command -v chromium >/dev/null; then node "$here/check.mjs" "$out" "$npm" || rc=1; fi
(( rc == 0 )) || exit 1
if (( ${#missing[@]} )); then
  echo "NOT ALL WAS READ. Missing:"
  printf '  %s\n' "${missing[@]}"
  exit 1
fi
