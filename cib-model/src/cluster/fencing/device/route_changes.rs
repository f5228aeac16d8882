//! Compares the parameters of two fence devices, for those that can make one switch another machine than the other.
//!
//! The caller compares the plugs, and the endpoints with their selectors.

use std::collections::BTreeSet;

use super::arguments::is_passed_to_agent;
use super::selectors::{SELECTORS, is_default_port};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::facts::fence_parameters::hypervisor_parameters;
use crate::facts::synonyms::parameter_synonyms;
use crate::facts::{AgentParameter, ParameterKind, fence_routes};
use crate::libvirt::daemon_changes::{Difference, compare_ssh_options, compare_uris};
use crate::text::hash::HashMap;

/// The values of `pcmk_host_argument` that pass the plug in the usual way, or not at all.
const USUAL_ARGUMENTS: [&str; 4] = ["plug", "port", "domain", "none"];

/// A changed parameter that is not known to be harmless.
#[derive(Debug)]
pub struct RouteChange<'o, 'n> {
    /// The old values. There are several if rules choose among them.
    pub old: Vec<Setting<'o>>,
    /// The new values.
    pub new: Vec<Setting<'n>>,
    /// Whether it certainly selects another machine.
    pub is_certain: bool,
}

impl RouteChange<'_, '_> {
    /// Returns the name as written.
    pub fn name(&self) -> &str {
        let new = self.new.first().map(|setting| setting.name);
        new.or(self.old.first().map(|setting| setting.name))
            .unwrap_or_default()
    }
}

/// Returns the changed parameters that can select another machine. Of two different agents, only the parameters that both
/// have are compared. A masked value counts as unchanged.
pub fn route_changes<'o, 'n>(
    (old_cluster, old): (&Cluster<'o>, &FenceDevice<'o>),
    (new_cluster, new): (&Cluster<'n>, &FenceDevice<'n>),
) -> Vec<RouteChange<'o, 'n>> {
    if written(old).eq(written(new)) {
        return Vec::new();
    }

    let has_endpoints = old_cluster.endpoint(old).is_some() && new_cluster.endpoint(new).is_some();
    let mut before = deciding_settings(old_cluster, old, has_endpoints);
    let mut after = deciding_settings(new_cluster, new, has_endpoints);
    let mut names: BTreeSet<_> = before.keys().chain(after.keys()).cloned().collect();
    // An agent that finds the hypervisor itself ignores its name.
    if let Some(hypervisor) = hypervisor_parameters(new.agent())
        && new_cluster
            .first_parameter(new, hypervisor.searches)
            .is_some()
    {
        names.retain(|name| {
            !hypervisor
                .names
                .iter()
                .any(|ignored| usual_name(new, ignored) == *name)
        });
    }

    let mut changes = Vec::new();
    for name in names {
        let settings = (
            before.remove(&name).unwrap_or_default(),
            after.remove(&name).unwrap_or_default(),
        );
        let is_shared = old.agent() == new.agent()
            || (metadata(old, &name).is_some() && metadata(new, &name).is_some());
        if !is_shared
            || settings.0.iter().any(Setting::is_hidden)
            || settings.1.iter().any(Setting::is_hidden)
        {
            continue;
        }

        let (old_values, new_values) = (
            values(old, &name, &settings.0),
            values(new, &name, &settings.1),
        );
        let is_conditional = settings.0.iter().any(|it| it.conditional)
            || settings.1.iter().any(|it| it.conditional);
        let difference = match (&old_values[..], &new_values[..]) {
            _ if old_values == new_values => None,
            ([] | [_], [] | [_]) if !is_conditional => compare(
                &name,
                old_values.first().copied(),
                new_values.first().copied(),
            ),
            _ => Some(Difference::Possible),
        };
        changes.extend(difference.map(|difference| RouteChange {
            old: settings.0,
            new: settings.1,
            is_certain: difference == Difference::Certain,
        }));
    }
    changes
}

fn written<'d>(device: &'d FenceDevice<'_>) -> impl Iterator<Item = (&'d str, &'d str)> {
    let settings = device.parameters().iter();
    settings.map(|setting| (setting.name, setting.value.as_str()))
}

/// Compares two different values of a parameter. `None` stands for a default that is not known.
fn compare(name: &str, old: Option<&str>, new: Option<&str>) -> Option<Difference> {
    match (name, old, new) {
        ("ssh_options", ..) => {
            compare_ssh_options(old.unwrap_or_default(), new.unwrap_or_default())
        }
        ("hypervisor_uri", Some(old), Some(new)) => compare_uris(old, new),
        ("ip", Some(old), Some(new)) if old.eq_ignore_ascii_case(new) => None,
        ("ipport", ..) if old.is_none_or(is_default_port) && new.is_none_or(is_default_port) => {
            None
        }
        _ if fence_routes::is_target_list(name) => {
            let [old, new] = [old, new].map(|list| {
                let entries = list.unwrap_or_default().split([' ', ',', ';']);
                entries
                    .filter(|entry| !entry.is_empty())
                    .collect::<BTreeSet<_>>()
            });
            (!old.is_subset(&new) && !new.is_subset(&old)).then_some(Difference::Possible)
        }
        // A login has its own domains in a session of libvirt.
        (_, Some(_), Some(_)) if name == "username" || fence_routes::is_selecting(name) => {
            Some(Difference::Certain)
        }
        _ => Some(Difference::Possible),
    }
}

/// Returns the settings that can select a machine, by their usual names. With `skips_endpoint`, the address is not among them.
fn deciding_settings<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    skips_endpoint: bool,
) -> HashMap<String, Vec<Setting<'c>>> {
    let mut compared = Vec::from_iter(cluster.fixed_plug(device).map(|plug| plug.name));
    compared.extend(device.known.and_then(|agent| Some(agent.targets?.name)));
    if skips_endpoint {
        compared.extend(SELECTORS);
        compared.extend(
            cluster
                .endpoint(device)
                .map(|endpoint| endpoint.setting.name),
        );
        // A URI has more than the host.
        compared.retain(|name| *name != "hypervisor_uri");
    }
    let compared: Vec<_> = compared
        .into_iter()
        .map(|name| usual_name(device, name))
        .collect();
    let ssh_options = device.parameter("ssh_options");
    let has_session =
        ssh_options.is_some_and(|options| options.value.as_str().contains("///session"));

    let mut settings: HashMap<_, Vec<_>> = HashMap::default();
    for setting in device.parameters() {
        let name = usual_name(device, setting.name);
        let decides = match &*name {
            "pcmk_host_argument" => !USUAL_ARGUMENTS.contains(&setting.value.as_str()),
            "username" => has_session,
            _ => {
                is_passed_to_agent(&name)
                    && !fence_routes::is_harmless(&name)
                    && !compared.contains(&name)
            }
        };
        if decides && !setting.value.as_str().is_empty() {
            settings.entry(name).or_default().push(*setting);
        }
    }
    settings
}

/// Returns the same name for all spellings and aliases of a parameter.
fn usual_name(device: &FenceDevice<'_>, spelling: &str) -> String {
    let agent = device.resource.known_agent();
    let present = agent.and_then(|agent| agent.names_for(spelling).pop());
    let name = present.unwrap_or(spelling).replace('-', "_");
    let usual = parameter_synonyms(&name).first().copied();
    usual
        .or_else(|| fence_routes::unlisted_alias(&name))
        .map_or(name, str::to_owned)
}

fn metadata<'d>(device: &'d FenceDevice<'_>, name: &str) -> Option<&'d AgentParameter> {
    let agent = device.resource.known_agent()?;
    let mut names = [&name].into_iter().chain(parameter_synonyms(name));
    names.find_map(|name| agent.parameter_for(name))
}

/// Returns the values of a parameter, or else its default if that is known. A switch is `1` if it is on, and else has no value.
fn values<'v>(device: &'v FenceDevice<'_>, name: &str, settings: &[Setting<'v>]) -> Vec<&'v str> {
    let parameter = metadata(device, name);
    let mut values: Vec<_> = settings
        .iter()
        .map(|setting| setting.value.as_str())
        .collect();
    if values.is_empty() {
        let default = parameter.and_then(|parameter| parameter.default.as_deref());
        values.extend(default.or_else(|| fence_routes::unlisted_default(name)));
    }
    if parameter.is_some_and(|parameter| parameter.kind == ParameterKind::Boolean) {
        values.retain(|value| {
            ["1", "yes", "on", "true"]
                .iter()
                .any(|on| on.eq_ignore_ascii_case(value))
        });
        values.fill("1");
    }
    values
}
