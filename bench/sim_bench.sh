#!/usr/bin/env bash
# The simulator's speed, in CPU time.
#
#   sim_bench.sh [drills|loss [HOMES [SCALE [SEED]]]|stack|small|big [HOMES]]    default: all
#
# `drills` plays the files of the release in $HEARTH_OLD_SOURCE with its simulator and with this
# one. `loss` plays sim_large_region_loss.toml. sim_bench.cpp has the other parts.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
report="$(mktemp)"
trap 'rm -f "$report"' EXIT

# cpu_seconds PROGRAM DRILL SEEDS. It fails on a broken promise or a crash, not on an objective.
cpu_seconds() {
  local TIMEFORMAT='%U %S' times
  local run=("$1" run "$2" --seeds "$3" --jobs 1 --json)
  times="$({ time "${run[@]}" >"$report" 2>/dev/null || true; } 2>&1)"
  python3 - "$report" "$times" <<'EOF'
import json, sys
runs = json.load(open(sys.argv[1]))["runs"]
if broken := [fault for run in runs if (fault := run["violations"] or run["crashed"])]:
    sys.exit(f"sim_bench: {broken[0]}")
print(f"{sum(map(float, sys.argv[2].split())) / len(runs):.2f}")
EOF
}

drills() {
  local name file ours peer
  for name in region-loss-hard inter-region-partition; do
    file="$HEARTH_OLD_SOURCE/sim/drills/$name.toml"
    peer="$(cpu_seconds "$HEARTH_OLD_SOURCE/build/release/hearth-drill" "$file" 10)"
    ours="$(cpu_seconds "$build/hearth-drill" "$file" 10)"
    echo "sim.$name.cpu_s  $ours  $peer  $(awk "BEGIN {printf \"%.2f\", $ours / $peer}")  10"
  done
}

loss() {
  python3 -B "$here/sim_bench_loss.py" "$build/hearth-drill" "$@"
}

case "${1:-}" in
  drills | loss) echo "metric  ours  peer  ratio  n" && "$@" ;;
  "") "$build/bench/sim_bench" && drills && loss "${@:2}" ;;
  *) "$build/bench/sim_bench" "$@" ;;
esac
