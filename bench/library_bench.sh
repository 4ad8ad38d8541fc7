#!/usr/bin/env bash
# The home's library beside minidlna, Supysonic and HEARTH_OLD_PROGRAM, which is the last release.
# It runs in a network namespace of its own, which needs root or user namespaces. The generated
# libraries take 5 GB and are kept in ${XDG_CACHE_HOME:-~/.cache}/hearth/bench.
#
#   library_bench.sh [scan] [gap] [sync] [large] [collector] [--tracks 10000 100000]
#                    [--rounds 1] [--files 200000] [--albums 250] [--songs 20000]
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
export HEARTH_PROGRAM="${HEARTH_BUILD:-$here/../build/optimised}/hearth"
export HEARTH_MEDIA="${HEARTH_PROGRAM%/*}/demo-media"  # Unused, but cluster.py reads it.
export PYTHONPATH="$here/../tests/system:$here/../tests/journeys"
export PYTHONDONTWRITEBYTECODE=1 PATH="$PATH:/usr/sbin"
exec "$here/../tests/system/own_loopback.sh" python3 "$here/library_bench.py" "$@"
