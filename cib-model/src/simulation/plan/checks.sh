# shellcheck shell=sh
# shellcheck disable=SC2034,SC2154 # functions.sh sets `state`, and reads `failed`.
# A plan gets only the functions that it calls. Each is one paragraph, and follows its callers.

require_stopped() {
  if is_live && instances "$1" >/dev/null; then fail "$1 is disabled, but has not stopped"; fi
}

# Reports the resource $1 unless $2 of its instances run without a failure.
expect_running() {
  is_live || return 0
  running=$(instances "$1" | grep -c ' failed="false"') || true
  [ "$running" -lt "$2" ] || return 0
  failed=1
  if [ "$running" -eq 0 ]; then warn "$1 does not run"; else warn "only $running of $2 instances of $1 run"; fi
}

expect_promoted() {
  if is_live && ! instances "$1" | grep -qE ' role="(Promoted|Master)"'; then warn "$1 is not promoted"; failed=1; fi
}

# Prints the active instances of the resource $1.
instances() { echo "$state" | grep -E "<resource id=\"$1(:[0-9]+|-(docker|podman|rkt)-[0-9]+)?\" .* active=\"true\""; }
