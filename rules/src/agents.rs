//! What the rules about agents share.

use cib_model::{AgentMeant, Attr, Cluster, ResolvedPrimitive};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::finding::{Subject, shown};

/// A use of an unknown agent that was probably meant to be a known one.
#[derive(Debug)]
pub(crate) struct Used<'v, 'c> {
    /// The first resource, if several are made from one template.
    pub(crate) primitive: &'v ResolvedPrimitive<'c>,
    pub(crate) meant: AgentMeant,
}

/// The unknown agents whose names are similar to known ones. An agent of a template is listed once.
pub(crate) fn meant<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Used<'v, 'c>> {
    // A name is compared with all known ones, and many resources have the same.
    let mut by_name = HashMap::new();
    let mut seen = HashSet::new();
    let primitives = cluster.primitives().iter();
    let unknown = primitives.filter(|primitive| primitive.known_agent().is_none());
    let used = unknown.filter_map(|primitive| {
        let kind = primitive.agent()?;
        if !seen.insert(std::ptr::from_ref(kind)) {
            return None;
        }
        let meant = by_name.entry(primitive.agent_name());
        let meant = meant.or_insert_with_key(|name| AgentMeant::by(name));
        let meant = meant.clone()?;
        Some(Used { primitive, meant })
    });
    used.collect()
}

/// The agent and its resource or template, as a message names them.
pub(crate) fn of(primitive: &ResolvedPrimitive<'_>) -> String {
    let (agent, id) = (primitive.agent_name(), subject(primitive).id);
    format!("the agent {} of {}", shown(&agent), shown(&id))
}

/// A resource as a message names it.
pub(crate) fn named(primitive: &ResolvedPrimitive<'_>) -> String {
    let kind = match primitive.class() {
        "stonith" => "fence device",
        _ => "resource",
    };
    format!("the {kind} {}", shown(primitive.id()))
}

/// The element that names the agent: the primitive or its template.
pub(crate) fn subject(primitive: &ResolvedPrimitive<'_>) -> Subject {
    match primitive.template {
        Some(template) if primitive.primitive.kind.is_none() => {
            Subject::new("template", template.id.as_ref().map_or("", Attr::as_str))
        }
        _ => Subject::new("primitive", primitive.id()),
    }
}
