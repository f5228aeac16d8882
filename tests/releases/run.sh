#!/usr/bin/env bash
# Compares cib-lint and cib-gen with the cluster stacks of other Debian releases. Needs root on Debian 12.
#
#   tests/releases/run.sh [--sample] [SUITE[=ROOT]]...
#
# SUITE is trixie (Pacemaker 3.0), bullseye (Pacemaker 2.0.5) or sid (the newest tools). The default is all three.
# Each is unpacked once into target/releases, unless ROOT names an existing one; delete the folder to update it.
# --sample omits the slowest comparisons, and CIB_FULL=1 enlarges all.
set -euo pipefail
tests=$(realpath -- "$(dirname -- "${BASH_SOURCE[0]}")/..")

programs=(--test pacemaker --test other_tools --test existing --test real)
sample=(
    testbed::release_has
    schema_differential:: schema_named:: upgrade::reports_everything parity::every
    drill::random_cluster diff::agrees_on_random_changes_of_random
    status::histories:: rules::random_rules
    crm_text::installed_crmsh_output_matches pcs_text::installed
    formats::all_formats live::live_cluster_accepts_merge fencings::
)
others=(
    drill:: diff::agrees_on crm_text::installed commands::suggested rejections:: status::commands::
    formats::patch_and formats::patch::patch_ formats::changes:: formats::versions:: live::live_cluster_accepts_patch
)
states=containers::states::
forms=(forms::each_reason forms::examples)
if [[ ${1:-} = --sample ]]; then
    others=()
    states=containers::states::keeps_granted_tickets
    forms=(forms::each_reason)
    shift
fi
(($#)) || set -- sid trixie bullseye

# The fencings and the plans run cib-lint, which cargo builds only for a test of its own package.
programs+=(--test cli)

log=$(mktemp)
trap 'rm -f "$log"' EXIT
failures=()
for release; do
    suite=${release%%=*}
    root=$tests/../target/releases/$suite
    if [[ $release = *=* ]]; then root=${release#*=}; fi
    echo "Testing against Debian $suite"
    "$tests/releases/unpack.sh" "$suite" "$root"
    filters=("${sample[@]}" "${others[@]}")
    # In a container, cib-gen runs with the C library of the release, and that of bullseye is too old.
    if [[ $suite != bullseye ]]; then
        if [[ ! -e $root/usr/sbin/pacemaker-remoted ]]; then
            failures+=("$suite: $root lacks pacemaker-remoted; unpack the release again")
            continue
        fi
        filters+=("$states" two_guests::generated_devices_pass_lint plans::tools::new_clone)
    fi
    # Only pcs 0.12 prints a whole cluster as commands.
    if [[ $suite = trixie ]]; then filters+=("${forms[@]}"); fi
    # `drill::` also matches a test with containers that is written for the installed release.
    if ! "$tests/releases/with.sh" "$root" "$tests/with-real-tools.sh" "${programs[@]}" -- --skip=containers::drill:: \
        "${filters[@]}" | tee "$log"; then
        failures+=("$suite failed")
        continue
    fi
    # A renamed test must not drop out unnoticed.
    for filter in "${filters[@]}"; do
        grep -q "^test .*$filter" "$log" || failures+=("$suite: no test matches $filter")
    done
done
for failure in "${failures[@]}"; do echo "${0##*/}: $failure" >&2; done
((${#failures[@]} == 0))
