//! Plans `no-quorum-policy`, and finds hosts whose failure would cost quorum.

use cib_model::cluster::NoQuorumPolicy;
use cib_model::corosync::{CorosyncConf, EvenSplit};
use cib_model::internal::dlm;
use cib_model::{Cluster, Version, facts};

use super::ClusterOption;
use crate::base::Base;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::plan::options;
use crate::spec::{NO_QUORUM_POLICY, Policy, Spec};

/// The `no-quorum-policy` for clusters with DLM. Stopping resources that depend on DLM would need quorum
/// (`dlm_controld(8)`).
const FREEZE: &str = "freeze";

/// Plans `no-quorum-policy`: the requested value, or `freeze` if the base has DLM and no policy. Otherwise the default
/// `stop` is right, because with `two_node` each node keeps quorum alone.
pub(in crate::plan) fn plan_options(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    notes: &mut Vec<Note>,
) -> Result<Vec<ClusterOption>, Error> {
    if let Some(policy) = &spec.no_quorum_policy {
        let value = policy_name_in_release(policy, version)?;
        return options::plan_option(base, version, NO_QUORUM_POLICY, value);
    }

    let cluster = base.map(|base| &base.cluster);
    let dlm = cluster
        .filter(|own| own.option(NO_QUORUM_POLICY).is_none())
        .and_then(dlm_resource_id);
    match dlm {
        Some(resource) => {
            notes.push(Note::FrozenForDlm { resource });
            options::plan_option(base, version, NO_QUORUM_POLICY, FREEZE)
        }
        None => Ok(Vec::new()),
    }
}

/// Whether the effective `no-quorum-policy` is `ignore`.
pub(in crate::plan) fn is_ignored(spec: &Spec, cluster: Option<&Cluster<'_>>) -> bool {
    let own = cluster.and_then(Cluster::no_quorum_policy);
    let own = own.is_some_and(|(policy, _)| policy == NoQuorumPolicy::Ignore);
    let asked = spec.no_quorum_policy.as_ref();
    asked.map_or(own, |policy| policy.value == "ignore")
}

/// Returns the policy's name in the target release. Older releases know `fence` only as `suicide`.
fn policy_name_in_release(policy: &Policy, version: Version) -> Result<&'static str, Error> {
    let values = || {
        let option = facts::cluster_option(NO_QUORUM_POLICY);
        option.into_iter().flat_map(|option| option.values)
    };
    let is_read = |name: &str| values().any(|own| own.name == name && own.since <= version);
    match policy.value {
        value if is_read(value) => Ok(value),
        "fence" if is_read("suicide") => Ok("suicide"),
        value => {
            let known = values().filter(|own| own.since <= version);
            let problem = Problem::PolicyTooNew {
                value: value.to_owned(),
                version: version.to_string(),
                known: known.map(|own| own.name.to_owned()).collect(),
            };
            Err(problem.in_spec(policy.span))
        }
    }
}

/// Returns the id of the DLM resource, if any.
fn dlm_resource_id(cluster: &Cluster<'_>) -> Option<String> {
    Some(dlm(cluster)?.id().to_owned())
}

/// Returns a note that lists the hosts whose failure loses quorum, if there are several hosts and no quorum device.
///
/// Two-node clusters are exempt (`two_node`), as are those with a tie-breaker, whose administrator has considered even
/// splits.
pub(in crate::plan) fn note_quorum_critical_hosts(
    spec: &Spec,
    membership: &Membership<'_, '_>,
) -> Option<Note> {
    let split = membership.corosync.and_then(CorosyncConf::even_split);
    let is_settled = split.is_some_and(|split| split != EvenSplit::Neither);
    let members = membership.count().unwrap_or(spec.distinct_guests().count());
    if is_settled || members <= 2 {
        return None;
    }
    let hosts = spec.guests_by_host();
    let several = hosts.len() > 1;
    let decisive = hosts
        .into_iter()
        .filter(|(_, guests)| guests * 2 >= members);
    let hosts: Vec<_> = decisive.map(|(host, _)| host.to_owned()).collect();
    (several && !hosts.is_empty()).then_some(Note::NoMajorityWithout { hosts, members })
}
