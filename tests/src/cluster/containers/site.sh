#!/bin/sh
# Runs hypervisors, their containers as cluster nodes, and the network between them, until stdin is closed.
#
#   site.sh outside OPTION...       creates the cgroups, runs the rest through unshare with these OPTIONs, and
#                                   cleans up
#   site.sh inside PARTITION        runs as the init process of those namespaces, which take all its state with them
#
# Reads the file `site` in the working directory, with one line per hypervisor: "NAME ADDRESS NODE=ADDRESS...". Prints
# "started PID", with its PID outside its namespaces, or "unavailable REASON".
#
# To switch a hypervisor as its BMC would, immediately and with all its nodes, write "off" or "reboot" to NAME.power and
# then read NAME.done.
set -eu

cgroups=/sys/fs/cgroup

unavailable() {
    echo "unavailable $*"
    exit 1
}

# Prints the folders of all cgroup hierarchies: one per controller in v1, or the single one in v2.
hierarchies() {
    if [ -e "$cgroups/cgroup.controllers" ]; then
        echo "$cgroups"
    else
        for hierarchy in "$cgroups"/*/; do if [ -e "$hierarchy/cgroup.procs" ]; then echo "${hierarchy%/}"; fi; done
    fi
}

# Each site gets its own partition. Otherwise libvirt would put domains with the same name and PID into one cgroup, and
# it kills whole cgroups.
outside() {
    partition=cib-tests-$$.partition
    trap leave EXIT
    for hierarchy in $(hierarchies); do
        mkdir "$hierarchy/$partition" 2>/dev/null || unavailable "a writable $hierarchy"
        # These are empty in a new v1 cgroup, which then accepts no process.
        for kind in cpus mems; do
            own=$hierarchy/$partition/cpuset.$kind
            if [ -e "$own" ] && [ -z "$(cat "$own")" ]; then cat "$hierarchy/cpuset.$kind" >"$own"; fi
        done
    done
    unshare "$@" sh "$0" inside "$partition"
}

leave() {
    for hierarchy in $(hierarchies); do
        if [ -e "$hierarchy/$partition" ]; then find "$hierarchy/$partition" -depth -type d -exec rmdir {} +; fi
    done
}

isolate() {
    mount -t proc proc /proc
    # Pacemaker uses this file to reboot the machine when it panics.
    if [ -e /proc/sysrq-trigger ]; then mount --bind /dev/null /proc/sysrq-trigger; fi
    hostname site
    ip link set lo up
    ip link add switch type bridge || unavailable "network bridges"
    ip link set switch up
}

# switch_on NAME ADDRESS NODE=ADDRESS...
#
# The hypervisor shares our stdout, where it reports "unavailable".
switch_on() {
    rm -f "$1.pid" "$1.up"
    unshare --mount --propagation=private --net --uts --ipc --pid --fork --kill-child \
        sh hypervisor.sh "$partition" "$@" </dev/null 2>>"$1.log" &
    supervisor=$!
    wait_for "$1.pid"
    ip link add "$1" type veth peer name uplink netns "$(cat "$1.pid")"
    ip link set "$1" master switch up
    wait_for "$1.up"
}

wait_for() {
    tries=600
    until [ -e "$1" ]; do
        tries=$((tries - 1))
        if [ "$tries" = 0 ] || ! kill -0 "$supervisor" 2>/dev/null; then
            cat ./*.log >&2
            exit 1
        fi
        sleep 0.05
    done
}

# Killing the init process ends everything in its namespaces.
switch_off() {
    rm -f "$1.up"
    kill -KILL "$(cat "$1.pid")" 2>/dev/null || return 0
    ip link delete "$1" 2>/dev/null || return 0
}

# Simulates the BMC of a hypervisor, which keeps running while the hypervisor is off. Booting takes a few seconds.
board() {
    while read -r order; do
        switch_off "$1"
        echo "$order" >"$1.done"
        if [ "$order" = reboot ]; then
            sleep 3
            switch_on "$@"
        fi
    done <>"$1.power"
}

# Read the outer PID before /proc is remounted.
read -r pid _ </proc/self/stat
case $1 in
outside)
    shift
    outside "$@"
    ;;
inside)
    partition=$2
    isolate
    # Word splitting is intended: each line is an argument list.
    # shellcheck disable=SC2086
    while read -r line; do
        set -- $line
        mkfifo "$1.power" "$1.done"
        switch_on "$@"
        board "$@" >/dev/null 2>>"$1.log" </dev/null &
    done <site
    echo "started $pid"
    cat >/dev/null
    ;;
esac
