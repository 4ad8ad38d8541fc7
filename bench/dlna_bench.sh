#!/usr/bin/env bash
# The DLNA server beside minidlna and nginx. It runs in a network namespace of its own, which needs
# root or user namespaces.
#
#   dlna_bench.sh [ROUNDS]    default: 5
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/release}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="$build/demo-media" PYTHONDONTWRITEBYTECODE=1
export PYTHONPATH="$here/../tests/system" PATH="$PATH:/usr/sbin"
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
"$here/../tests/system/own_loopback.sh" python3 "$here/dlna_bench.py" "$@"
