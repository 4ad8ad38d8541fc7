#!/usr/bin/env bash
# A directory with a million accounts; accounts_bench.py says what is measured. On a loopback of its
# own, in a network namespace, which needs root or user namespaces, and with 10 GB of disk.
#
#   accounts_bench.sh [ACCOUNTS] [ASKED]    default: 1,000,000, of which 200,000 are asked for
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
export HEARTH_BUILD="${HEARTH_BUILD:-$here/../build/optimised}"
exec "$here/../tests/system/own_loopback.sh" python3 "$here/accounts_bench.py" "$@"
