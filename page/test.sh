#!/usr/bin/env bash
# Tests the web page in a real browser, and compares its findings with those of the command.
#
#   page/test.sh [PAGE [CIB-LINT]]        else target/cib-lint.html and target/debug/cib-lint
#
# Needs chromium, and Node.js 26 with npm. The first run installs Playwright into target/page-tools.
# With FIREFOX=/usr/bin/firefox-esr, it uses that browser instead. Firefox ESR 153 needs an older Playwright, such as
# 1.62: set PLAYWRIGHT to the path of its index.mjs.
set -euo pipefail
page=${1:+$(realpath -- "$1")}
program=${2:+$(realpath -- "$2")}
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
page=${page:-target/cib-lint.html}
program=${program:-target/debug/cib-lint}

for tool in "${FIREFOX:-chromium}" node npm; do
    if ! command -v "$tool" >/dev/null; then
        echo "NOT CHECKED: the page in a browser (needs $tool)" >&2
        [[ ${CIB_REQUIRE_REAL_TOOLS:-} != 1 ]]
        exit
    fi
done
tools=$PWD/target/page-tools
mkdir -p "$tools"
cp page/package.json "$tools"
npm install --loglevel=error --engine-strict --no-audit --no-fund --prefix "$tools"

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# Build an archive like that of `crm report`.
mkdir -p "$scratch/report/node1"
cp tests/fixtures/shown/cib.xml tests/fixtures/article/corosync.conf "$scratch/report/node1"
touch "$scratch/report/node1/RUNNING"
tar -C "$scratch" -czf "$scratch/report.tar.gz" report
mkdir "$scratch"/{warnings,outage}
cp docs/examples/{cluster/cib.xml,lab/corosync.conf} "$scratch/warnings"
cp docs/examples/drill.xml "$scratch/outage/cib.xml"
sed 's/name: node/name: web/' docs/examples/sbd/corosync.conf >"$scratch/outage/corosync.conf"
CHROMIUM=$(command -v chromium || true) PLAYWRIGHT=${PLAYWRIGHT:-$tools/node_modules/playwright-core/index.mjs} \
    node page/test.mjs "$page" "$program" "$scratch" \
    docs/examples/{cib,fencing,drill,needs,status}.xml docs/examples/crm.txt \
    tests/fixtures/shown/{cib-2013.xml,crm-4.4.1-cib.txt,pcs-0.11.7.txt,pcs-0.12.3.txt} \
    tests/fixtures/article/corosync.conf "$scratch/report.tar.gz"
