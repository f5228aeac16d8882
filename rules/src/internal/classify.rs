//! Decides which core check a finding belongs to, and what it does to that check.
//!
//! Most rules declare their check. A general rule cannot: the same rule finds an invalid `no-quorum-policy` and an invalid
//! `batch-limit`, and only the first concerns quorum. So the setting that a finding points to counts as well:
//!
//! | the rule declares | the finding points to | its check |
//! |---|---|---|
//! | nothing | the address of a web server | none |
//! | nothing | `no-quorum-policy` | quorum, the check of that setting |
//! | fencing, with a device that fails | the address or login of that device | connections, which is more specific |
//! | any check | anything else | the declared one |

use cib_model::input::FileId;

use super::traits;
use crate::context::Context;
use crate::finding::Finding;
use crate::rule::{Area, Category, Rule};
use crate::severity::Severity;
use crate::traits::{Classification, CoreCheck, FencingEffect, Impact};

/// Returns the core check of a finding, and its effects. An info has none.
pub fn classify(cx: &Context<'_>, rule: &Rule, finding: &Finding) -> Classification {
    let severity = finding.severity.unwrap_or(rule.severity);
    if severity == Severity::Info {
        return Classification::NOT_CORE;
    }

    let (declared_check, effect) = declaration(cx, rule, finding);
    let mut by_location = None;
    if (is_general(rule) || effect == FencingEffect::DeviceFails)
        && finding.primary.file == FileId::Cib
    {
        by_location = cx.core_parts().check_at(cx.cluster, finding.primary.span);
    }

    let impact_on = |check| declared_impact(rule, finding, check, effect);
    let (check, impact) = match (declared_check, by_location) {
        (None, None) => return Classification::NOT_CORE,
        (None, Some(check)) => (check, general_impact(check, severity)),
        // The effect of such a finding still counts for fencing: see `Classification::concerns`.
        (Some(CoreCheck::Fencing), Some(check @ CoreCheck::Connections)) => {
            (check, impact_on(check))
        }
        (Some(declared), _) => (declared, impact_on(declared)),
    };
    Classification {
        core_check: Some(check),
        effect,
        impact,
    }
}

/// Returns whether a finding of a rule can belong to a core check.
pub fn may_concern_core_check(rule: &Rule) -> bool {
    traits(rule).core_check.is_some() || is_general(rule)
}

/// Returns whether a rule finds settings of any kind that Pacemaker rejects, ignores or misinterprets.
fn is_general(rule: &Rule) -> bool {
    matches!(rule.category, Category::Schema | Category::Correctness)
        && matches!(
            rule.area,
            Area::Schema | Area::ClusterOptions | Area::Primitives | Area::Location | Area::Rules
        )
        && !rule.requires_profile()
}

/// Returns the core check and the effect that the rule gives a finding.
fn declaration(
    cx: &Context<'_>,
    rule: &Rule,
    finding: &Finding,
) -> (Option<CoreCheck>, FencingEffect) {
    let traits = traits(rule);
    let subject = &finding.subject;
    // `parameter-missing`, for example, breaks fencing only if the resource is a fence device.
    if traits.checks_any_resource
        && (subject.kind != "primitive" || cx.cluster.fence_device(&subject.id).is_none())
    {
        return (None, FencingEffect::None);
    }

    if traits.effect == FencingEffect::CorosyncFails && finding.classification.is_none() {
        // A running corosync keeps the settings that it has loaded, and a single node has nothing to fence.
        let ends_fencing = finding.severity.unwrap_or(rule.severity) == Severity::Error
            && cx.hosts.running_votes().is_none()
            && cx
                .cluster
                .fencing_nodes()
                .is_some_and(|nodes| nodes.len() > 1);
        if !ends_fencing {
            return (traits.core_check, FencingEffect::None);
        }
    }

    finding
        .classification
        .unwrap_or((traits.core_check, traits.effect))
}

/// Returns what a finding does to its core check, before the verdicts on the nodes are known. The first row that fits applies.
///
/// | finding | example | impact |
/// |---|---|---|
/// | an error | `fencing-disabled` | fails |
/// | an uncertain warning | a domain that is only named after another node | leaves the check open |
/// | fencing that works, but is unreliable | `fence-method-cycle` | warns |
/// | any other warning about self-fencing, quorum or safety | a device that prefers its own target | fails |
/// | a warning about security, or without an effect on fencing | `hypervisor-uri-unencrypted` | warns |
/// | any other warning | a timeout that is too short for its device | fails |
fn declared_impact(
    rule: &Rule,
    finding: &Finding,
    check: CoreCheck,
    effect: FencingEffect,
) -> Impact {
    if finding.severity.unwrap_or(rule.severity) == Severity::Error {
        return Impact::Fails;
    }

    // A rule lowers its error to a warning if it is not sure, as for a domain that is only named after another node.
    let is_lowered = rule.severity == Severity::Error && effect.disputes_fencing();
    // The trait describes the main condition of the rule, so it does not cover a finding with another effect.
    let is_declared = traits(rule).has_uncertain_warnings && effect == traits(rule).effect;
    if finding.is_uncertain.unwrap_or(is_lowered || is_declared) {
        return Impact::LeavesOpen;
    }

    // `method=cycle`, or a disk named `/dev/sdb`, is a risk. Every node can still be fenced.
    if check == CoreCheck::Fencing && effect == FencingEffect::Unreliable {
        return Impact::Warns;
    }
    // These are wrong even while every node can be fenced, so their effect on fencing does not matter.
    if matches!(check, CoreCheck::SelfFencing | CoreCheck::Quorum)
        || rule.category == Category::Safety
    {
        return Impact::Fails;
    }
    // The other two checks ask whether fencing works, and an insecure connection does work.
    if rule.category == Category::Security || effect == FencingEffect::None {
        return Impact::Warns;
    }
    Impact::Fails
}

/// Returns the impact of a finding whose rule does not know what the setting is for.
fn general_impact(check: CoreCheck, severity: Severity) -> Impact {
    match check {
        // The cluster does not have the policy that is written.
        CoreCheck::Quorum => Impact::Fails,
        // The ban or the address is invalid, and it is all that these checks are about.
        CoreCheck::SelfFencing | CoreCheck::Connections if severity == Severity::Error => {
            Impact::Fails
        }
        // The verdict of each node already ignores what Pacemaker ignores.
        _ => Impact::Warns,
    }
}
