#!/usr/bin/env bash
# `hearth stress` against a directory and a super-peer; stress_bench.py says what is measured. It
# runs on a loopback of its own, and needs root.
#
#   stress_bench.sh [PART [HOMES [DURATION]]]    default: all parts; DURATION is that of the soak
#
# The reports of `hearth stress` and the servers' log go to $HEARTH_BENCH_OUTPUT, by default the
# folder stress-bench in the build folder.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" PYTHONDONTWRITEBYTECODE=1
export HEARTH_BENCH_OUTPUT="${HEARTH_BENCH_OUTPUT:-$build/stress-bench}"
export HEARTH_MEDIA="$HEARTH_BENCH_OUTPUT/media" PYTHONPATH="$here/../tests/system"
export HEARTH_PATIENCE="${HEARTH_PATIENCE:-600}"  # Thousands of homes take minutes to attach.
exec "$here/../tests/system/own_loopback.sh" python3 "$here/stress_bench.py" "$@"
