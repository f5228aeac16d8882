#!/usr/bin/env bash
# Runs tests, including those that `cargo test` ignores because they are slow or need real tools, and the programs that
# it does not build.
#
#   tests/with-real-tools.sh [ARGUMENT OF cargo test]...
#   tests/with-real-tools.sh --group GROUP      only the tests that are marked #[ignore = "GROUP: ..."]
#
# As root on Debian, first installs missing packages, and then treats any tool that is still missing as a failure.
# Otherwise, reports the missing tools and continues without them. The last lines list what was not checked.
set -euo pipefail
exec </dev/null
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
# Ordinary Debian users lack the sbin folders, and a shell that has not read its profile lacks rustup's folder.
PATH=$PATH:/usr/sbin:/sbin:${CARGO_HOME:-${HOME:-/root}/.cargo}/bin

# Each group is run by one step of .ci/run or .ci/full.
groups='slow|offline|corpus|main-job|live|crm-pcs|growth|page'

fail() {
    printf '%s: %s\n' "${0##*/}" "$*" >&2
    exit 2
}

tests/install-tools.sh
if [[ $EUID = 0 ]]; then export CIB_REQUIRE_REAL_TOOLS=1; fi

CIB_NOT_CHECKED_FILE=$(mktemp)
export CIB_NOT_CHECKED_FILE
trap 'rm -f "$CIB_NOT_CHECKED_FILE"' EXIT
status=0

if [[ ${1:-} = --group ]]; then
    [[ $# = 2 && $2 =~ ^($groups)$ ]] || fail "--group takes one of $groups"
    # `--list` omits the reasons. `--bench` runs no test either, and prints `test NAME ... ignored, REASON`.
    list=(--quiet -- --ignored --bench --format pretty)
    listing=$(cargo test --tests "${list[@]}" && tests/extra-programs.sh "${list[@]}")
    ignored=$(grep '^test .* \.\.\. ignored' <<<"$listing")
    if grep -vE "ignored, ($groups): " <<<"$ignored"; then
        fail "no step would run these tests: start their reason with one of $groups"
    fi
    mapfile -t names < <(grep "ignored, $2: " <<<"$ignored" | cut -d ' ' -f 2)
    ((${#names[@]})) || fail "the group $2 has no tests"
    set -- --no-fail-fast -- --ignored --exact "${names[@]}"
    cargo test --tests "$@" || status=$?
    tests/extra-programs.sh "$@" || status=$?
else
    [[ " $* " = *" -- "* ]] || set -- "$@" --
    set -- --no-fail-fast "$@" --include-ignored
    target_option=' --(lib|doc|bins?|tests?|examples?|bench|benches|all-targets)[ =]'
    if [[ $* =~ $target_option ]]; then
        cargo test "$@" || status=$?
    else
        # The pattern includes the extra programs and, unlike their names, also works with `--package`.
        cargo test --lib --test '*' "$@" || status=$?
        cargo test --doc "$@" || status=$?
    fi
fi

sort -u "$CIB_NOT_CHECKED_FILE" | tee -a "${CIB_STEP_SKIPS:-/dev/null}"
exit "$status"
