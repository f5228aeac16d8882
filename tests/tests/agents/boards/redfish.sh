# shellcheck shell=sh
# Simulates a BMC with sushy-tools on 127.0.0.1:8443, runs a command, and prints its status and the power
# state. Run it in an empty folder, and in new network and PID namespaces.
set -eu
ip link set lo up
cat >emulator.conf <<END
SUSHY_EMULATOR_STATE_DIR = "$PWD"
SUSHY_EMULATOR_FAKE_SYSTEMS = [{"uuid": "1", "name": "db1", "power_state": "On", "nics": []}]
SUSHY_EMULATOR_CHASSIS = [{"Id": "1", "Name": "Chassis", "UUID": "1"}]
END
start_redfish 127.0.0.1 --fake
"$@" >&2 && result=success || result=failure
case $(fence_redfish -a 127.0.0.1 -u 8443 -l fence -p secret --ssl-insecure -o status) in
*ON) echo "$result on" ;;
*OFF) echo "$result off" ;;
esac
