#!/usr/bin/env bash
# HTTPS through the edge, beside nginx behind haproxy. It needs root, for network namespaces.
#
#   edge_bench.sh [ROUNDS [cpu|latency|away|bytes|screen]]    default: 5 rounds of all parts
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="${HEARTH_MEDIA:-$build/demo-media}"
export PYTHONPATH="$here/../tests/system:$here/../tests/journeys" PATH="$PATH:/usr/sbin"
export HEARTH_BENCH_ROUNDS="${1:-5}" HEARTH_BENCH_PART="${2:-}"
if [[ ! $HEARTH_BENCH_ROUNDS =~ ^[1-9][0-9]?$ ||
  ! $HEARTH_BENCH_PART =~ ^(cpu|latency|away|bytes|screen)?$ ]] ||
  ((HEARTH_BENCH_ROUNDS > 25)); then
  echo "usage: edge_bench.sh [ROUNDS [cpu|latency|away|bytes|screen]], with 1 to 25 rounds" >&2
  exit 2
fi
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
python3 -B "$here/edge_bench.py"
