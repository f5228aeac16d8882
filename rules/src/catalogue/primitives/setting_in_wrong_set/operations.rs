//! Parameters and meta-attributes of a resource inside one of its operations.
//!
//! crm stores every name after `op` that it does not know among the instance attributes of that operation.

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::{NvPair, Operation, Scope, ScopedSet};
use cib_model::cluster::ResolvedPrimitive;
use cib_model::{Cluster, facts};
use foldhash::HashSet;

use super::devices::{is_fencer_parameter, moved_to_device};
use crate::prelude::*;

pub(super) fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let has_pairs = |held: &ScopedSet<'_>| {
        matches!(held.holder, Scope::Operation(_)) && !held.set.pairs.is_empty()
    };
    if !cluster.scoped_sets().any(|held| has_pairs(&held)) {
        return;
    }

    let mut reported = HashSet::default();
    for (primitive, operation) in cluster.operations_of_all() {
        let sets = operation
            .instance_attributes
            .iter()
            .chain(&operation.meta_attributes);

        for pair in sets.flat_map(|set| &set.pairs) {
            // The operation of a template belongs to several resources.
            if let Some(finding) = check_pair(cluster, primitive, operation, pair)
                && reported.insert(finding.primary.span)
            {
                cx.report(finding);
            }
        }
    }
}

fn check_pair<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    operation: &Operation<'_>,
    pair: &NvPair<'_>,
) -> Option<Finding> {
    let written = pair.name.as_ref()?;
    let name = written.as_str();
    if facts::operation_option(name).is_some() {
        return None;
    }

    let quoted = quote_value(name);
    let id = quote_value(primitive.id());
    let place = || format!("the {} operation of {id}", quote_value(operation.action()));
    let subject = || Subject::new("primitive", primitive.id());
    let device = cluster.fence_device(primitive.id());
    let is_parameter = primitive
        .known_agent()
        .is_some_and(|agent| agent.parameter_for(name).is_some());
    if let Some(device) = device
        && (is_parameter || is_fencer_parameter(name))
    {
        let message = format!(
            "{quoted} does not affect fencing when set on {}: it is a fence device parameter",
            place()
        );
        return moved_to_device(device, pair, message);
    }
    if is_parameter {
        // An operation may override a parameter on purpose.
        if primitive.parameter(name).is_some() {
            return None;
        }
        let message = format!("parameter {quoted} applies only to {}", place());
        let help =
            format!("move {quoted} to the parameters of {id}, unless only this operation needs it");
        let finding = Finding::new(subject(), written.span(), message);
        return Some(finding.severity(Severity::Info).help(help).not_core());
    }

    // Agents read `container-attribute-target` from the meta-attributes of the operation.
    let is_meta = (facts::is_meta_attribute_alone(name) && name != "container-attribute-target")
        || (device.is_some() && name == "provides");
    let value = pair.value.as_ref()?.as_str();
    let own = cluster.meta(primitive, name);
    if !is_meta || own.is_some_and(|own| own.value.as_str() == value) {
        return None;
    }

    let message = format!(
        "{quoted} has no effect when set on {}: it is a resource meta-attribute",
        place()
    );
    let target = ChangeTarget::MetaAttributes(primitive.id().to_owned());
    let finding = Finding::new(subject(), written.span(), message)
        .help(format!(
            "move {quoted} to the meta-attributes of {id}, or remove it if you do not want it to apply"
        ))
        .not_core();
    Some(match own {
        Some(own) => finding.related(own.value.span(), "the value that applies"),
        None => finding.change(Change::set(target, name, value)),
    })
}
