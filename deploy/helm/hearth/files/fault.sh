#!/bin/sh
# Injects the faults of deploy/drills/kubectl.toml into the server of this pod. A timer in the
# container ends each fault, so it ends even if the drill or the API server dies.
set -eu

die() {
  echo "fault.sh: $*" >&2
  exit 2
}

case "${1-}:$#" in
  lose:2 | pause:2)
    case "$2" in
      '' | 0* | *[!0-9]* | ?????*) die "SECONDS must be 1 to 3600" ;;
    esac
    [ "$2" -le 3600 ] || die "SECONDS must be 1 to 3600"
    ;;
  status:1 | survey:1 | restart:1 | end:1 | expire:2) ;;
  *) die "usage: fault.sh lose|pause SECONDS, or status|survey|restart|end" ;;
esac

data="/var/lib/hearth/$HEARTH_ROLE"
# It holds the name of the newest timer and the signal that ends the fault.
fault=/tmp/hearth-fault

server() {
  for folder in /proc/[0-9]*; do
    case "$(tr '\0' ' ' 2>/dev/null <"$folder/cmdline")" in
      "/usr/bin/hearth $HEARTH_ROLE "*) echo "${folder#/proc/}" ;;
    esac
  done
}

# The timer starts before the fault, so no fault is ever without one.
strike() {
  [ -n "$pid" ] || die "the $HEARTH_ROLE is not running"
  timer="$(date +%s%N)"
  echo "$timer $2 $pid" >"$fault"
  setsid sh -c "sleep $1; exec sh '$0' expire $timer" </dev/null >/dev/null 2>&1 9>&- &
  kill -STOP "$pid"
}

end() {
  [ -e "$fault" ] || return 0
  read -r timer signal struck <"$fault"
  [ "${1:-$timer}" = "$timer" ] || return 0
  rm "$fault"
  [ "$struck" != "$pid" ] || kill "-$signal" "$pid"
}

exec 9>"$fault.lock"
flock 9
pid="$(server)"

case "$1" in
  status)
    [ -n "$pid" ] || die "the $HEARTH_ROLE is not running"
    ! grep -qs " $pid\$" "$fault" || die "the $HEARTH_ROLE is under a fault"
    [ "$HEARTH_ROLE" != directory ] || exec hearth cluster check --data "$data" 9>&-
    ;;
  survey) exec hearth cluster status --json --data "$data" 9>&- ;;
  pause) strike "$2" CONT ;;
  # As in a power cut, peers hear nothing, and the memory is gone when the fault ends.
  lose) strike "$2" KILL ;;
  restart)
    rm -f "$fault"
    [ -z "$pid" ] || kill -KILL "$pid"
    ;;
  end) end ;;
  expire) end "$2" ;;
esac
