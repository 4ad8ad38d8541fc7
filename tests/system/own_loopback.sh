#!/usr/bin/env bash
# Runs a command on a loopback of its own, so that clusters of several tests find no port of theirs
# taken by another. Where no network namespace can be made, on this machine's: ports are chosen at
# random, and clash seldom.
set -euo pipefail
PATH+=:/usr/sbin  # An ordinary user may lack it, and it has nft.
# A home that plays would keep this machine awake through these.
export DBUS_SYSTEM_BUS_ADDRESS=disabled: DBUS_SESSION_BUS_ADDRESS=disabled:

unshare=(unshare --net)
[[ $EUID -eq 0 ]] || unshare+=(--user --map-current-user --keep-caps)
if "${unshare[@]}" true 2>/dev/null; then
  # An ordinary user keeps control of the network, but file permissions must still apply.
  [[ $EUID -eq 0 ]] || set -- setpriv --inh-caps=-all,+net_admin,+net_bind_service,+sys_admin "$@"
  exec "${unshare[@]}" bash -c 'ip link set lo up && exec "$@"' own_loopback "$@"
fi
exec "$@"
