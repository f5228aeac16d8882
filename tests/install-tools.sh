#!/usr/bin/env bash
# As root on Debian, installs the programs that the tests need, without starting a service. Otherwise, names those that
# are missing.
set -euo pipefail
exec </dev/null
PATH=$PATH:/usr/sbin:/sbin

packages=(pacemaker pacemaker-cli-utils corosync corosync-qdevice corosync-qnetd cluster-glue resource-agents
    libvirt-daemon libvirt-daemon-driver-lxc libvirt-clients crmsh pcs fence-agents fence-virt fence-virtd
    booth-pacemaker resource-agents-paf sbd drbd-utils
    openssh-client openssh-server netcat-openbsd libxml2-utils iproute2 procps util-linux graphviz jq chromium gcc libc6-dev valgrind
    git openssl ipmitool openipmi shellcheck sudo libvirt-l10n python3-libvirt ansible-core iputils-ping systemd)
policy=/usr/sbin/policy-rc.d
scratch=$(mktemp -d)
made_policy=

# shellcheck disable=SC2317 # the trap calls it
clean_up() {
    rm -rf "$scratch"
    if [[ $made_policy ]]; then rm -f "$policy"; fi
}
trap clean_up EXIT

say() { printf '%s: %s\n' "${0##*/}" "$*" >&2; }

# Prints the missing programs.
missing() {
    local program
    for program in pacemakerd crm_verify corosync stonith libvirtd virsh crm pcs fence_virsh fence_xvm fence_virtd xmllint \
        ip pgrep unshare ssh sshd nc dot chromium cc sbd drbdadm boothd valgrind jq git openssl ipmitool ipmi_sim shellcheck sudo \
        ansible-playbook ping pacemaker-remoted corosync-qdevice corosync-qnetd systemd-socket-activate; do
        command -v "$program" >/dev/null || printf '%s ' "$program"
    done
    [[ -e /usr/lib/libvirt/libvirt_lxc ]] || printf 'libvirt-daemon-driver-lxc '
    [[ -e /usr/lib/ocf/resource.d/heartbeat/Dummy ]] || printf 'resource-agents '
    [[ -e /usr/lib/ocf/resource.d/heartbeat/pgsqlms ]] || printf 'resource-agents-paf '
    [[ -e /usr/share/locale/de/LC_MESSAGES/libvirt.mo ]] || printf 'libvirt-l10n '
    [[ -e /usr/lib/python3/dist-packages/libvirt.py ]] || printf 'python3-libvirt '
}

# Package scripts call this file before starting a service, and 101 forbids that. No cluster service may start here.
forbid_services() {
    if [[ ! -e $policy ]]; then
        made_policy=1
        printf '#!/bin/sh\nexit 101\n' >"$policy"
        chmod 755 "$policy"
    fi
    local answer=0
    "$policy" corosync start >/dev/null 2>&1 || answer=$?
    if [[ $answer != 101 ]]; then
        say "installs nothing: $policy would let corosync start. Install yourself: ${packages[*]}"
        return 1
    fi
}

# The package pacemaker-remote conflicts with pacemaker, so only its daemon is installed.
install_remote_daemon() {
    (cd "$scratch" && apt-get -q download pacemaker-remote) &&
        dpkg-deb --extract "$scratch"/pacemaker-remote_*.deb "$scratch/remote" &&
        install "$scratch/remote/usr/sbin/pacemaker-remoted" /usr/local/sbin
}

install_packages() {
    local log=$scratch/apt.log daemon services=()
    # Disable only newly installed services, because the user may want those that were already there.
    for daemon in corosync corosync-qdevice corosync-qnetd pacemakerd=pacemaker pcsd fence_virtd sshd=ssh sbd boothd=booth \
        drbdadm=drbd ipmi_sim=openipmi; do
        command -v "${daemon%=*}" >/dev/null || services+=("${daemon#*=}")
    done
    forbid_services
    say "installs ${packages[*]}"
    export DEBIAN_FRONTEND=noninteractive
    if ! { apt-get -q -o DPkg::Lock::Timeout=300 update &&
        apt-get -q -o DPkg::Lock::Timeout=300 install -y --no-install-recommends "${packages[@]}" &&
        install_remote_daemon; } >"$log" 2>&1; then
        cat "$log" >&2
        say "could not install the packages: see above"
        return 1
    fi
    # Also keep them from starting at the next boot.
    if ((${#services[@]})) && command -v systemctl >/dev/null; then
        systemctl --quiet disable "${services[@]}" >>"$log" 2>&1 || say "may start at the next boot: ${services[*]}"
    fi
}

if [[ $EUID = 0 && $(missing) ]] && command -v apt-get >/dev/null; then install_packages; fi
if [[ $(missing) ]]; then
    say "NOT ALL WILL BE CHECKED. Missing: $(missing)"
    say "As root on Debian, this script installs them. By hand: apt-get install --no-install-recommends ${packages[*]}"
fi
