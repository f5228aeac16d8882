# shellcheck shell=sh
# Simulates a BMC with sushy-tools on 127.0.0.1:8443, runs a command, and prints its status and the power
# state. Run it in an empty folder, and in new network and PID namespaces.
set -eu
ip link set lo up
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=board -keyout key -out cert
cat >emulator.conf <<END
SUSHY_EMULATOR_STATE_DIR = "$PWD"
SUSHY_EMULATOR_FAKE_SYSTEMS = [{"uuid": "1", "name": "db1", "power_state": "On", "nics": []}]
SUSHY_EMULATOR_CHASSIS = [{"Id": "1", "Name": "Chassis", "UUID": "1"}]
END
sushy-emulator --fake --config "$PWD/emulator.conf" -i 127.0.0.1 -p 8443 --ssl-certificate cert --ssl-key key >&2 &
until ss -Hltn | grep -q :8443; do
    kill -0 $!
    sleep 0.05
done
"$@" >&2 && result=success || result=failure
case $(fence_redfish -a 127.0.0.1 -u 8443 -l fence -p secret --ssl-insecure -o status) in
*ON) echo "$result on" ;;
*OFF) echo "$result off" ;;
esac
