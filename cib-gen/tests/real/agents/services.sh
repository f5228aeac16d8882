# shellcheck shell=sh
# Functions that start and stop the services of the first hypervisor. They run in a folder that it shares with the nodes.
set -eu
hypervisor=10.77.0.1

# stop NAME [SIGNAL]: ends the process in NAME.pid.
stop() {
    read -r pid <"$1.pid" || :
    kill -s "${2:-TERM}" "$pid"
    while kill -0 "$pid" 2>/dev/null; do sleep 0.05; done
    rm -f "$1.pid"
}

# Adds the user `fence` to a copy of /etc/passwd, and gives root a home in this folder.
write_users() {
    cat >passwd <<END
root:x:0:0::$PWD/home:/bin/bash
fence:x:4242:4242::$PWD/home:/bin/bash
$(grep -v -e ^root: -e ^fence: /etc/passwd)
END
    set_password first-secret
}

# Sets the password of `fence`. Root has none.
set_password() { printf '%s:%s:::::::\n' root '*' fence "$(openssl passwd -6 "$1")" >shadow; }

# Switches to these users, so that the SSH files of the real machine are neither read nor written.
use_users() {
    mount --bind passwd /etc/passwd
    mount --bind shadow /etc/shadow
}

# set_up_sshd ADDRESS: lets root log in with ./key, and `fence` also with the password `first-secret`.
#
# A bare virsh here asks for virtual machines, of which there are none, as on a host with both drivers.
set_up_sshd() {
    chmod 755 .
    mkdir -p home/.ssh /run/sshd
    write_users
    use_users
    default_uri qemu:///system
    ssh-keygen -q -t ed25519 -N '' -f host
    ssh-keygen -q -t ed25519 -N '' -f key
    cp key.pub home/.ssh/authorized_keys
    cat >sshd_config <<END
HostKey $PWD/host
StrictModes no
UsePAM no
PidFile none
ListenAddress $1
PermitRootLogin prohibit-password
END
    start_sshd
}

start_sshd() {
    # It insists on its full name.
    /usr/sbin/sshd -D -e -f "$PWD/sshd_config" >&2 &
    echo $! >sshd.pid
    wait_for_port --tcp 22
}

default_uri() { echo "uri_default = \"$1\"" >/etc/libvirt/libvirt.conf; }

# allow_sudo COMMANDS: the only commands that `fence` may run as root.
allow_sudo() {
    mountpoint -q /etc/sudoers.d || mount -t tmpfs -o mode=755 cib-tests /etc/sudoers.d
    printf '%s\n' 'Defaults !fqdn' "fence ALL=(root) NOPASSWD: $1" >/etc/sudoers.d/fence
}

# Makes virsh answer in German in each login. sshd accepts no variables from the client.
translate() { echo 'export LANG=C.UTF-8 LANGUAGE=de' >home/.bashrc; }

# Removes virsh from this machine, until `umount -l /usr/bin`.
remove_virsh() {
    layer=$(mktemp -d -p /run)
    mkdir "$layer/upper" "$layer/work"
    mount -t overlay -o "lowerdir=/usr/bin,upperdir=$layer/upper,workdir=$layer/work" cib-tests /usr/bin
    rm /usr/bin/virsh
}

# firewall add|delete PROTOCOL sport|dport PORT: drops outgoing packets.
firewall() { ip rule "$1" ipproto "$2" "$3" "$4" blackhole; }

stop_libvirtd() { stop /run/libvirtd; }

# Starts libvirtd again as the harness did. The containers keep running without it.
start_libvirtd() {
    LIBVIRT_DRIVER_DIR=/run/drivers libvirtd --listen --config /proc/1/cwd/h1.libvirtd.conf \
        --pid-file /run/libvirtd.pid >&2 &
    until virsh -c lxc:/// version >/dev/null; do
        kill -0 $!
        sleep 0.05
    done
}

# Starts the container `other`, which is not a node.
start_other() {
    cat >other.xml <<END
<domain type='lxc'>
  <name>other</name>
  <uuid>00000000-0000-4000-8000-000000000001</uuid>
  <memory unit='MiB'>64</memory>
  <resource>$(virsh -c lxc:/// dumpxml node1 | grep '<partition>')</resource>
  <os><type>exe</type><init>/bin/sleep</init><initarg>infinity</initarg></os>
  <devices><console type='pty'/></devices>
</domain>
END
    virsh -c lxc:/// define other.xml
    virsh -c lxc:/// start other
}

# start_fence_virtd multicast|tcp URI: fences the domains of this URI for each client that has ./fence.key.
start_fence_virtd() {
    if [ -e fence_virtd.pid ]; then stop fence_virtd; fi
    if [ ! -e fence.key ]; then head -c 512 /dev/urandom >fence.key; fi
    for plugins in /usr/lib/*/fence-virt /usr/lib*/fence-virt; do
        if [ -e "$plugins/virt.so" ]; then break; fi
    done
    cat >fence_virt.conf <<END
fence_virtd { listener = "$1"; backend = "libvirt"; module_path = "$plugins"; }
listeners {
  multicast { key_file = "$PWD/fence.key"; interface = "br0"; address = "225.0.0.12"; family = "ipv4"; }
  tcp { key_file = "$PWD/fence.key"; address = "$hypervisor"; family = "ipv4"; }
}
backends { libvirt { uri = "$2"; } }
END
    fence_virtd -F -f "$PWD/fence_virt.conf" >&2 &
    echo $! >fence_virtd.pid
    if [ "$1" = tcp ]; then wait_for_port --tcp 1229; else wait_for_port --udp 1229; fi
}

# Gives this node another key than the hypervisor has, until `umount fence.key`.
replace_fence_key() {
    head -c 512 /dev/urandom >wrong.key
    mount --bind wrong.key fence.key
}

# ipmi_board DOMAIN PASSWORD: starts an IPMI board that switches this container off.
ipmi_board() {
    if [ -e ipmi.pid ]; then stop ipmi; fi
    cat >chassis <<END
#!/bin/sh
case "\$*" in
"get power") echo "power:\$(virsh -c lxc:/// list --name | grep -cx $1)" ;;
"set power 0") virsh -c lxc:/// destroy $1 >/dev/null 2>&1 & ;;
esac
END
    chmod +x chassis
    start_ipmi "$hypervisor" "$2"
}

# redfish_board PASSWORD: starts a Redfish service with a system for each container.
redfish_board() {
    if [ -e redfish.pid ]; then stop redfish; fi
    # The simulator has its own Python packages, and needs only this one of the system.
    mkdir -p modules
    ln -sf /usr/lib/python3/dist-packages/libvirt* modules
    # It asks each running domain for its processors, which the LXC driver does not support.
    echo 'import libvirt; libvirt.virDomain.maxVcpus = lambda domain: 1' >modules/sitecustomize.py
    hash=$(perl -e 'print crypt($ARGV[0], q($2b$04$) . "." x 22)' "$1")
    echo "fence:$hash" >htpasswd
    cat >emulator.conf <<END
SUSHY_EMULATOR_STATE_DIR = "$PWD"
SUSHY_EMULATOR_AUTH_FILE = "$PWD/htpasswd"
END
    export PYTHONPATH="$PWD/modules"
    start_redfish "$hypervisor" --libvirt-uri lxc:///
}
