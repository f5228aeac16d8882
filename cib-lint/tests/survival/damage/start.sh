#!/usr/bin/env bash
# Tests ./corosync.conf, and starts corosync and its quorum device as node1. Exits with 1 if either refuses.
#
# Run this in new mount, network, UTS and PID namespaces: it exits with 77 if it cannot use them.
set -u
for folder in /run /dev/shm /var/lib/corosync /etc/corosync; do
    mount -t tmpfs none "$folder" || exit 77
done
hostname node1 && ip link set lo up && ip link add eth0 up type bridge || exit 77
for address in 192.0.2.1 192.0.2.200 203.0.113.1; do ip address add "$address/24" dev eth0; done
mkdir /run/corosync-qdevice
head -c 256 /dev/urandom >/etc/corosync/authkey
cp corosync.conf /etc/corosync/

# Waits until a command succeeds, as long as the latest daemon runs.
await() {
    until "$@" >/dev/null 2>&1; do
        kill -0 $! 2>/dev/null || exit 1
        sleep 0.05
    done
}

corosync -t || exit 1
corosync -f &
await corosync-cmapctl
# Pacemaker cannot start without this service.
corosync-cmapctl | grep ^quorum.provider || exit 1
if grep -q 'algorithm\|model' corosync.conf; then
    corosync-qdevice -f -d &
    # The daemon answers only after it has checked its settings.
    await bash -c 'corosync-qdevice-tool -s | grep State:'
    # Its worker for the heuristics can still end it.
    sleep 0.5
    await corosync-qdevice-tool -s
fi
