#!/bin/sh
# Stands in for systemctl in a container without systemd. Starts or stops the cluster software, in the order given.
set -eu
exec </dev/null >/dev/null 2>&1

action=$1
shift
for unit; do
    case $action:$unit in
    *:--now) ;;
    start:corosync | enable:corosync) corosync ;;
    start:pacemaker | enable:pacemaker)
        setsid --fork pacemakerd
        until pgrep --exact pacemakerd; do sleep 0.2; done
        ;;
    stop:* | disable:*)
        process=$unit
        if [ "$unit" = pacemaker ]; then process=pacemakerd; fi
        pkill --exact "$process"
        while pgrep --exact "$process"; do sleep 0.2; done
        ;;
    *) exit 1 ;;
    esac
done
