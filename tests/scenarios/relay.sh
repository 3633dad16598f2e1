#!/bin/bash
# relay.sh DIR: builds the relay once, for all scenarios that call `relay`.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
relay built
rm -rf "${1:?the folder for the relay}"
mv "$work/built" "$1"
