//! Finds the failures after which the remaining nodes could act before a change, but lack quorum afterwards.

use std::fmt;

use cib_model::Cluster;
use cib_model::internal::{Quorum, has_diskless_sbd};
use cib_model::text::{prose_list, quote_value};
use cib_rules::internal::absent_node_advice;

use super::{Consequence, Kind};

/// A change for the worse in what the survivors of a failure may do.
#[derive(Debug, Clone)]
pub(crate) enum QuorumChange {
    /// The others no longer take over if one of the `failing` nodes fails, while the `offline` ones are missing.
    Lost {
        failing: Vec<String>,
        offline: Vec<String>,
    },
    /// The survivors no longer ignore the loss of quorum, have no majority, and their votes are unknown.
    Unknown,
}

impl QuorumChange {
    /// `running` is the cluster with the status.
    pub(super) fn between(
        old: &Quorum<'_, '_>,
        new: &Quorum<'_, '_>,
        running: &Cluster<'_>,
    ) -> Option<Self> {
        if old.is_ignored() && old.assumed_aid().is_none() && new.assumed_aid().is_some() {
            return Some(Self::Unknown);
        }

        let mut members: Vec<_> = running.members()?.iter().map(|node| &*node.name).collect();
        members.retain(|name| !new.cannot_join(name));
        let statuses = running.node_statuses();
        let (online, offline): (Vec<&str>, Vec<_>) = members.iter().partition(|name| {
            statuses.is_empty()
                || statuses.iter().any(|status| {
                    status.name.eq_ignore_ascii_case(name) && status.state.is_online() == Some(true)
                })
        });

        for (present, offline) in [(members, Vec::new()), (online, offline)] {
            let mut failing = Vec::new();
            for node in &present {
                let lost = [&offline[..], &[node]].concat();
                let could_act = old.may_act_without(&lost).unwrap_or_else(|| {
                    // sbd may have a disk. A certain loss is worse than that doubt.
                    has_diskless_sbd(running).is_none() && new.may_act_without(&lost) == Some(false)
                });
                if !could_act {
                    continue;
                }
                // An unknown answer can depend on a node of `corosync.conf` that has never joined, and so has no vote today.
                let is_lost = match new.may_act_without(&lost) {
                    Some(may_act) => !may_act,
                    None => new.is_assumed() || new.absent_nodes().next().is_some(),
                };
                failing.extend(is_lost.then(|| (*node).to_owned()));
            }

            if failing.is_empty() || present.len() < 2 {
                continue;
            }
            if new.is_assumed() {
                return old.is_ignored().then_some(Self::Unknown);
            }
            let offline = offline.into_iter().map(str::to_owned).collect();
            return Some(Self::Lost { failing, offline });
        }
        None
    }

    /// `advice_for_votes` is the help if all nodes are online.
    pub(super) fn describe(
        &self,
        old: &Cluster<'_>,
        advice_for_votes: Option<String>,
    ) -> Consequence {
        let Self::Lost { offline, .. } = self else {
            return Consequence::new(Kind::QuorumUnknown, self.to_string());
        };
        let help = offline
            .first()
            .map(|node| absent_node_advice(old, node).into_string());
        Consequence::new(Kind::QuorumLost, self.to_string()).with_help(help.or(advice_for_votes))
    }
}

impl fmt::Display for QuorumChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Lost { failing, offline } => {
                let list = |nodes: &[String], word| prose_list(nodes.iter().map(|node| quote_value(node)), word);
                write!(f, "no node takes over any more if {} fails: the rest of the cluster has no quorum", list(failing, "or"))?;
                if !offline.is_empty() {
                    write!(f, " without {}", list(offline, "and"))?;
                }
                Ok(())
            }
            Self::Unknown => f.write_str(
                "`no-quorum-policy` is no longer `ignore`: survivors without a majority take over only with `two_node` or a quorum device, \
                 and corosync.conf was not read",
            ),
        }
    }
}
