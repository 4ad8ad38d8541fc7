#!/usr/bin/env bash
# Whether the time that a wrong password takes tells if an account has the name. Real processes on a
# loopback of their own, in a network namespace, which needs root or user namespaces.
#
#   login_bench.sh [ROUNDS]    default: 4, each on a new cluster: passwords are limited
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="$build/demo-media" PYTHONDONTWRITEBYTECODE=1
export PYTHONPATH="$here/../tests/system"
"$here/../deploy/demo_library.sh" "$HEARTH_MEDIA"
exec "$here/../tests/system/own_loopback.sh" python3 "$here/login_bench.py" "$@"
