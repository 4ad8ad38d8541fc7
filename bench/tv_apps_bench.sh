#!/usr/bin/env bash
# The Jellyfin API beside Hearth's own, and the cheaper settings of a slow conversion.
#
#   tv_apps_bench.sh [api|convert]    default: both
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
build="${HEARTH_BUILD:-$here/../build/optimised}"
export HEARTH_PROGRAM="$build/hearth" HEARTH_MEDIA="${HEARTH_MEDIA:-$build/demo-media}"
export PYTHONPATH="$here/../tests/system" HEARTH_PATIENCE="${HEARTH_PATIENCE:-900}"
if [[ ! ${1:-} =~ ^(api|convert)?$ ]]; then
  echo "usage: tv_apps_bench.sh [api|convert]" >&2
  exit 2
fi
"$here/../tests/system/own_loopback.sh" python3 -B "$here/tv_apps_bench.py" "$@"
