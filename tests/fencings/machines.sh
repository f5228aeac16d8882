# shellcheck shell=bash
# The machines that lab.sh fences. Each is a domain of libvirt's test driver, and has a simulated BMC.
#
#   external/libvirt  any hypervisor_uri
#   fence_virsh       any ip and username, with identity_file=/etc/cluster/ssh.key
#   fence_xvm         its defaults
#   fence_virt        ipaddr=10.77.0.1
#   fence_ipmilan     ip=10.77.0.11 for the first machine, and so on; username=fence password=first-secret

machines=(vm1 alpha vm-beta Gamma delta VM-Echo)
test_driver='test+unix:///default?socket=/run/lab/libvirt-sock'

# Prints a line for each domain that runs. Its id changes with each start.
running_domains() { virsh -q -c "$test_driver" list | awk '{ print $2, $1 }' | sort; }

start_machines() {
    ip netns add hypervisor
    ip link add eth0 type veth peer name br0 netns hypervisor
    ip address add 10.77.0.2/24 dev eth0
    ip link set eth0 up
    ip route add 224.0.0.0/4 dev eth0
    printf '%s\n' 'address add 10.77.0.1/24 dev br0' 'link set br0 up' 'link set lo up' | ip -netns hypervisor -batch -

    mkdir -p /etc/cluster drivers
    head -c 512 /dev/urandom | tee /etc/cluster/ssh.key >/etc/cluster/fence_xvm.key
    printf '%s\n' "unix_sock_dir = \"$PWD\"" 'auth_unix_rw = "none"' >libvirtd.conf
    LIBVIRT_DRIVER_DIR=$PWD/drivers libvirtd --config libvirtd.conf >libvirtd.log 2>&1 &
    wait_until running_domains

    # The test driver keeps its state only while a client is connected, as these are.
    start_fence_virtd multicast --udp
    start_fence_virtd tcp --tcp
    for at in "${!machines[@]}"; do add_machine "${machines[at]}" $((at + 11)); done
    running_domains >running
}

# start_fence_virtd LISTENER PROTOCOL_OPTION
start_fence_virtd() {
    for plugins in /usr/lib/*/fence-virt /usr/lib*/fence-virt; do
        if [[ -e $plugins/virt.so ]]; then break; fi
    done
    cat >"$1.conf" <<END
fence_virtd { listener = "$1"; backend = "libvirt"; module_path = "$plugins"; }
listeners {
  multicast { interface = "br0"; }
  tcp { address = "10.77.0.1"; }
}
backends { libvirt { uri = "$test_driver"; } }
END
    ip netns exec hypervisor fence_virtd -F -f "$PWD/$1.conf" -p "$PWD/$1.pid" >"$1.log" 2>&1 &
    wait_until sh -c "ss --net hypervisor -Hln $2 | grep :1229"
}

# add_machine NAME NUMBER
add_machine() (
    mkdir "board-$1"
    cd "board-$1" || exit
    echo "<domain type='test'><name>$1</name><uuid>00000000-0000-4000-8000-0000000000$2</uuid>
        <memory>1024</memory><os><type>hvm</type></os></domain>" >domain.xml
    virsh -q -c "$test_driver" "define domain.xml; start $1"

    script chassis 'case "$*" in' \
        '"get power") if [ -e off ]; then echo power:0; else echo power:1; fi ;;' \
        "'set power 0') echo $1 >off; echo $1 >>../stopped ;;" \
        '"set power 1") rm -f off ;;' 'esac'
    ip address add "10.77.0.$2/32" dev lo
    start_ipmi "10.77.0.$2" first-secret 2>log
    wait_until sh -c "ss -Hln --udp | grep 10.77.0.$2:623"
)

# Prints the machines that have been off since the last call.
restart_stopped_machines() {
    running_domains >now
    comm -23 running now | cut -d ' ' -f 1 >>stopped
    sort -u stopped
    rm -f stopped board-*/off

    for domain in $(join -v 1 running now | cut -d ' ' -f 1); do
        virsh -q -c "$test_driver" start "$domain" >/dev/null
        running_domains >now
    done
    mv now running
}
