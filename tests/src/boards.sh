# shellcheck shell=sh
# Starts simulated BMCs. They keep their files in the working directory, and their PIDs in ipmi.pid and redfish.pid.

# start_ipmi ADDRESS PASSWORD
#
# Runs OpenIPMI's simulator with the user `fence`. It calls ./chassis with "get power" or "set power 0".
start_ipmi() {
    cat >lan.conf <<END
name "board"
set_working_mc 0x20
startlan 1
  addr $1 623
  priv_limit admin
  allowed_auths_callback md5
  allowed_auths_user md5
  allowed_auths_operator md5
  allowed_auths_admin md5
  guid 0123456789abcdef0123456789abcdef
endlan
chassis_control "./chassis"
user 2 true "fence" "$2" admin 10 md5
END
    cat >commands <<'END'
mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
mc_enable 0x20
END
    ipmi_sim -n -c lan.conf -f commands -s . >&2 &
    echo $! >ipmi.pid
    wait_for_port --udp 623
}

# start_redfish ADDRESS OPTION...
#
# Runs sushy-tools with ./emulator.conf on port 8443, with a new self-signed certificate.
start_redfish() {
    address=$1
    shift
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=board \
        -keyout board.key -out board.crt
    sushy-emulator --config "$PWD/emulator.conf" -i "$address" -p 8443 \
        --ssl-certificate board.crt --ssl-key board.key "$@" >&2 &
    echo $! >redfish.pid
    wait_for_port --tcp 8443
}

# Waits until the last background process listens on a port: PROTOCOL_OPTION PORT.
wait_for_port() {
    until ss -Hln "$1" | grep -q ":$2 "; do
        kill -0 $!
        sleep 0.05
    done
}
