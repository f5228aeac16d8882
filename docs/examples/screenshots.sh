#!/usr/bin/env bash
# Writes the screenshots of the manual. Needs chromium, and `cargo build -p cib-lint`.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")"
program=../../target/debug/cib-lint
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# Saves the top of NAME.html as NAME.png. Chromium's sandbox does not work as root.
screenshot() {
    local name=$1 size=$2 options=()
    [[ $EUID -ne 0 ]] || options+=(--no-sandbox)
    chromium "${options[@]}" --headless --disable-gpu --disable-quic --no-first-run --disable-background-networking \
        --disable-component-update --disable-sync --hide-scrollbars --user-data-dir="$scratch/profile" \
        --window-size="$size" --screenshot="$PWD/$name.png" "file://$scratch/$name.html" 2>/dev/null
}

# The example has an error, so the exit status is 1.
$program --quiet --title 'Audit of the web shop' --author 'Example Ltd' -o "$scratch/report.html" fencing.xml || [[ $? = 1 ]]
screenshot report 820,625
$program status --exit-zero --history -o "$scratch/incident.html" ../../cib-lint/tests/status/report.tar.bz2
screenshot incident 1020,472
