# shellcheck shell=bash
# The environment of .ci/run and .ci/full, and the code that runs and times their steps.

PATH=$PATH:${CARGO_HOME:-${HOME:-/root}/.cargo}/bin
# A missing tool fails a test instead of skipping it.
export CIB_REQUIRE_REAL_TOOLS=1
# CI builds only once.
if [[ ${CI:-} ]]; then export CARGO_INCREMENTAL=0; fi
# The corpus is not part of the repository: see tests/README.md. Without it, its tests report NOT CHECKED.
default_corpus=../shared/corpus/scheduler
if [[ -z ${CIB_CORPUS:-} && -d $default_corpus ]]; then
    CIB_CORPUS=$(realpath "$default_corpus")
    export CIB_CORPUS
fi

# Installs Debian packages.
apt_install() {
    apt-get --quiet update
    DEBIAN_FRONTEND=noninteractive apt-get --quiet -o DPkg::Lock::Timeout=300 --yes --no-install-recommends install "$@"
}

summary=()

# Prints a line of the summary: NAME SECONDS RESULT.
summary_line() { printf '%-12s %3d:%02d  %s\n' "$1" $(($2 / 60)) $(($2 % 60)) "$3"; }

print_summary() {
    local status=$? result=passed
    ((status == 0)) || result=FAILED
    printf '%s\n' '' "${summary[@]}"
    summary_line total "$SECONDS" "$result"
}

# Runs the function `step_NAME` for each name. If one fails, runs the others, and then ends the script.
run_steps() {
    local name start status result failed=
    trap print_summary EXIT
    for name; do
        printf '\n== %s\n' "$name"
        start=$SECONDS
        CIB_STEP_SKIPS=$(mktemp)
        export CIB_STEP_SKIPS
        # In an `if` or before `||`, bash would ignore `set -e` inside the step.
        set +e
        (
            set -e
            "step_${name//-/_}"
        )
        status=$?
        set -e
        result=passed
        [[ ! -s $CIB_STEP_SKIPS ]] || result="passed, but $(wc -l <"$CIB_STEP_SKIPS") NOT CHECKED"
        rm -f "$CIB_STEP_SKIPS"
        ((status == 0)) || result=FAILED failed=1
        summary+=("$(summary_line "$name" $((SECONDS - start)) "$result")")
        echo "== ${summary[-1]}"
    done
    [[ ! $failed ]] || exit 1
}

# Records that a step was left out: NAME REASON.
skip_step() { summary+=("$(summary_line "$1" 0 "NOT CHECKED: $2")"); }
