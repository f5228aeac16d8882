//! What the rules about agents share.

use cib_model::cib::Attr;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::quote_value;

use crate::finding::Subject;

/// The agent and its resource or template, as a message names them.
pub(crate) fn of(primitive: &ResolvedPrimitive<'_>) -> String {
    let (agent, id) = (primitive.agent_name(), subject(primitive).id);
    format!("the agent {} of {}", quote_value(&agent), quote_value(&id))
}

/// A resource as a message names it.
pub(crate) fn named(primitive: &ResolvedPrimitive<'_>) -> String {
    let kind = match primitive.class() {
        "stonith" => "fence device",
        _ => "resource",
    };
    format!("the {kind} {}", quote_value(primitive.id()))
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
