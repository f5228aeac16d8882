#!/bin/sh
# Wraps the resource agent of the same name in /run/agents, and logs each action that affects a service to /run/actions.
#
# An action waits while /run/hold-ACTION exists, and fails if /run/fail-ACTION exists.
case $1 in
monitor | meta-data | validate-all) ;;
*) echo "$1 $OCF_RESOURCE_INSTANCE on $(uname -n)" >>/run/actions ;;
esac
while [ -e "/run/hold-$1" ]; do sleep 0.2; done
if [ -e "/run/fail-$1" ]; then exit 1; fi
exec "/run/agents/${0##*/}" "$@"
