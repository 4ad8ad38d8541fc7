#!/usr/bin/env bash
# The DLNA server beside minidlna and nginx. It runs in a network namespace of its own, which needs
# root or user namespaces.
#
#   dlna_bench.sh [ROUNDS]    default: 5
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="$build/demo-media" PYTHONDONTWRITEBYTECODE=1
export PYTHONPATH="$here/../tests/system" PATH="$PATH:/usr/sbin"
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
"$here/../tests/system/own_loopback.sh" python3 "$here/dlna_bench.py" "$@"
if [[ $EUID -eq 0 ]]; then
  PYTHONPATH="$PYTHONPATH:$here/../tests/journeys" python3 "$here/visit_latency.py"
else
  echo "dlna_bench: the time until sound on a visit is measured only as root" >&2
fi
