#!/usr/bin/env bash
# What a listener feels of a relayed stream, and what it costs. It needs root, for namespaces.
#
#   stream_bench.sh [ROUNDS [PART]]    default: 3 rounds of every part, in about 20 minutes
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="${HEARTH_MEDIA:-$build/demo-media}"
export PYTHONPATH="$here/../tests/system:$here/../tests/journeys" PATH="$PATH:/usr/sbin"
export HEARTH_BENCH_ROUNDS="${1:-3}" HEARTH_BENCH_PART="${2:-}"
if [[ ! $HEARTH_BENCH_ROUNDS =~ ^[1-9]$ ||
  ! $HEARTH_BENCH_PART =~ ^(latency|cpu|line|kills|relay)?$ ]]; then
  echo "usage: stream_bench.sh [ROUNDS [latency|cpu|line|kills|relay]], with 1 to 9 rounds" >&2
  exit 2
fi
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
[[ $HEARTH_BENCH_PART == relay ]] || python3 -B "$here/stream_bench.py"
[[ ${HEARTH_BENCH_PART:-relay} != relay ]] || "$here/relay_bench.sh" "$HEARTH_BENCH_ROUNDS"
