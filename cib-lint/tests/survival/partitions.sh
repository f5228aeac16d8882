#!/usr/bin/env bash
# Starts corosync with ./corosync.conf on several nodes, and prints which nodes have quorum in each state.
#
#   partitions.sh SIZE STATE...
#
# A state lists the partitions, such as `1,2/3,4`. A node that it omits reaches nothing, as if it were down. For `1/2`,
# the output could be `1=Yes 2=No`. Run this in new mount, network and PID namespaces: it exits with 77 if it cannot use them.
set -euo pipefail
size=$1
shift
mapfile -t nodes < <(seq "$size")

for folder in /run /dev/shm /var/lib/corosync /etc/corosync; do
    mount -t tmpfs none "$folder" || exit 77
done
ip link add switch type bridge || exit 77
ip address add 192.0.2.200/24 dev switch
ip link set switch address 02:00:00:00:02:00 up
ip link set lo up
head -c 256 /dev/urandom >/etc/corosync/authkey
cp corosync.conf /etc/corosync/

has_device=
if grep -q 'model: net' corosync.conf; then
    has_device=1
    mkdir /run/corosync-qnetd
    corosync-qnetd -f -s off >qnetd.log 2>&1 &
fi

on() { nsenter --net="/run/netns/node$1" "${@:2}"; }

start_node() {
    ip netns add "node$1"
    ip link add "port$1" type veth peer name eth0 netns "node$1"
    ip link set "port$1" master switch up
    on "$1" ip address add "192.0.2.$1/24" dev eth0
    on "$1" ip link set eth0 up
    on "$1" ip link set lo up
    # Each node needs its own lock files.
    on "$1" unshare --mount bash -c "
        mount -t tmpfs none /run && mkdir /run/corosync-qdevice
        corosync -f &
        until corosync-cmapctl >/dev/null; do sleep 0.2; done
        if [[ '$has_device' ]]; then corosync-qdevice -f || touch device-exited; fi
        wait" >"node$1.log" 2>&1 &
}

# Prints a field of corosync-quorumtool, whose exit status is not 0 without quorum.
field() { { on "$1" corosync-quorumtool -s 2>/dev/null || true; } | sed -n "s/^$2: *//p"; }

# Waits until each of the given nodes has exactly these nodes as members.
await_members() {
    local node
    for node in "$@"; do
        until [[ $(field "$node" Nodes) = "$#" ]]; do sleep 0.3; done
    done
}

# Sends the packets of a node for an address to a machine that does not exist.
cut_off() { on "$1" ip neighbour replace "192.0.2.$2" lladdr 02:00:00:00:00:ff dev eth0 nud permanent; }

# Separates the partitions of a state, and cuts the other nodes off from the quorum device too.
separate() {
    local node other partition own
    for node in "${nodes[@]}"; do
        own=
        for partition in ${1//\// }; do
            if [[ ,$partition, = *,$node,* ]]; then own=$partition; fi
        done
        if [[ ! $own ]]; then cut_off "$node" 200; fi
        for other in "${nodes[@]}"; do
            if [[ $other != "$node" && ,$own, != *,$other,* ]]; then cut_off "$node" "$other"; fi
        done
    done
}

await_whole_cluster() {
    local node
    await_members "${nodes[@]}"
    for node in "${nodes[@]}"; do
        while [[ $has_device && ! -e device-exited && $(field "$node" Flags) != *Qdevice* ]]; do sleep 0.3; done
    done
    sleep "$settle"
}

# The quorum device votes some time after a change of the members. It first has to notice that a lost node is silent.
settle=1
if [[ $has_device ]]; then settle=12; fi

for node in "${nodes[@]}"; do start_node "$node"; done
for state in "$@"; do
    await_whole_cluster
    separate "$state"
    for partition in ${state//\// }; do
        IFS=, read -ra members <<<"$partition"
        await_members "${members[@]}"
    done
    sleep "$settle"

    answers=()
    for node in ${state//[,\/]/ }; do answers+=("$node=$(field "$node" Quorate)"); done
    echo "${answers[*]}"
    for node in "${nodes[@]}"; do on "$node" ip neighbour flush dev eth0 nud permanent; done
done
