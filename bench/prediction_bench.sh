#!/usr/bin/env bash
# Predicted recovery times beside those of live runs on `hearth up --netns`. It needs root, and
# about ten minutes for each drill.
#
#   prediction_bench.sh [DRILL...]    default: the ten of bench/results.md
#
# The reports go to prediction-bench in the build folder.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" PYTHONDONTWRITEBYTECODE=1
exec "$here/../tests/system/own_loopback.sh" python3 "$here/prediction_bench.py" \
  "$build/prediction-bench" "$@"
