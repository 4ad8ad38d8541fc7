#!/bin/sh
# The init container of a directory. It makes the keys, prints the pod's block to be signed, and
# waits until a root key has signed it into the node list. All other output is a TOML comment.
#
#   enrol.sh HOST:PORT
set -eu
data=/var/lib/hearth/directory
cluster=/etc/hearth-cluster
trap 'exit 1' TERM

[ -e "$data/identity" ] || hearth node init directory --data "$data" >/dev/null
# Kubernetes may have opened the volume's files to the pod's group, which Hearth refuses.
chmod 0600 "$data/identity"
block="$(hearth node show --data "$data" --control-address "$1")"
id="$(echo "$block" | sed -n 's/^id *= *"\([0-9a-f]*\)".*/\1/p')"
echo "$block"

# The newest list of the ConfigMap, this volume and the directories that they name.
is_listed() {
  hearth cluster nodes "$data" --json 2>/dev/null | grep -q "\"$id\""
}

told=
while [ -e "$cluster/hold" ] || ! is_listed; do
  [ -n "$told" ] || echo "# Waiting for a node list with this directory and without 'hold'."
  told=yes
  sleep 2
done
