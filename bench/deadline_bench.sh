#!/usr/bin/env bash
# How promptly real processes stop, answer and recover. The tests below check what happens, and
# print how long it took (`measured` in tests/system/cluster.py), which only a quiet machine can
# judge. A row is `metric  worst  goal  ratio  samples`; a ratio above 1 is a missed goal.
#
#   deadline_bench.sh [ROUNDS]    default: 3
set -euo pipefail

tests="$(cd "$(dirname "${BASH_SOURCE[0]}")/../tests" && pwd)"
build="${HEARTH_BUILD:-$tests/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="$build/demo-media" PYTHONDONTWRITEBYTECODE=1
export PYTHONPATH="$tests/system" HEARTH_LONG=1
"$tests/../deploy/demo_library.sh" "$HEARTH_MEDIA" >&2
mapfile -t files < <(grep -rlE --include='*_test.py' '\b(timed|measured)\("' "$tests")

for _ in $(seq "${1:-3}"); do
  for file in "${files[@]}"; do
    "$tests/system/own_loopback.sh" python3 "$file"
  done
  "$build/tests/nodes_home_tests" --gtest_filter='LongTranscoding.*'
done | awk '
  $1 == "measured" { if (!count[$2]++ || $3 > worst[$2]) worst[$2] = $3; goal[$2] = $4 }
  END { for (name in count) printf "%s  %g  %g  %.2f  %d\n", name, worst[name], goal[name],
                                   worst[name] / goal[name], count[name] }' | sort
