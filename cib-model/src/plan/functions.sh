# shellcheck shell=sh
# shellcheck disable=SC2034 # The commands of the plan use `force`.
force=${1-}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
copy=$work/copy.xml
fail() { echo "$0: $1" >&2; exit 1; }
# The feature set selects the current format of crm_diff.
configuration() { echo '<cib crm_feature_set="3.0.14">'; CIB_file=$copy cibadmin --query --scope configuration; echo '</cib>'; }
# Copies the configuration of the cluster, which must have the checksum $1.
begin() {
  before=$1
  cibadmin --query >"$copy"
  has_checksum "$1" <"$copy" || fail 'the configuration has changed; write a new plan'
  CIB_file=$copy cibadmin --replace --xml-text '<status/>'
  configuration >"$work/old.xml"
}
# Applies the changes of the copy, which must have the checksum $1, as one transaction. Then waits for the cluster.
commit() {
  has_checksum "$1" <"$copy" || fail 'the tools gave an unexpected result, which was not applied'
  configuration >"$work/new.xml"
  crm_diff --no-version --original "$work/old.xml" --new "$work/new.xml" >"$work/patch.xml" || [ $? -eq 1 ]
  cibadmin --query >"$copy"
  has_checksum "$before" <"$copy" || fail 'the configuration has changed; write a new plan'
  CIB_file=$copy cibadmin --patch --xml-file "$work/patch.xml"
  has_checksum "$1" <"$copy" || fail 'crm_diff gave an unexpected result, which was not applied'
  cibadmin --patch --xml-file "$work/patch.xml"
  [ -n "${CIB_file-}" ] || crm_resource --wait
}
require_stopped() {
  nodes=$(crm_resource --quiet --locate --resource "$1" 2>/dev/null)
  [ -n "${CIB_file-}" ] || [ -z "$nodes" ] || fail "$1 is disabled, but has not stopped"
}
