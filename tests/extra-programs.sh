#!/usr/bin/env bash
# Runs `cargo test` on the test programs that it does not build by default: the unit tests, and those with
# `test = false` in a Cargo.toml.
#
#   tests/extra-programs.sh [ARGUMENT OF cargo test]...
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."

options=$(cargo metadata --no-deps --format-version 1 |
    jq --raw-output '.packages[].targets[] | select(.kind == ["test"] and .test == false) | "--test=" + .name')
mapfile -t programs <<<"$options"
# These libraries have no tests, and would only be compiled again.
without_tests=(--exclude={cib-lint-page,cib-model-build,cib-rules})
exec cargo test --workspace "${without_tests[@]}" --lib "${programs[@]}" "$@"
