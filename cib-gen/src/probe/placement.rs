//! Checks that each guest runs where the specification expects it.

use cib_model::Cib;
use cib_model::internal::StableSort as _;

use super::Obstacle;
use super::verdict::Verdict;
use crate::base::status::is_online;

/// The state of a migrating guest on a hypervisor that has no definition of it.
pub(super) const MISSING: &str = "not defined";

/// Replaces the verdicts of a migrating guest, one for each hypervisor, with the one that decides.
pub(super) fn join_hypervisors(verdicts: &mut Vec<Verdict>, node: &str) {
    let is_own = |verdict: &Verdict| verdict.node.eq_ignore_ascii_case(node);
    let Some(at) = verdicts.iter().position(is_own) else {
        return;
    };

    let mut own: Vec<_> = verdicts.extract_if(.., |verdict| is_own(verdict)).collect();
    let has_state = |verdict: &Verdict, state| verdict.state.as_deref() == Some(state);
    let copies = own
        .iter()
        .filter(|verdict| has_state(verdict, "running"))
        .count();
    // The level needs every hypervisor, so any problem decides.
    own.stable_sort_by_key(|verdict| {
        (
            verdict.problem.is_none(),
            !has_state(verdict, "running"),
            has_state(verdict, MISSING),
        )
    });
    let mut verdict = own.swap_remove(0);
    if has_state(&verdict, MISSING) {
        verdict.problem = Some(Obstacle::new(
            format!(
                "none of its hypervisors has the domain `{}`",
                verdict.domain
            ),
            "correct the domain, and list the guest under every hypervisor that may run it: a missing domain counts as fenced",
        ));
    } else if copies > 1 {
        verdict.unknown = Some(format!(
            "active on {copies} hypervisors: unless it is migrating now, it runs twice"
        ));
    }
    verdicts.insert(at, verdict);
}

/// Adds a problem for each guest whose domain is shut off while its node is online in `cib`.
///
/// The node then runs in another domain, or on another hypervisor, and fencing would succeed without stopping it.
/// Without a status section, the verdict says that this was not checked.
pub fn compare_with_cluster(verdicts: &mut [Verdict], cib: Option<&Cib<'_>>) {
    for verdict in verdicts {
        if verdict.problem.is_some()
            || !matches!(verdict.state.as_deref(), Some("shut off" | "off"))
        {
            continue;
        }

        match cib.and_then(|cib| is_online(cib, &verdict.node)) {
            Some(false) => {}
            Some(true) => {
                verdict.problem = Some(Obstacle::new(
                    format!(
                        "the node is online, but the domain `{}` is shut off",
                        verdict.domain
                    ),
                    "correct the hypervisor or the domain of the guest; if it moves between hypervisors, list it under `migrating` of each",
                ));
            }
            None => verdict.unknown = Some(
                "not checked whether the node runs elsewhere: its state in the cluster is unknown"
                    .to_owned(),
            ),
        }
    }
}
