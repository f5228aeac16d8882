#!/usr/bin/env bash
# Unpacks the cluster stack of another Debian release into a folder. Does nothing if the folder exists.
#
#   tests/releases/unpack.sh SUITE ROOT        trixie has Pacemaker 3.0, bullseye 2.0.5, and sid the newest
#
# Downloads from the Debian mirror that apt uses. Nothing is installed, and no package script runs: the tests need
# little more than ROOT/usr, and unpacking takes a fraction of the time.
set -euo pipefail
suite=${1:?usage: unpack.sh SUITE ROOT}
root=$(realpath -m -- "${2:?usage: unpack.sh SUITE ROOT}")
[[ ! -e $root ]] || exit 0

fail() {
    echo "${0##*/}: cannot set up Debian $suite: $*" >&2
    exit 1
}

packages=('?essential' mawk procps libxml2-utils pacemaker pacemaker-cli-utils corosync cluster-glue crmsh pcs
    iproute2 iputils-ping libvirt-clients mount)
case $suite in
# The package fence-agents would add a gigabyte of cloud libraries.
trixie | sid) packages+=(python3-pacemaker resource-agents fence-agents-{virsh,ipmilan,sbd} fence-virt) ;;
bullseye) packages+=(resource-agents fence-agents) ;;
*) fail "only trixie, bullseye and sid are supported" ;;
esac

command -v apt-get >/dev/null || fail "this needs Debian's apt"
# shellcheck disable=SC2016 # apt expands it
mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Release: bookworm' 'Component: main' | sed -n 1p)
[[ $mirror ]] || fail "apt has no mirror of Debian 12"

mkdir -p "${root%/*}"
work=$(mktemp -d "$root.XXXXXX")
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{lists,archives}/partial "$work"/root/usr/{bin,sbin,lib,lib64}
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main" >"$work/sources.list"
# apt keeps its network settings, but sees other sources and no installed package.
apt=(apt-get --quiet --yes -o Acquire::Retries=3 -o Acquire::Languages=none -o APT::Sandbox::User="$(id -un)"
    -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts=/dev/null
    -o Dir::Etc::Preferences=/dev/null -o Dir::Etc::PreferencesParts=/dev/null -o APT::Default-Release=
    -o Dir::State="$work" -o Dir::State::Lists="$work/lists" -o Dir::State::status="$work/status"
    -o Dir::Cache="$work" -o Dir::Cache::Archives="$work/archives")
touch "$work/status"
# pacemaker-remote conflicts with pacemaker, so it needs its own download.
if ! { "${apt[@]}" update --error-on=any &&
    "${apt[@]}" install --download-only --no-install-recommends "${packages[@]}" &&
    (cd "$work/archives" && "${apt[@]}" download pacemaker-remote); } >"$work/log" 2>&1; then
    cat "$work/log" >&2
    fail "the download failed; see above"
fi

ln -s usr/{bin,sbin,lib,lib64} "$work/root"
for package in "$work"/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$package" |
        tar --extract --directory "$work/root" --keep-directory-symlink --exclude=./usr/share/{doc,man,locale,info}
done
# Package scripts would create these links, and the library cache.
ln -s mawk "$work/root/usr/bin/awk"
[[ -e $work/root/usr/bin/which ]] || ln -s which.debianutils "$work/root/usr/bin/which"
/sbin/ldconfig -r "$work/root"
mv -T "$work/root" "$root"
