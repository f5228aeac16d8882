#!/usr/bin/env bash
# Installs the packages from packaging/build.sh on a system without cargo, and smoke-tests them.
#
#   packaging/test.sh
#
# Run as root on Debian, with mmdebstrap, rpm and binutils. It bootstraps a minimal Debian in a temporary folder.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
packages=$PWD/target/packages
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

fail() {
    printf '%s: %s\n' "${0##*/}" "$*" >&2
    exit 1
}

inside() { chroot "$root" /usr/bin/env -i PATH="${prefix:-/usr}/bin:/usr/sbin:/usr/bin:/sbin:/bin" HOME=/root LC_ALL=C.UTF-8 "$@"; }

# Lints a faulty example, reads the man pages, and tests bash completion of an option and a rule id.
use() {
    local report status=0 command
    ! inside sh -c 'command -v cargo' || fail "there is a cargo"
    report=$(inside cib-lint /cib.xml) || status=$?
    [[ $status = 1 && $report = *'error[node-without-fencing]'* ]] || fail "$1: cib-lint ended with $status: $report"
    inside cib-gen --uri qemu+ssh://root@host1.example.com/system node1 node2 | grep -q 'stonith' || fail "$1: cib-gen"
    for command in cib-lint cib-gen; do
        inside man "$command" | grep -q '^EXIT STATUS' || fail "$1: man $command"
    done
    [[ $(completed cib-lint --basel) = --baseline ]] || fail "$1: bash completes no option"
    [[ $(completed cib-lint explain fence-target-unk) = fence-target-unknown ]] || fail "$1: bash completes no rule"
    [[ $(completed cib-gen --disc) = --discover ]] || fail "$1: bash completes no option of cib-gen"
    echo "$1: works"
}

# Prints the completions that bash offers for a command line.
completed() {
    # shellcheck disable=SC2016 # for the shell inside
    inside bash -c '
        . /usr/share/bash-completion/bash_completion
        if declare -F _comp_load >/dev/null; then _comp_load "$1"; else _completion_loader "$1"; fi
        COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
        function=$(complete -p "$1" | sed "s/.* -F \([^ ]*\) .*/\1/")
        "$function" "$1" "${!#}" "${COMP_WORDS[COMP_CWORD - 1]}"
        echo "${COMPREPLY[*]}"' bash "$@"
}

for command in cib-lint cib-gen; do
    newest=$(objdump -T "$packages/$command" | grep -o 'GLIBC_[0-9.]*' | sort -uV | tail -n 1)
    [[ $newest = GLIBC_2.17 ]] || fail "$command needs $newest"
done

mmdebstrap --quiet --variant=essential --include=man-db,bash-completion,python3-venv stable "$root"
cp docs/examples/cib.xml "$packages"/*.{deb,whl} "$root"

prefix=/opt/cib-lint
inside python3 -m venv "$prefix"
inside sh -c "pip install --quiet --no-index /*.whl"
use "Python wheels"
rm -rf "${root:?}$prefix"
prefix=

inside sh -c 'dpkg --install /*.deb' >/dev/null
[[ -s $root/usr/share/doc/cib-lint/cib-lint.html ]] || fail "the .deb lacks the page for a browser"
use "Debian package"
inside dpkg --purge cib-lint >/dev/null

rpm --root "$root" --install --nodeps --ignorearch "$packages"/*.rpm
[[ $(rpm --query --requires --package "$packages"/*.rpm | grep -v ^rpmlib) = 'glibc >= 2.17' ]] || fail "the .rpm needs more than glibc"
use "RPM package"
