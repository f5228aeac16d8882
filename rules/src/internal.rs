//! What only cib-lint and cib-gen need. This module is not part of the API.

use cib_model::Cluster;

pub use crate::catalogue::{declared_traits, ids};
use crate::context::Context;
pub use crate::context::Skip;
use crate::finding::Finding;
use crate::rule::Rule;
use crate::severity::Severity;
pub use crate::traits::{CoreCheck, FencingEffect, Meaning, Traits};

/// Returns what a finding means: what its rule declares, unless the rule has marked this finding.
pub fn meaning(cluster: &Cluster<'_>, rule: &Rule, finding: &Finding) -> Meaning {
    if finding.severity.unwrap_or(rule.severity) == Severity::Info {
        return Meaning::NOT_CORE;
    }
    let (traits, subject) = (traits(rule), &finding.subject);
    if traits.checks_any_resource
        && (subject.kind != "primitive" || cluster.fence_device(&subject.id).is_none())
    {
        return Meaning::NOT_CORE;
    }
    finding.meaning.unwrap_or(Meaning {
        core_check: traits.core_check,
        effect: traits.effect,
    })
}

/// Returns the traits of a rule. A rule that declares none, such as a team's own check, has [`Traits::NOT_CORE`].
pub fn traits(rule: &Rule) -> &'static Traits {
    declared_traits(rule).unwrap_or(&Traits::NOT_CORE)
}

/// Removes and returns the reasons why the last rule gave up.
pub fn take_skips(context: &mut Context<'_>) -> Vec<Skip> {
    std::mem::take(&mut context.skips)
}
