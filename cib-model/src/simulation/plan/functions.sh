# shellcheck shell=sh
# shellcheck disable=SC2154 # The plan sets `stops_first`.
work='' waiting='' applied=0 is_committing='' failed=0 force='' needs_quorum=yes
warn() { echo "$0: $1" >&2; }
fail() { warn "$1"; exit 1; }
# With an option such as `-f FILE` or `--dry-run`, the user does not expect the running cluster to change.
for argument; do
  # shellcheck disable=SC2034 # Not every step reads `force`.
  case $argument in
    '') ;;
    --force) force=--force ;;
    --missing-nodes-are-off) needs_quorum='' ;;
    *) fail 'the only arguments are --force and --missing-nodes-are-off; to try this plan on a file, set CIB_file' ;;
  esac
done
# A new plan for the same file would undo what has changed in the meantime.
outdated() { fail "$1; start again from the current configuration: export it, repeat your edits or --fix, review, and write a new plan"; }
# The tools prefer a shadow to CIB_file, so the trial on a copy would change it.
if [ -n "${CIB_shadow-}" ]; then CIB_file=$(crm_shadow --file); export CIB_file; unset CIB_shadow; fi
is_live() { [ -z "${CIB_file-}" ]; }
is_pending() { [ "$applied" -lt "$1" ]; }

# Removes the copies of the CIB. After a failure or a signal, says what state the cluster is in.
clean_up() {
  status=$?
  set +e
  trap '' HUP INT PIPE TERM
  [ -z "$waiting" ] || kill "$waiting" 2>/dev/null
  rm -rf "$work"
  [ "$status" -ne 0 ] || return
  [ -n "$is_committing" ] || warn 'this run has changed nothing'
  [ -z "$is_committing" ] || [ "$status" -lt 128 ] || warn 'interrupted; run this plan again to finish it'
  for id in $stops_first; do
    cibadmin --query --xpath "//*[@id='$id']/meta_attributes/nvpair[@name='target-role'][@value='Stopped']" >/dev/null 2>&1 &&
      warn "$id is left stopped; finish the change, or start it with: crm_resource -r $id --meta -d target-role"
  done
}
trap clean_up EXIT
trap 'exit 129' HUP; trap 'exit 130' INT; trap 'exit 141' PIPE; trap 'exit 143' TERM
work=$(mktemp -d)
copy=$work/copy.xml trial=$work/trial.xml
export TMPDIR="$work"

# The feature set selects the current format of crm_diff.
configuration() { echo '<cib crm_feature_set="3.0.14">'; CIB_file=$copy cibadmin --query --scope configuration; echo '</cib>'; }
# Copies the configuration. It must have the checksum from before the first step, or from after one of the steps.
begin() {
  cibadmin --query >"$trial"
  until has_checksum "$1" <"$trial"; do
    shift
    applied=$((applied + 1))
    [ $# -gt 0 ] || outdated 'the configuration has changed, or cib-lint has another version'
  done
  [ "$applied" -eq 0 ] || warn "the cluster has the result of step $applied already"
  cp "$trial" "$copy"
  CIB_file=$copy cibadmin --replace --xml-text '<status/>'
  configuration >"$work/old.xml"
}
# Applies the patch of step $1 to a copy of the whole CIB, which must then have the checksum $2.
try_patch() {
  CIB_file=$trial cibadmin --patch --xml-file "$work/$1.patch"
  has_checksum "$2" <"$trial" || fail "crm_diff gave an unexpected result in step $1, which was not applied"
}
# Turns the changes to the copy, which must have the checksum $2, into the patch of step $1.
prepare() {
  has_checksum "$2" <"$copy" || fail "the tools gave an unexpected result in step $1, which was not applied"
  configuration >"$work/new.xml"
  crm_diff --no-version --original "$work/old.xml" --new "$work/new.xml" >"$work/$1.patch" || [ $? -eq 1 ]
  try_patch "$1" "$2"
  mv "$work/new.xml" "$work/old.xml"
}
# When the sides of a split rejoin, the CIB of one replaces that of the other as a whole.
require_quorum() {
  if [ -z "$needs_quorum" ] || ! is_live; then return 0; fi
  case $(corosync-quorumtool -s 2>/dev/null | grep '^Quorate:') in
    *Yes*) return 0 ;;
    *No*) ;;
    # A remote node has no corosync. The CIB is only the second choice, because it is out of date after a start.
    *) sed 1q "$trial" | grep -qE ' have-quorum="(0|false)"' || return 0 ;;
  esac
  warn 'this node has no quorum, and the missing nodes may be running the services: the changes of one side would be lost when they rejoin'
  fail 'run this plan on a node with quorum, or start the missing nodes; only if you have checked that they are off, add --missing-nodes-are-off'
}
# Applies step $1 as one transaction, from the checksum $2 to $3. Then waits for the cluster.
commit() {
  is_live && read_status
  if is_pending "$1"; then
    cibadmin --query >"$trial"
    require_quorum
    has_checksum "$2" <"$trial" || outdated 'the configuration has changed'
    try_patch "$1" "$3"
    is_committing=yes
    cibadmin --patch --xml-file "$work/$1.patch"
  fi
  rm -f "$work"/*.xml
  is_live || return 0
  # Unlike a command in the foreground, `wait` does not delay a signal.
  crm_resource --wait &
  waiting=$!
  wait "$waiting" || { warn 'the cluster has not settled'; failed=1; }
  waiting=''
  check_nodes
}

read_status() { state=$(crm_mon --output-as=xml 2>/dev/null) || state=$(crm_mon --as-xml); }
online_nodes() { echo "$state" | sed -n '/<node .* online="true".* unclean="false".* type="member"/s/.* name="\([^"]*\)".*/\1/p'; }
fencings() { echo "$state" | sed -n '/<fence_event .* status="success"/{/ action="on"/!p;}'; }
# Reports the nodes that were fenced or lost since the status was last read.
check_nodes() {
  were_online=$(online_nodes) earlier=$(fencings)
  read_status
  fenced=$(fencings | grep -vxF -e "$earlier" | sed 's/.* target="\([^"]*\)".*/\1/' | sort -u)
  for node in $fenced; do warn "the node $node was fenced"; failed=1; done
  for node in $were_online; do
    { online_nodes; echo "$fenced"; } | grep -qxF -e "$node" || { warn "the node $node is lost, or was fenced"; failed=1; }
  done
}
finish() {
  [ "$failed" -eq 0 ] || fail 'the change is applied, but the cluster is not as announced; see: cib-lint status --live'
}
