//! Finds the bans of fence devices that have expired, but that the fencer still obeys.
//!
//! The fencer evaluates location rules only when a resource or a constraint changes. After a ban has expired, its node
//! gets the device back only if the device starts there (tested with Pacemaker 2.1.5 and 3.0.0).

use super::FenceDevice;
use crate::cib::{Attr, Location, Resource, Rule};
use crate::cluster::constraints::placement::is_for_another_role;
use crate::cluster::rules::nodes::AttributeScope;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts::left_by;
use crate::text::{quote_value, shell_word};
use crate::value::Score;

/// A location rule with a negative score for a fence device, which can never be true again.
#[derive(Debug, Clone, Copy)]
pub struct ExpiredBan<'c> {
    /// The constraint.
    pub location: &'c Location<'c>,
    /// The rule, as the constraint has it.
    pub rule: &'c Rule<'c>,
    score: Score,
}

impl ExpiredBan<'_> {
    /// Returns the advice to remove the ban, with the command.
    pub fn removal(&self) -> String {
        let (tag, noun, id) = match self.location.rules.len() {
            1 => ("rsc_location", "constraint", self.location.id()),
            _ => ("rule", "rule", self.rule.id()),
        };
        // `--clear` finds only the constraints that `--ban` and `--move` have made.
        let command = if tag == "rsc_location" && left_by(id).is_some() {
            "crm_resource --clear --expired".to_owned()
        } else {
            let element = format!(r#"<{tag} id="{id}"/>"#);
            format!("cibadmin --delete --xml-text {}", shell_word(&element))
        };
        format!(
            "remove the expired {noun} {} with `{command}`",
            quote_value(id)
        )
    }
}

/// Returns the expired bans of a device. There are none if the cluster has no time.
pub fn expired_bans<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Vec<ExpiredBan<'c>> {
    let Some(now) = cluster.now() else {
        return Vec::new();
    };

    let mut bans = Vec::new();
    for location in cluster.constraints_on(&device.resource).locations() {
        for rule in &location.rules {
            let resolved = cluster.resolved_rule(rule);
            let span = cluster.span_of_rule(resolved);
            if let Some(Ok(score)) = resolved.score.as_ref().map(Attr::get)
                && score < Score::ZERO
                && span.until < now
                && !span.is_never()
                && !is_for_another_role(resolved)
            {
                bans.push(ExpiredBan {
                    location,
                    rule,
                    score,
                });
            }
        }
    }
    bans
}

/// Returns a sentence with the remedy for each node that may lack a device only because of an expired ban.
pub fn describe_lingering_bans<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Vec<String> {
    let bans = lingering_bans(cluster, device).into_iter();
    bans.map(|(node, ban)| {
        format!(
            "{} may be unable to use the fence device {}: {}",
            quote_value(&node.name),
            quote_value(device.id()),
            ban.removal()
        )
    })
    .collect()
}

/// Returns each cluster node that may lack a device only because of an expired ban, with that ban.
pub fn lingering_bans<'v, 'c>(
    cluster: &'v Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Vec<(&'v ClusterNode<'c>, ExpiredBan<'c>)> {
    let bans = expired_bans(cluster, device);
    // A clone starts on each node.
    if bans.is_empty() || matches!(device.resource.container, Some(Resource::Clone(_))) {
        return Vec::new();
    }

    let constraints = cluster.constraints_on(&device.resource);
    let mut candidates = Vec::new();
    for (_, node) in cluster.indexed_members() {
        let placement = cluster.placement_with_constraints(&constraints, node);
        if placement.is_allowed() != Some(false) {
            candidates.push((node, placement.score.unwrap_or(Score::ZERO)));
        }
    }
    // A device that can run nowhere else starts as soon as its ban expires.
    if candidates.len() < 2 {
        return Vec::new();
    }

    let mut histories = cluster.histories();
    histories.retain(|history| history.id == device.id() && history.is_active());

    let mut lingering = Vec::new();
    for (node, score) in candidates {
        let was_in_effect = |ban: &&ExpiredBan<'c>| {
            let rule = cluster.resolved_rule(ban.rule);
            score.plus(ban.score) < Score::ZERO
                && cluster.evaluate_rule_at(rule, node, AttributeScope::Permanent, None)
                    != Some(false)
        };
        if let Some(ban) = bans.iter().find(was_in_effect)
            && !histories
                .iter()
                .any(|active| node.is_named(active.node.name))
        {
            lingering.push((node, *ban));
        }
    }
    lingering
}
