#!/usr/bin/env bash
# Relay: CPU seconds per GB of our splice engine and of haproxy, at 1, 16 and 256 streams, and at
# 256 streams of 8 Mbit/s each (`paced`). Then `fair`: the Mbit/s and the longest gap of one stream
# beside another account's 50 downloads on an uplink of 100 Mbit/s, with a bandwidth of 90 Mbit/s
# configured, and with none.
#
#   relay_bench.sh [ROUNDS] [SECONDS]    default: 5 rounds of 1.5 s, sides in turn; `fair` runs once
#
# Prints one row a line: metric, ours, peer, ratio, rounds. Needs root (a network namespace of its
# own keeps the load off the machine's network) and haproxy. Both relays run on one processor, the
# last; both use the kernel's default congestion control.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
bench="${HEARTH_BUILD:-$here/../build/optimised}/bench/relay_bench"
rounds="${1:-5}"
seconds="${2:-1.5}"
space="hearth-bench-$$"
processor="$(($(nproc) - 1))"
inside=(ip netns exec "$space")
pids=()

cleanup() {
  ((${#pids[@]} == 0)) || kill "${pids[@]}" 2>/dev/null || true
  wait
  ip netns delete "$space"
}

ip netns add "$space"
trap cleanup EXIT
ip -n "$space" link set lo up
"${inside[@]}" sysctl -qw net.ipv4.ip_local_port_range="10000 65000"
for control in cubic reno; do  # What a namespace may choose depends on the machine.
  "${inside[@]}" sysctl -qw net.ipv4.tcp_congestion_control="$control" 2>/dev/null && break
done

"${inside[@]}" taskset -c "$processor" "$bench" relay 7104 & pids+=($!)
"${inside[@]}" taskset -c "$processor" haproxy -db -f "$here/relay_haproxy.cfg" & pids+=($!)
"${inside[@]}" taskset -c "$processor" "$bench" relay 7105 $((90000000 / 8)) & pids+=($!)
sleep 1  # Until all listen.

ours() { "${inside[@]}" "$bench" load hearth 7104 "$1" "$seconds" "${pids[0]}"; }
peer() { "${inside[@]}" "$bench" load tcp 7103 "$1" "$seconds" "${pids[1]}" 7001; }
median() { sort -g | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }

row() {  # metric, ours, peer, rounds
  awk -v name="$1" -v a="$2" -v b="$3" -v n="$4" \
    'BEGIN { printf "%s  %.3f  %.3f  %.2f  %d\n", name, a, b, a / b, n }'
}

for streams in 1 16 256 256x1000000; do
  mine=() theirs=()
  for ((round = 0; round < rounds; ++round)); do
    mine+=("$(ours "$streams" | cut -d' ' -f1)")
    theirs+=("$(peer "$streams" | cut -d' ' -f1)")
  done
  row "relay.cpu_per_gb.${streams/x*/.paced}" "$(printf '%s\n' "${mine[@]}" | median)" \
    "$(printf '%s\n' "${theirs[@]}" | median)" "$rounds"
done

# The uplink carries what a relay sends towards the clients, and queues 40 ms of it.
ip -n "$space" link set lo mtu 1500
tc -n "$space" qdisc add dev lo root handle 1: htb
tc -n "$space" class add dev lo parent 1: classid 1:1 htb rate 100mbit quantum 1514 burst 64k
tc -n "$space" qdisc add dev lo parent 1:1 bfifo limit 500000
for port in "sport 7104" "sport 7105" "dport 7001"; do
  tc -n "$space" filter add dev lo parent 1: protocol ip u32 \
    match ip "${port% *}" "${port#* }" 0xffff flowid 1:1
done
fair() { "${inside[@]}" "$bench" fair "$@"; }
read -r rate gap <<<"$(fair hearth 7105 50 3 "${pids[2]}")"
read -r plain_rate _ <<<"$(fair hearth 7104 50 3 "${pids[0]}")"
read -r peer_rate peer_gap <<<"$(fair tcp 7103 50 3 "${pids[1]}" 7001)"
row relay.fair.mbit "$rate" "$peer_rate" 1
row relay.fair.gap_ms "$gap" "$peer_gap" 1
row relay.fair.unconfigured.mbit "$plain_rate" "$peer_rate" 1
