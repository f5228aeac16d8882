#!/bin/sh
# The init process of a container that is a cluster node. Starts corosync and pacemakerd, and reaps orphans.
#
#   container.sh NODE
#
# Reads corosync.conf, cib.xml and fence_ipmilan from its own folder, and logs there. A fenced node restarts with no
# state. If that folder has a link `usr` to another release, the node runs that release. A node that is not in
# corosync.conf is a remote node, and starts only pacemaker-remoted.
set -eu

dir=${0%/*} node=$1 state=/run/cib-tests
exec </dev/null >>"$dir/$node.log" 2>&1
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH
# libvirt sends SIGTERM first. An init process ignores every signal that it does not trap.
trap 'exit 0' TERM

reap_forever() {
    while :; do
        wait
        # A foreground sleep would delay the signal handler.
        sleep 1 &
    done
}

if [ -e "$dir/usr" ]; then
    mount --no-mtab --bind "$dir/usr" /usr
    # fence_legacy looks up the version of Pacemaker's library in this cache.
    mount --no-mtab --bind "$dir/usr/../etc/ld.so.cache" /etc/ld.so.cache
fi
hostname "$node"
mkdir -p /dev/shm
for place in /var/lib/pacemaker /var/lib/corosync /var/log /run /dev/shm; do mount -t tmpfs cib-tests "$place"; done
ip link set lo up
mkdir /run/lock
install -d -o hacluster -g haclient -m 750 "$state" /run/crm /var/log/pacemaker /var/lib/pacemaker \
    /var/lib/pacemaker/blackbox /var/lib/pacemaker/cib /var/lib/pacemaker/cores /var/lib/pacemaker/pengine
install -o hacluster -g haclient -m 600 "$dir/cib.xml" /var/lib/pacemaker/cib/cib.xml
cp "$dir/corosync.conf" "$state"
# Replace fence_ipmilan with a mock that switches the hypervisors, but keeps the real agent's metadata.
if [ -e /usr/sbin/fence_ipmilan ]; then
    mkdir "$state/site"
    mount --bind "$dir" "$state/site"
    : >"$state/fence_ipmilan"
    mount --bind /usr/sbin/fence_ipmilan "$state/fence_ipmilan"
    install -m 755 "$dir/fence_ipmilan" "$state/board"
    mount --bind "$state/board" /usr/sbin/fence_ipmilan
fi
# Like a real machine, take longer to boot than the fence agent takes to report success.
sleep 1
export PCMK_logfacility=none PCMK_logfile=$state/pacemaker.log PCMK_stderr=1 PCMK_authkey_location=$state/authkey
echo cib-tests >"$PCMK_authkey_location"
if ! grep -q " name: $node\$" "$state/corosync.conf"; then
    pacemaker-remoted &
    reap_forever
fi
while :; do
    corosync -f -c "$state/corosync.conf" &
    tries=200
    until corosync-cfgtool -s >/dev/null 2>&1; do
        tries=$((tries - 1))
        if [ "$tries" = 0 ]; then exit 1; fi
        sleep 0.05
    done
    pacemakerd &
    code=0
    wait "$!" || code=$?
    # On a slow machine the agent can still be slower. A node that learns of its own fencing exits with code 100 and
    # stops corosync. Restart it, as an administrator would.
    if [ "$code" != 100 ]; then break; fi
    wait
done
reap_forever
