//! Parameters of fence devices among meta-attributes or cluster options.

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::{NvPair, Scope, ScopedSet, SetKind};
use cib_model::cluster::FenceDevice;
use cib_model::secrets::has_secret;
use cib_model::{Cluster, facts};

use crate::finding::describe_scope;
use crate::prelude::*;

/// The parts of parameter names that change only when or how verbosely a device fences.
const TUNING_WORDS: [&str; 6] = ["delay", "timeout", "wait", "retr", "verbose", "limit"];

pub(super) fn check_pair<'c>(
    cluster: &Cluster<'c>,
    held: ScopedSet<'c>,
    pair: &NvPair<'_>,
) -> Option<Finding> {
    let name = pair.name.as_ref()?.as_str();
    let place = match held.holder {
        Scope::Cluster => "cluster option",
        holder if holder.is_resource() && held.kind == SetKind::Meta => "meta-attribute",
        _ => return None,
    };
    let device = cluster.fence_device(held.holder.id());
    let is_of_agent = device.is_some_and(|device| is_agent_parameter(device, name));
    if !is_of_agent && !is_fencer_parameter(name) {
        return None;
    }

    let quoted = quote_value(name);
    let Some(device) = device else {
        let owner = match held.holder {
            Scope::Cluster => String::new(),
            holder => format!(" of {}", describe_scope(holder)),
        };
        let message =
            format!("{quoted} has no effect as a {place}{owner}: it is a fence device parameter");
        let advice = format!("move {quoted} to the parameters of each fence device that needs it");
        return Some(
            Finding::for_pair_name(held, pair, message)
                .help(advice)
                .not_core(),
        );
    };

    let message = format!(
        "{quoted} has no effect as a {place} of {}: it is a fence device parameter",
        quote_value(device.id())
    );
    let finding = moved_to_device(device, pair, message)?;
    if finding.changes.is_empty() {
        return Some(finding);
    }
    Some(finding.fix_by(Change::unset(ChangeTarget::of(held)?, name)))
}

pub(super) fn is_fencer_parameter(name: &str) -> bool {
    name.starts_with("pcmk_") && facts::fence_parameters().contains(&name)
}

/// Returns whether the agent of a device has this parameter, and Pacemaker has no setting with the same name.
fn is_agent_parameter(device: &FenceDevice<'_>, name: &str) -> bool {
    let agent = device.resource.known_agent();
    agent.is_some_and(|agent| agent.parameter_for(name).is_some())
        && facts::meta_attribute(name).is_none()
        && !facts::is_option_of_operations(name)
}

/// Creates the finding for a pair that belongs among the parameters of `device`, unless these have the same value.
pub(super) fn moved_to_device(
    device: &FenceDevice<'_>,
    pair: &NvPair<'_>,
    message: String,
) -> Option<Finding> {
    let written = pair.name.as_ref()?;
    let value = pair.value.as_ref()?.as_str();
    let name = written.as_str();
    let quoted = quote_value(written.as_str());
    let finding = Finding::for_device(device, written.span(), message);
    if let Some(own) = device.parameter(name) {
        if own.value.as_str() == value {
            return None;
        }
        let finding = finding.related(own.value.span(), "the value that applies");
        return Some(
            finding
                .help(format!("remove the misplaced {quoted}"))
                .not_core(),
        );
    }

    let mut finding = finding.help(format!(
        "move {quoted} to the parameters of {}",
        quote_value(device.id())
    ));
    if TUNING_WORDS.iter().any(|word| name.contains(word)) {
        finding = finding.not_core();
    }
    if !has_secret(name, value) {
        let parameters = ChangeTarget::Parameters(device.id().to_owned());
        finding = finding.change(Change::set(parameters, name, value));
    }
    Some(finding)
}
