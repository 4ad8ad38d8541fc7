#!/bin/sh
# Exports the accounts whenever the clock is OFFSET seconds past a multiple of INTERVAL. Only the
# first directory of a region does so. A failed export is logged, and the next one makes up for it.
#
#   export.sh LOCATION INTERVAL OFFSET
set -eu
trap 'exit 0' TERM

while true; do
  # A shell handles a signal during `wait`, but not during a command.
  sleep $(($2 - ($(date +%s) - $3) % $2)) &
  wait $!
  [ "${POD_NAME##*-}" = 0 ] || continue
  timeout 600 nice hearth cluster export --data /var/lib/hearth/directory --to "$1" \
    --key /etc/hearth-cluster/exports.key.pub &
  wait $! || echo "export.failed: exit code $?" >&2
done
