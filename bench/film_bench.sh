#!/usr/bin/env bash
# Films as HLS, beside FFmpeg alone. It needs root, for network namespaces.
#
#   film_bench.sh [ROUNDS [remux|convert|seek|latency]]    default: 3 rounds of all parts
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="${HEARTH_MEDIA:-$build/demo-media}"
export PYTHONPATH="$here/../tests/system:$here/../tests/journeys" PATH="$PATH:/usr/sbin"
export HEARTH_BENCH_ROUNDS="${1:-3}" HEARTH_BENCH_PART="${2:-}"
if [[ ! $HEARTH_BENCH_ROUNDS =~ ^[1-9]$ ||
  ! $HEARTH_BENCH_PART =~ ^(remux|convert|seek|latency)?$ ]]; then
  echo "usage: film_bench.sh [ROUNDS [remux|convert|seek|latency]], with 1 to 9 rounds" >&2
  exit 2
fi
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
python3 -B "$here/film_bench.py"
