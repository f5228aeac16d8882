//! Helpers for the rules about unknown and missing parameters.

use cib_model::Cluster;
use cib_model::cib::Attr;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::internal::is_connection_parameter;
use cib_model::{Version, facts};

use crate::context::Context;
use crate::finding::Finding;
use crate::shared::sibling_agents::equivalent;
use crate::traits::{CoreCheck, FencingEffect};

/// The Pacemaker release that the oldest known agent metadata dates from. Older agents read parameters that later ones
/// do not, and so did Pacemaker 1.1 (`priority` of a fence device) and its predecessors (`target_role` as a parameter).
/// Before 2.0, only an evident typo is therefore certain to be a mistake.
pub(crate) const KNOWN_AGENTS_SINCE: Version = Version::new(2, 0, 0);

/// Returns whether a more specific rule covers this parameter name.
pub(crate) fn has_own_rule(primitive: &ResolvedPrimitive<'_>, name: &str) -> bool {
    let agent = primitive.agent().map_or("", Attr::as_str);
    facts::is_meta_attribute_alone(name)
        || (primitive.class() == "stonith"
            && (facts::looks_like_fence_parameter(name)
                || facts::ignored_fence_parameter(name, agent).is_some()))
}

/// Returns the unknown and the missing required parameter, if the primitive has exactly one of each. The first is then
/// probably meant as the second, such as `adress` for `ip`, which edit distance cannot detect.
pub(crate) fn misnamed_required_parameter<'c>(
    cx: &Context<'c>,
    primitive: &'c ResolvedPrimitive<'c>,
) -> Option<(&'c str, &'c str)> {
    let cluster = cx.cluster;
    let missing = cluster.missing_parameters(primitive);
    let (first, others) = missing.split_first()?;
    let does_for_all = |name: &&&str| others.iter().all(|group| group.contains(*name));
    let mut needed = first.iter().filter(does_for_all);
    let (needed, None) = (*needed.next()?, needed.next()) else {
        return None;
    };

    let agent = primitive.known_agent()?;
    let given = primitive.parameters().iter();
    let mut unread: Vec<_> = given
        .map(|setting| setting.name)
        .filter(|name| primitive.reads(name) == Some(false) && !has_own_rule(primitive, name))
        .collect();
    unread.dedup();
    let &[name] = unread.as_slice() else {
        return None;
    };

    let is_something_else = name.is_empty()
        || cluster.possible_login(primitive).is_some()
        || agent.meant_by(name).is_some()
        || primitive
            .parameter(name)
            .is_some_and(|setting| equivalent(cluster, primitive, &setting).is_some())
        || facts::meta_attribute(name).is_some()
        || facts::former_meta_attribute(name).is_some()
        || facts::is_option_of_operations(name);
    // A shared parameter may go unreported, or be reported for another resource.
    let counts = cluster.version >= KNOWN_AGENTS_SINCE
        && !is_something_else
        && !cx.is_shared_parameter(name)
        && !cx.is_parameter_in_rules(name);
    counts.then_some((name, needed))
}

/// Marks the finding about a fence device that lacks these required parameters.
pub(crate) fn mark_missing(cluster: &Cluster<'_>, names: &[&str], finding: Finding) -> Finding {
    let Some(device) = cluster.fence_device(&finding.subject.id) else {
        return finding;
    };

    if names
        .iter()
        .any(|name| is_connection_parameter(device, name))
    {
        finding.classified_as(CoreCheck::Connections, FencingEffect::DeviceFails)
    } else {
        finding.classified_as(CoreCheck::Fencing, FencingEffect::DeviceFails)
    }
}
