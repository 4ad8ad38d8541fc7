#!/usr/bin/env bash
# What clients feel when a directory dies, or falls silent, between regions that are 40, 80 and
# 150 ms apart (round trips). Real processes in namespaces of their own: needs root.
#
#   distance_bench.sh [STRIKES]    default: 20 of each
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
export HEARTH_BUILD="${HEARTH_BUILD:-$here/../build/optimised}"
build="$HEARTH_BUILD"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="$build/demo-media" PYTHONDONTWRITEBYTECODE=1
export PYTHONPATH="$here/../tests/system"
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
exec "$here/../tests/system/own_loopback.sh" python3 "$here/distance_bench.py" "$@"
