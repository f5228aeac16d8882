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
cat >lan.conf <<'END'
name "board"
set_working_mc 0x20
startlan 1
  addr 127.0.0.1 623
  priv_limit admin
  allowed_auths_callback md5
  allowed_auths_user md5
  allowed_auths_operator md5
  allowed_auths_admin md5
  guid 0123456789abcdef0123456789abcdef
endlan
chassis_control "./chassis"
user 2 true "fence" "secret" admin 10 md5
END
cat >commands <<'END'
mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
mc_enable 0x20
END
ipmi_sim -n -c lan.conf -f commands -s . >&2 &
until ss -Hlun | grep -q :623; do
    kill -0 $!
    sleep 0.05
done
"$@" >&2 && result=success || result=failure
[ "$(cat power)" = 1 ] && power=on || power=off
echo "$result $power"
