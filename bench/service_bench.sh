#!/usr/bin/env bash
# A service with a million accounts under load; service_bench.py says what is measured. It runs on a
# loopback of its own, and needs root, 20,000 descriptors and 25 GB of disk.
#
#   service_bench.sh [ACCOUNTS [HOMES [MINUTES]]]    default: 1,000,000, 15,000 and 120
#
# The samples and the reports of `hearth stress` go to $HEARTH_BENCH_OUTPUT, by default the folder
# service-bench in the build folder.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" PYTHONDONTWRITEBYTECODE=1
export HEARTH_BENCH_OUTPUT="${HEARTH_BENCH_OUTPUT:-$build/service-bench}"
export HEARTH_MEDIA="$HEARTH_BENCH_OUTPUT/media" PYTHONPATH="$here/../tests/system"
export HEARTH_PATIENCE="${HEARTH_PATIENCE:-1800}"  # A replica of a million accounts takes minutes.
export TMPDIR="$HEARTH_BENCH_OUTPUT"               # /tmp may be in memory.
mkdir -p "$HEARTH_MEDIA"
exec "$here/../tests/system/own_loopback.sh" python3 "$here/service_bench.py" "$@"
