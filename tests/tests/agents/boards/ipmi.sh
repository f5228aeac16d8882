# shellcheck shell=sh
# Simulates a BMC with OpenIPMI on 127.0.0.1:623, runs a command, and prints its status and the power state.
# Run it in an empty folder, and in new network and PID namespaces.
set -eu
ip link set lo up
echo 1 >power
cat >chassis <<'END'
#!/bin/sh
case "$1 $2" in
"get power") echo "power:$(cat power)" ;;
"set power") echo "$3" >power ;;
esac
END
chmod +x chassis
start_ipmi 127.0.0.1 secret
"$@" >&2 && result=success || result=failure
[ "$(cat power)" = 1 ] && power=on || power=off
echo "$result $power"
