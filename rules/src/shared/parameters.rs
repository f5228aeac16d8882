//! What the rules about parameters that are unknown or missing have in common.

use cib_model::cib::Attr;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::{Version, facts};

use crate::context::Context;

/// The oldest agents that are known came with Pacemaker 2.0. Those of older releases read what later ones do not, and so
/// did Pacemaker 1.1 (`priority` of a fence device) and its predecessors (`target_role` among the parameters): before 2.0
/// only a slip is one for certain.
pub(crate) const OF_KNOWN_AGENTS: Version = Version::new(2, 0, 0);

/// Whether the name is of a kind that has rules of its own.
pub(crate) fn has_own_rule(primitive: &ResolvedPrimitive<'_>, name: &str) -> bool {
    let agent = primitive.agent().map_or("", Attr::as_str);
    facts::is_meta_attribute_alone(name)
        || primitive.class() == "stonith"
            && (facts::looks_like_fence_parameter(name)
                || facts::ignored_fence_parameter(name, agent).is_some())
}

/// The one name that nobody reads among the parameters of a primitive, and the one parameter that it has not and cannot
/// work without: `adress` stands for `ip`, which no count of letters finds out. None where it is not one of each.
pub(crate) fn in_its_place<'c>(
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
    let given = cluster.parameters_given_to(primitive).into_iter();
    let mut unread: Vec<_> = given
        .map(|setting| setting.name)
        .filter(|name| primitive.reads(name) == Some(false) && !has_own_rule(primitive, name))
        .collect();
    unread.dedup();
    let &[name] = unread.as_slice() else {
        return None;
    };
    let is_something_else = name.is_empty()
        || agent.meant_by(name).is_some()
        || facts::meta_attribute(name).is_some()
        || facts::former_meta_attribute(name).is_some()
        || facts::is_option_of_operations(name);
    // Where it is written for others as well, nothing may be said of it, or is said of another.
    let counts = cluster.version >= OF_KNOWN_AGENTS
        && !is_something_else
        && !cx.is_shared_parameter(name)
        && !cx.is_parameter_in_rules(name);
    counts.then_some((name, needed))
}
