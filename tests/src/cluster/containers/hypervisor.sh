#!/bin/sh
# A hypervisor whose containers are cluster nodes. It is the init process of its namespaces, so all in them ends with
# it.
#
#   hypervisor.sh PARTITION NAME ADDRESS NODE=ADDRESS...
#
# Reads libvirtd.conf, domain.xml and container.sh from the working directory. Writes its PID in the parent namespace to
# NAME.pid, waits for the network interface `uplink`, and creates NAME.up once its containers have started. Prints
# "unavailable REASON" if the machine denies something that it needs.
set -eu

cgroups=/sys/fs/cgroup
partition=$1 name=$2 address=$3
shift 3

unavailable() {
    echo "unavailable $*"
    exit 1
}

isolate() {
    mount -t proc proc /proc
    if [ -e /proc/sysrq-trigger ]; then mount --bind /dev/null /proc/sysrq-trigger; fi
    hostname "$name"
    for place in /run /var/log /var/lib/libvirt /etc/libvirt; do
        mkdir -p "$place"
        mount -t tmpfs cib-tests "$place"
    done
    # libvirt looks for the bridge ports in /sys, which shows the network namespace of the process that mounted it.
    mkdir /run/cgroup /run/lock
    mount --rbind "$cgroups" /run/cgroup
    mount -t sysfs sysfs /sys
    mount --rbind /run/cgroup "$cgroups"
    umount -R /run/cgroup
    # libvirt cannot handle cgroups v1 and v2 at the same time.
    if [ -e "$cgroups/unified" ]; then umount "$cgroups/unified"; fi
}

bridge() {
    ip link set lo up
    # Set a fixed MAC address. Otherwise the bridge uses that of a port, which changes when a container restarts and
    # leaves stale ARP entries on the nodes.
    ip link add br0 address "52:54:00:77:00:0${address##*.}" type bridge || unavailable "network bridges"
    ip address add "$address/24" dev br0
    until ip link set uplink master br0 2>/dev/null; do sleep 0.02; done
    ip link set uplink up
    ip link set br0 up
}

begin() {
    # Load only the LXC driver: the QEMU driver terminates libvirtd if its user does not exist.
    drivers=/run/drivers
    mkdir "$drivers"
    for driver in /usr/lib*/libvirt/connection-driver/libvirt_driver_lxc.so \
        /usr/lib*/*/libvirt/connection-driver/libvirt_driver_lxc.so; do
        if [ -e "$driver" ]; then ln -sf "$driver" "$drivers"; fi
    done
    sed "s|@ADDRESS@|$address|" libvirtd.conf >"$name.libvirtd.conf"
    LIBVIRT_DRIVER_DIR=$drivers libvirtd --listen --config "$name.libvirtd.conf" --pid-file /run/libvirtd.pid \
        </dev/null >"$name.libvirtd.log" 2>&1 &
    tries=200
    until virsh -q -c "lxc+tcp://$address/" version >/dev/null 2>&1; do
        tries=$((tries - 1))
        if [ "$tries" = 0 ] || ! kill -0 "$!"; then
            cat "$name.libvirtd.log" >&2
            exit 1
        fi
        sleep 0.05
    done
}

# define DOMAIN ADDRESS SCRIPT
define() {
    sed -e "s|@NODE@|$1|; s|@ADDRESS@|$2|; s|@PARTITION@|$partition|; s|@SCRIPT@|$PWD/$3|" domain.xml >"$1.xml"
    virsh -q -c lxc:/// define "$1.xml" >/dev/null
}

# Checks that an idle container starts. If it does, any later failure is a bug in the tests.
probe() {
    printf '#!/bin/sh\nexec sleep 60\n' >probe.sh
    define "probe-$name" 10.77.0.10 probe.sh
    virsh -q -c lxc:/// start "probe-$name" >/dev/null 2>"$name.probe.log" ||
        unavailable "LXC containers; libvirt says: $(tr '\n' ' ' <"$name.probe.log")"
    virsh -q -c lxc:/// destroy "probe-$name" >/dev/null
    virsh -q -c lxc:/// undefine "probe-$name" >/dev/null
}

# Read the outer PID before /proc is remounted.
read -r pid _ </proc/self/stat
echo "$pid" >"$name.pid.new"
mv "$name.pid.new" "$name.pid"
isolate
bridge
begin
probe
for node; do
    define "${node%=*}" "${node#*=}" container.sh
    virsh -q -c lxc:/// start "${node%=*}" >/dev/null
done
: >"$name.up"
# Keep running, and reap orphans.
while :; do
    wait
    sleep 1 &
done
