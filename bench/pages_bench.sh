#!/usr/bin/env bash
# What each feature costs through each interface, in a usual library and in one of ten times its
# size. It runs in a network namespace of its own, which needs root or user namespaces. The
# libraries take 600 MB for each seed, and are kept in ${XDG_CACHE_HOME:-~/.cache}/hearth/bench.
#
#   pages_bench.sh [--seed 1] [--rounds 7] [--only REGEX] [--keep FOLDER]
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
export HEARTH_PROGRAM="${HEARTH_BUILD:-$here/../build/optimised}/hearth"
export HEARTH_MEDIA="${HEARTH_PROGRAM%/*}/demo-media"  # Unused, but cluster.py reads it.
export PYTHONPATH="$here/../tests/system" PYTHONDONTWRITEBYTECODE=1
exec "$here/../tests/system/own_loopback.sh" python3 "$here/pages_bench.py" "$@"
