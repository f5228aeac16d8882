#!/bin/sh
# Runs in the place of `fence_legacy` and `fence_virsh`, and makes the monitors of the former end while the fencer
# reads the metadata of the latter. The files in /run/race control and record this.
agent=${0##*/}
real=/run/race/real/$agent
cd /run/race || exit 1
case $(cat "/proc/$PPID/comm") in pacemaker-fence*) ;; *) exec "$real" "$@" ;; esac

input=$(cat)
case $agent:$input in
fence_legacy:*action=monitor*)
    if [ -e armed ]; then
        touch "held/$$"
        while [ -e armed ]; do sleep 0.1; done
        exit 0
    fi
    ;;
fence_virsh:*action=metadata*)
    if [ -e armed ]; then
        rm armed
        for monitor in held/*; do
            until grep -q '^State:.Z' "/proc/${monitor#held/}/status"; do sleep 0.1; done
        done
        touch forced
    fi
    ;;
esac
printf '%s\n' "$input" | "$real" "$@"
