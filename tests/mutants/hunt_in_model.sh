#!/bin/sh
# hunt_in_model.sh BUILD_FOLDER [MUTANT]
# Runs the model test of access with a home that makes this mistake, or none, and prints its row.
set -eu
build=$1 mutant=${2:-}
system=$(dirname "$(readlink -f "$0")")/../system
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# The tests give their processes no variables of the environment.
printf '#!/bin/sh\nHEARTH_MUTANT=%s exec "%s" "$@"\n' "$mutant" "$build/hearth-mutated" \
  >"$work/hearth"
chmod +x "$work/hearth"
HEARTH_ROUNDS=4 HEARTH_PROGRAM=$work/hearth HEARTH_MEDIA=$build/demo-media PYTHONPATH=$system \
  "$system/own_loopback.sh" python3 -B "$system/access/access_model_test.py" -f -k every_work \
  >"$work/said" 2>&1 || true

row() { printf '%-34s %-14s %5s  %s\n' "${mutant:-none/access-model}" "$1" - "$2"; }
# Only a check of marks or links counts as noticing. A home that does not start fails the test too.
noticed='lost the history of [^{].*|links [0-9]+ for .* lists these'
lost=$(grep -m 1 -oE "$noticed" "$work/said" || true)
if [ -n "$mutant" ] && [ -n "$lost" ]; then
  row model "$lost"
elif [ -z "$mutant" ] && grep -qx OK "$work/said"; then
  row - holds
else
  row FAILED "$(tail -n 1 "$work/said")"
  exit 1
fi
