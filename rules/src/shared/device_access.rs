//! Finds the changes that let the other nodes use a fence device, and describes them for a help text.

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::Location;
use cib_model::cluster::{ClusterNode, FenceDevice};
use cib_model::internal::{ExpiredBan, lingering_bans};
use cib_model::text::prose_list;
use cib_model::value::Score;

use crate::prelude::*;

/// The largest cluster that Pacemaker supports. Beyond it, a search for each device would take quadratic time.
const MAX_NODES: usize = 32;

/// The constraints, and the missing ones, that keep a fence device off the nodes that need it.
pub(crate) struct Exclusions<'c> {
    device: &'c str,
    /// The bans that do nothing else, so that they can be removed.
    removable: Vec<&'c str>,
    /// The bans that also apply to other resources, or to the target of the device.
    shared: Vec<&'c str>,
    /// The bans that have expired, but that the fencer still obeys.
    expired: Vec<ExpiredBan<'c>>,
    /// In an opt-in cluster, the nodes on which no constraint allows the device.
    not_allowed: Vec<String>,
}

impl<'c> Exclusions<'c> {
    /// Finds what keeps a device off the nodes other than `target`. Returns `None` if there is nothing to name.
    pub(crate) fn find(
        cluster: &Cluster<'c>,
        device: &FenceDevice<'c>,
        target: Option<&str>,
    ) -> Option<Self> {
        let nodes: Vec<_> = cluster.runners(device).take(MAX_NODES + 1).collect();
        if nodes.len() > MAX_NODES {
            return None;
        }
        let is_target = |node: &ClusterNode<'_>| target.is_some_and(|name| node.is_named(name));
        let on_target = match nodes.iter().find(|(node, _)| is_target(node)) {
            Some((node, _)) => cluster.placement(&device.resource, node).reasons,
            None => Vec::new(),
        };

        let mut exclusions = Self {
            device: device.id(),
            removable: Vec::new(),
            shared: Vec::new(),
            expired: Vec::new(),
            not_allowed: Vec::new(),
        };
        for (node, ban) in lingering_bans(cluster, device) {
            if !is_target(node) {
                exclusions.expired.push(ban);
            }
        }
        exclusions.expired.dedup_by_key(|ban| ban.rule.place.tag);

        for (node, may_use) in nodes {
            if is_target(node) || may_use != Some(false) {
                continue;
            }

            let mut is_allowed = cluster.is_symmetric() != Some(false);
            for reason in cluster.placement(&device.resource, node).reasons {
                let location = reason.location;
                match reason.score {
                    Some(score) if score < Score::ZERO => {
                        let mut others = on_target.iter();
                        let bans_target =
                            others.any(|other| std::ptr::eq(other.location, location));
                        let is_removable = !bans_target && names_only(location, device);
                        exclusions.add_ban(location.id.as_ref()?.as_str(), is_removable);
                    }
                    Some(_) => is_allowed = true,
                    None => {}
                }
            }
            if !is_allowed {
                exclusions.not_allowed.push(node.name.to_string());
            }
        }
        (!exclusions.steps().is_empty()).then_some(exclusions)
    }

    fn add_ban(&mut self, id: &'c str, is_removable: bool) {
        let bans = if is_removable {
            &mut self.removable
        } else {
            &mut self.shared
        };
        // One rule can ban the device from several nodes.
        if !bans.contains(&id) {
            bans.push(id);
        }
    }

    /// Returns whether a constraint excludes the device, and not only the lack of one.
    pub(crate) fn has_bans(&self) -> bool {
        !self.removable.is_empty() || !self.shared.is_empty()
    }

    /// Returns the advice, such as "remove location constraints `a` and `b`".
    pub(crate) fn help(&self) -> String {
        self.steps().join(", and ")
    }

    fn steps(&self) -> Vec<String> {
        let device = quote_value(self.device);
        let mut steps: Vec<_> = self.expired.iter().map(ExpiredBan::removal).collect();
        if !self.removable.is_empty() {
            steps.push(format!("remove {}", constraints(&self.removable)));
        }
        if !self.shared.is_empty() {
            steps.push(format!(
                "change {} so that the other nodes can use {device}",
                constraints(&self.shared)
            ));
        }
        if !self.not_allowed.is_empty() {
            let nodes = prose_list(self.not_allowed.iter().map(|node| quote_value(node)), "and");
            steps.push(format!("allow {device} on {nodes} with a score of 0"));
        }
        steps
    }

    /// Returns the changes that follow the [`help`](Self::help). There are none if the user has to rewrite a constraint,
    /// or if `rule-expired` has the change.
    pub(crate) fn changes(&self) -> Vec<Change> {
        if !self.shared.is_empty() || !self.expired.is_empty() {
            return Vec::new();
        }
        let mut changes = Vec::new();
        for id in &self.removable {
            let id = (*id).to_owned();
            changes.push(Change::RemoveConstraint { id });
        }
        for node in &self.not_allowed {
            changes.push(Change::Location {
                resource: self.device.to_owned(),
                node: node.clone(),
                allowed: true,
            });
        }
        changes
    }
}

/// Returns whether a constraint is about this device alone, and not about a group, tag, set or pattern.
fn names_only(location: &Location<'_>, device: &FenceDevice<'_>) -> bool {
    let resource = location.rsc.as_ref();
    resource.is_some_and(|resource| resource.as_str() == device.id())
}

fn constraints(ids: &[&str]) -> String {
    let noun = match ids {
        [_] => "constraint",
        _ => "constraints",
    };
    let ids = prose_list(ids.iter().map(|id| quote_value(id)), "and");
    format!("location {noun} {ids}")
}
