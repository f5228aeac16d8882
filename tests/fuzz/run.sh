#!/usr/bin/env bash
# Fuzzes a target with libFuzzer, using the coverage instrumentation of the installed compiler.
#
#   tests/fuzz/run.sh TARGET SECONDS [ARGUMENT OF libFuzzer]...
#
# The targets are in tests/fuzz/targets. Failing and slow inputs are saved in tests/fuzz/found: turn them into tests.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")"
target=${1:?which target?} seconds=${2:?how many seconds?}
shift 2

passes="-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters"
passes+=" -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares -Ccodegen-units=1"
host=$(rustc -vV | sed -n 's/^host: //p')
# Use the same dependency versions as the release.
[[ -e Cargo.lock ]] || cp ../../Cargo.lock .
# An explicit --target keeps RUSTFLAGS away from build scripts.
RUSTFLAGS=$passes cargo build --release --target "$host" --bin seeds --bin "$target"

mkdir -p "corpus/$target" found
if [[ ! $(ls "corpus/$target") ]]; then
    "target/$host/release/seeds"
fi
# Inputs are short enough that one run takes far less than a second, even on a busy machine.
"target/$host/release/$target" -max_total_time="$seconds" -max_len=8192 -timeout=10 -report_slow_units=2 -rss_limit_mb=2048 \
    -artifact_prefix=found/ "$@" "corpus/$target"
