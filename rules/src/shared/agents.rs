//! Message helpers for the rules about agents.

use cib_model::cluster::FenceDevice;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::Through;
use cib_model::text::quote_value;

use crate::finding::Subject;

/// Describes the agent and its resource or template for a message: "the agent `x` of `y`".
pub(crate) fn describe_agent(primitive: &ResolvedPrimitive<'_>) -> String {
    let agent = primitive.agent_name();
    let id = agent_subject(primitive).id;
    format!("the agent {} of {}", quote_value(&agent), quote_value(&id))
}

/// Describes a primitive for a message: "`x`" or "fence device `x`".
pub(crate) fn describe_resource(primitive: &ResolvedPrimitive<'_>) -> String {
    let id = quote_value(primitive.id());
    match primitive.class() {
        "stonith" => format!("fence device {id}"),
        _ => id,
    }
}

/// Returns the subject for the element that specifies the agent: the primitive or its template.
pub(crate) fn agent_subject(primitive: &ResolvedPrimitive<'_>) -> Subject {
    match primitive.template {
        Some(template) if primitive.primitive.kind.is_none() => {
            Subject::new("template", template.id())
        }
        _ => Subject::new("primitive", primitive.id()),
    }
}

/// Returns the administrator's word for the name by which a fence device selects a machine.
pub(crate) fn plug_noun(device: &FenceDevice<'_>) -> &'static str {
    match device.known.map(|agent| (agent.libvirt, agent.through)) {
        Some((true, _)) => "domain",
        Some((_, Some(Through::Hypervisor | Through::Manager))) => "machine",
        Some((_, Some(Through::Cloud))) => "instance",
        Some((_, Some(Through::Switch))) => "outlet",
        _ => "plug",
    }
}
