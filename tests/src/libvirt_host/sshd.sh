# shellcheck shell=sh
# Sets up SSH logins for root from this host to itself, one step at a time.
#
#   sshd.sh listening | known | open
#
# The machine's own SSH files are neither read nor written: root gets another home and an unusable password.
set -eu
home=/run/home

# Bind-mounts the text from stdin over a file in /etc, leaving the real file unchanged.
instead() {
    cat >"/run/$1"
    mount --bind "/run/$1" "/etc/$1"
}

case $1 in
listening)
    mkdir -p "$home/.ssh" /run/sshd
    sed "s|^root:.*|root:x:0:0:root:$home:/bin/sh|" /etc/passwd | instead passwd
    # A `!` in the password field would lock root out, even with a key.
    sed 's|^root:[^:]*:|root:*:|' /etc/shadow | instead shadow
    echo 'uri_default = "lxc:///"' >/etc/libvirt/libvirt.conf
    ssh-keygen -q -t ed25519 -N '' -f /run/host_key
    cat >/run/sshd_config <<EOF
HostKey /run/host_key
ListenAddress 192.0.2.1
PidFile /run/sshd.pid
AuthorizedKeysFile $home/authorized_keys
PermitRootLogin yes
StrictModes no
UsePAM no
EOF
    "$(command -v sshd)" -f /run/sshd_config -E /run/sshd.log
    ;;
known)
    read -r kind key _ </run/host_key.pub
    echo "192.0.2.1 $kind $key" >"$home/.ssh/known_hosts"
    ;;
open)
    ssh-keygen -q -t ed25519 -N '' -f "$home/.ssh/id_ed25519"
    cp "$home/.ssh/id_ed25519.pub" "$home/authorized_keys"
    ;;
esac
