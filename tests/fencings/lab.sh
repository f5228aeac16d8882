#!/usr/bin/env bash
# Fences with the real fencer and the real agents, and records which machines went off. Needs root.
#
#   [tests/releases/with.sh ROOT] tests/fencings/lab.sh [--probe NAME=CIB_LINT]... CASE...
#
# A case is a folder with a cib.xml. The fencer runs on `node1`, and fences the node with the id 2. The script adds:
#
#   truth       the exit status of stonith_admin, and then the machines that went off. If it exists, nothing is fenced
#   fencer.log  what the fencer and the agents logged
#   NAME.json   the output of `CIB_LINT fencing --live --probe`, unless it exists
#
# machines.sh describes what the devices can connect to. Everything runs in its own namespaces, and ends with the script.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin LC_ALL=C
if [[ $$ != 1 ]]; then
    exec unshare --mount --net --uts --ipc --pid --fork --kill-child --mount-proc bash "$0" "$@" </dev/null
fi
here=$(realpath -- "$(dirname -- "$0")")
# shellcheck source=tests/src/boards.sh
source "$here/../src/boards.sh"
# shellcheck source=tests/fencings/machines.sh
source "$here/machines.sh"

wait_until() {
    local end=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        if ((SECONDS > end)); then
            echo "${0##*/}: timed out: $*" >&2
            tail -n 20 /run/lab/*.log >&2
            exit 1
        fi
        sleep 0.2
    done
}

# overlay LOWER TARGET: shows LOWER at TARGET, and keeps all changes in memory.
overlay() {
    local layer
    layer=$(mktemp -d -p /run)
    mkdir "$layer"/{upper,work}
    mount -t overlay -o "lowerdir=$1,upperdir=$layer/upper,workdir=$layer/work" cib-tests "$2"
}

isolate() {
    for folder in /run /dev/shm /var/{cache,log,lib/pacemaker}; do mount -t tmpfs -o mode=755 cib-tests "$folder"; done
    chmod 1777 /dev/shm
    # Pacemaker uses this file to reboot the machine when it panics.
    if [[ -e /proc/sysrq-trigger ]]; then mount --bind /dev/null /proc/sysrq-trigger; fi
    overlay /etc /etc
    hostname node1
    ip link set lo up
    mkdir /run/lab
    cd /run/lab
}

# script PATH LINE...
script() {
    rm -f "$1"
    printf '%s\n' '#!/bin/sh' "${@:2}" >"$1"
    chmod +x "$1"
}

enter_release() {
    local loader
    loader=$(realpath /usr/lib/"$(uname -m)"-linux-gnu/ld-linux*.so.?)
    mkdir -p /run/host/usr
    mount --bind /usr /run/host/usr
    overlay "$(realpath "${CIB_RELEASE:-}/usr")" /usr
    # fence_legacy finds Pacemaker's library through this cache.
    [[ -z ${CIB_RELEASE:-} ]] || ldconfig -X

    # This runs a program of the host, whatever the C library of the release is.
    of_host=("/run/host$loader" --library-path "/run/host${loader%/*}")
    for program in /usr/bin/ipmitool /usr/sbin/fence_{virt,xvm}; do
        [[ -e $program ]] || script "$program" "exec ${of_host[*]} /run/host$program \"\$@\""
    done

    # Every URI leads to the test driver, and every login to a shell.
    script /usr/bin/virsh '[ "$1" != -q ] || { quiet=-q; shift; }' '[ "$1" != -c ] || shift 2' \
        "exec ${of_host[*]} /run/host/usr/bin/virsh \$quiet -c '$test_driver' \"\$@\""
    script /usr/bin/ssh "PS1='[EXPECT]# ' exec sh -i"
    # The real one asks the controller.
    script /usr/sbin/crm_node 'echo node1'
    hash -r

    # Python compiles its modules in the first run, for which the fencer would not wait on a busy machine.
    fence_virsh -o metadata >/dev/null
    fence_legacy -V >/dev/null
}

# The fencer needs no controller or scheduler, which would only add the starts and monitors of the devices.
start_fencer() {
    local daemons=/usr/lib/pacemaker
    [[ -e $daemons/pacemaker-fenced ]] || daemons=/usr/libexec/pacemaker
    install -d -o hacluster -g haclient /run/{crm,cib-tests} /var/lib/pacemaker/{cib,cores}

    sed s/node-a/node1/ "$here/../src/cluster/corosync.conf" >corosync.conf
    corosync -f -c "$PWD/corosync.conf" >corosync.log 2>&1 &
    wait_until corosync-cfgtool -s

    local environment=(env -i "PATH=$PATH" PCMK_cluster_type=corosync PCMK_logfacility=none)
    "${environment[@]}" PCMK_logfile=none "$daemons/pacemaker-based" >based.log 2>&1 &
    wait_until cibadmin --query
    "${environment[@]}" PCMK_logfile="$PWD/fencer.log" "$daemons/pacemaker-fenced" >>fencer.log 2>&1 &
    wait_until stonith_admin --list-registered
}

query() { xmllint --xpath "string($1)" "$case/cib.xml"; }

has_devices() { stonith_admin --list-registered 2>&1 | grep -Eq "^($1) (fence )?devices? found"; }

load() {
    # Otherwise, a device could keep the list of targets that it had in the last case.
    cibadmin --replace --scope configuration \
        --xml-text '<configuration><crm_config/><nodes/><resources/><constraints/></configuration>'
    wait_until has_devices '0|No'

    cibadmin --replace --scope configuration --xml-text "$(xmllint --xpath //configuration "$case/cib.xml")"
    local banned='//rsc_location[@node="node1"][@score="-INFINITY"]/@rsc'
    wait_until has_devices "$(query "count(//primitive[@class='stonith'][not(@id=$banned)])")"
}

fence() {
    local action=--reboot status=0
    if [[ $(query '//nvpair[@name="stonith-action"]/@value') = off ]]; then action=--fence; fi

    : >fencer.log
    stonith_admin "$action" "$(query '//node[@id="2"]/@uname')" --timeout 120 >>fencer.log 2>&1 || status=$?
    cp fencer.log "$case"
    { echo "$status" && restart_stopped_machines; } >truth
    cp truth "$case"
}

# probe CIB_LINT: it gets the CIB from the file, in which the target is online.
probe() {
    mkdir -p bin
    script bin/cibadmin "cat ${case@Q}/cib.xml"
    PATH=$PWD/bin:$PATH "${of_host[@]}" "$1" fencing --live --probe --format json || :
}

declare -A probes=()
while [[ ${1:-} = --probe ]]; do
    probes[${2%%=*}]=$(realpath -e -- "${2#*=}")
    shift 2
done
: "${1:?usage: lab.sh [--probe NAME=CIB_LINT]... CASE...}"
mapfile -t cases < <(realpath -- "$@")

isolate
start_machines >machines.log
enter_release
start_fencer
for case in "${cases[@]}"; do
    load
    for name in "${!probes[@]}"; do
        [[ -s $case/$name.json ]] || probe "${probes[$name]}" >"$case/$name.json"
    done
    [[ -e $case/truth ]] || fence
done
