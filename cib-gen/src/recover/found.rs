//! Converts the fence devices and options of a cluster into a specification.

#[cfg(feature = "cli")]
pub(crate) mod doubtful;
#[cfg(feature = "cli")]
pub(crate) mod draft;
mod second;
mod time;
mod way;

use cib_model::cib::{FencingLevel, Setting};
use cib_model::cluster::FenceDevice;
use cib_model::secrets::has_secret;
use cib_model::value::{Duration, Scalar as _};
use cib_model::{Cluster, facts};
use cib_rules::internal::{IntendedList, node_of_copy};
use time::{accepted_duration, recover_monitor};
use way::ExistingDevice;

use crate::agent::{Agent, Layout};
use crate::base::ids;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::plan::existing::delays::node_delays;
use crate::plan::existing::doubts::CrossedDevices;
use crate::plan::existing::matching::unpredictable_reason;
use crate::plan::existing::targets::{has_no_list, targets_of};
use crate::plan::{DELAY, DELAY_MAX, FENCING_TIMEOUT, is_named_for_host};
use crate::spec::hypervisor::address;
use crate::spec::hypervisor::parameters::{self, KEPT_PASSWORD};
use crate::spec::time::{
    check_delay, check_delay_max, check_fencing_timeout, check_priority_delay,
};
use crate::spec::{
    DELAY as USUAL, Encryption, Guest, Hypervisor, NO_QUORUM_POLICY, Policy, Spec, migration,
    ssh_options,
};

const PRIORITY: &str = "priority-fencing-delay";

impl Spec {
    /// Derives a specification from a cluster's fencing, with notes about what it omits. It includes non-default delays
    /// and monitors, but never secrets.
    ///
    /// # Errors
    ///
    /// [`Problem::NoDevices`] if no device fences a libvirt guest, and [`Problem::NotSaid`] if none of these devices
    /// can be expressed.
    pub(crate) fn from_cluster(cluster: &Cluster<'_>) -> Result<(Self, Vec<Note>), Error> {
        let (spec, left_out, notes) = read_devices(cluster);
        if spec.guests.is_empty() {
            let error = left_out
                .into_iter()
                .next()
                .map(|(device, problem)| problem.at(Input::Base, device.device.span()));
            return Err(error.unwrap_or_else(|| Problem::NoDevices.in_spec(None)));
        }
        complete(spec, notes, cluster)
    }
}

/// The devices that a specification cannot express, each with the reason.
type LeftOut<'f, 'c> = Vec<(ExistingDevice<'f, 'c>, Problem)>;

/// Derives the hypervisors and guests, and notes about the settings that they cannot express.
fn read_devices<'f, 'c>(cluster: &'f Cluster<'c>) -> (Spec, LeftOut<'f, 'c>, Vec<Note>) {
    let mut spec = Spec::empty();
    let mut notes = Vec::new();
    let mut left_out = Vec::new();
    for device in cluster.fence_devices() {
        let Some(agent) = Agent::named(device.agent()) else {
            continue;
        };

        let found = ExistingDevice {
            device,
            agent,
            cluster,
        };
        match found.add_to_spec(&spec, &mut notes) {
            Ok(with) => spec = with,
            Err(reason) => {
                let id = device.id().to_owned();
                let problem = Problem::NotSaid { id, reason };
                notes.push(Note::NotSaid(problem.to_string()));
                left_out.push((found, problem));
            }
        }
    }

    (spec, left_out, notes)
}

/// Adds the second levels, delays and options.
fn complete(
    mut spec: Spec,
    mut notes: Vec<Note>,
    cluster: &Cluster<'_>,
) -> Result<(Spec, Vec<Note>), Error> {
    spec.sort_guests();
    spec.check_migration()?;
    second::recover_second_levels(&mut spec, cluster, &mut notes);
    spec.delay_max = common_random_delay(&spec, cluster);
    recover_delay(&mut spec, cluster);
    spec.priority_delay = duration_option(cluster, PRIORITY, check_priority_delay);
    let twice = spec.longest_delay().milliseconds().saturating_mul(2);
    let long = |text: &String| Duration::read(text).is_ok_and(|own| own.milliseconds() >= twice);
    spec.priority_delay = spec.priority_delay.filter(long);
    spec.fencing_timeout = duration_option(cluster, FENCING_TIMEOUT, check_fencing_timeout);
    spec.no_quorum_policy = recover_no_quorum_policy(cluster);
    Ok((spec, notes))
}

impl ExistingDevice<'_, '_> {
    /// Returns a copy of the specification with this device added, or the reason why it cannot be expressed.
    fn add_to_spec(&self, spec: &Spec, notes: &mut Vec<Note>) -> Result<Spec, String> {
        if let Some(reason) = unpredictable_reason(self.device) {
            return Err(reason.to_owned());
        }
        // Only a draft has the evident meaning, because the user must confirm it.
        if let Some(list) = IntendedList::of(self.cluster, self.device) {
            return Err(format!("its `{}` is malformed", list.parameter));
        }

        let mut targets = targets_of(self.device, self.cluster);
        if targets.is_empty() {
            return Err("its targets are unknown: add `pcmk_host_map` to the device".to_owned());
        }

        // A list often still names nodes that have left the cluster.
        targets.retain(|target| {
            self.cluster.nodes().is_none() || self.cluster.node(&target.node).is_some()
        });
        if targets.is_empty() {
            return Err("none of its targets is a cluster node".to_owned());
        }

        if node_of_copy(self.cluster, self.device).is_some() {
            return Err("another device has the same target".to_owned());
        }

        let uri = self.uri()?;
        let (mut parameters, secrets) = self.parameters(&uri);
        let is_for_migration = targets
            .iter()
            .all(|target| self.has_other_host(&target.node));
        if targets
            .iter()
            .any(|target| self.has_other_host(&target.node))
        {
            parameters.retain(|(name, _)| {
                migration::PARAMETERS
                    .iter()
                    .all(|(managed, _)| managed != name)
            });
        }
        let monitor = recover_monitor(self.device);
        let mut hypervisor = Hypervisor {
            uri,
            agent: self.agent,
            layout: if is_for_migration {
                self.agent.default_layout()
            } else {
                self.layout()
            },
            parameters,
            monitor: monitor.clone(),
            second_level: None,
        };
        share_xvm_host(&mut hypervisor, spec);
        let refused = |error: Error| error.to_string();
        let mut spec = spec.clone();
        let known = spec
            .hypervisors
            .iter()
            .enumerate()
            .find(|(_, own)| can_share_table(own, &hypervisor, is_for_migration));
        let at = match known {
            Some((at, _)) => at,
            None => spec
                .add_hypervisor(hypervisor, Encryption::Optional, None)
                .map_err(refused)?,
        };

        for target in &targets {
            let node = node_spelling(&target.node, self.cluster);
            let domain = target.domain.clone();
            let guest = Guest {
                domain_is_default: domain == node,
                node,
                domain,
                hypervisor: at,
                monitor: monitor.clone(),
                delay: None,
                migrates: self.has_other_host(&target.node),
                span: None,
            };
            spec.add(guest).map_err(refused)?;
        }

        if has_no_list(self.device) {
            notes.push(Note::TargetsAssumed {
                device: self.device.id().to_owned(),
                nodes: targets.into_iter().map(|target| target.node).collect(),
            });
        }
        notes.extend(secrets.into_iter().map(|parameter| Note::SecretNotSaid {
            device: self.device.id().to_owned(),
            parameter,
        }));
        Ok(spec)
    }

    /// Whether another `fence_virsh` device fences the node through another hypervisor, as for a guest that migrates.
    fn has_other_host(&self, node: &str) -> bool {
        let host = |device| self.cluster.endpoint(device).map(|endpoint| endpoint.host);
        self.agent == Agent::Virsh
            && self.cluster.fence_devices().iter().any(|other| {
                other.agent() == self.device.agent()
                    && other.target(node).is_some()
                    && host(other) != host(self.device)
            })
    }

    fn has_one_of_several_nodes(&self) -> bool {
        targets_of(self.device, self.cluster).len() == 1 && !self.cluster.has_one_node()
    }

    fn layout(&self) -> Layout {
        match self.device.only_target() {
            _ if !has_no_list(self.device) && targets_of(self.device, self.cluster).len() > 1 => {
                Layout::Hypervisor
            }
            Some(only) if ids::is_device_id(self.device.id(), only.name) => Layout::Guest,
            Some(_) if !is_named_for_host(self.device, self.cluster) => Layout::Guest,
            None if self.cluster.fixed_plug(self.device).is_some()
                || self.has_one_of_several_nodes() =>
            {
                Layout::Guest
            }
            _ => Layout::Hypervisor,
        }
    }

    /// Returns the device's extra parameters, and the names of the secret ones, which are omitted.
    fn parameters(&self, uri: &str) -> (Vec<(String, String)>, Vec<String>) {
        let mut settings = self.device.parameters().to_vec();
        settings.retain(|setting| {
            !way::is_in_uri(uri, self.agent, setting)
                && !ssh_options::are_generated(setting.value.as_str())
                && !is_noop_action(setting)
                && parameters::check_name(self.agent, setting.name).is_ok()
        });
        let is_secret = |setting: &Setting<'_>| {
            setting.is_hidden() || has_secret(setting.name, setting.value.as_str())
        };
        let (secrets, others): (Vec<_>, Vec<_>) = settings.into_iter().partition(is_secret);
        let mut others: Vec<_> = others
            .iter()
            .map(|own| (own.name.to_owned(), own.value.as_str().to_owned()))
            .collect();
        if self.agent == Agent::Virt && !self.has_transport() {
            let (name, value) = address::CHANNEL;
            others.push((name.to_owned(), value.to_owned()));
        }

        for secret in &secrets {
            // The agent needs a login, so the specification must say that the device has one.
            if parameters::is_kept_password(self.agent.name(), secret.name, KEPT_PASSWORD) {
                others.push((secret.name.to_owned(), KEPT_PASSWORD.to_owned()));
            }
        }

        others.sort();
        let secrets = secrets.iter().map(|own| own.name.to_owned());
        (others, secrets.collect())
    }
}

/// Whether the setting overrides a fence action with one that leaves the node running.
fn is_noop_action(setting: &Setting<'_>) -> bool {
    ["pcmk_reboot_action", "pcmk_off_action"].contains(&setting.name)
        && facts::leaves_node_running(setting.value.as_str())
}

/// Returns the configuration's spelling of a node name. `hostlist` is the last resort, because it is always in lower
/// case.
fn node_spelling(name: &str, cluster: &Cluster<'_>) -> String {
    if let Some(node) = cluster.node(name) {
        return node.name.to_string();
    }
    let bans = cluster.cib.locations();
    let bans = bans.filter_map(|own| Some(own.node.as_ref()?.as_str()));
    let levels = cluster.cib.fencing_levels();
    let levels = levels.filter_map(|own| Some(own.target.as_ref()?.as_str()));
    let targets = cluster
        .fence_devices()
        .iter()
        .flat_map(FenceDevice::known_targets);
    let listed = targets.filter(|target| target.parameter.starts_with("pcmk_"));
    let mut names = bans.chain(levels).chain(listed.map(|target| target.name));
    let found = names.find(|own| own.eq_ignore_ascii_case(name));
    found.unwrap_or(name).to_owned()
}

/// Gives a `fence_xvm` device the URI of an earlier one that asks the same `fence_virtd`. No parameter names the host.
fn share_xvm_host(hypervisor: &mut Hypervisor, spec: &Spec) {
    let mut earlier = spec.hypervisors.iter();
    if hypervisor.agent == Agent::Xvm
        && let Some(same) =
            earlier.find(|other| other.agent == Agent::Xvm && other.shares_daemon_with(hypervisor))
    {
        hypervisor.uri.clone_from(&same.uri);
    }
}

/// Whether both fit into one `[[hypervisor]]` table. A shared device needs its own table, unless its guests migrate.
fn can_share_table(one: &Hypervisor, other: &Hypervisor, is_for_migration: bool) -> bool {
    let mut alike = one.clone();
    if is_for_migration {
        alike.layout = other.layout;
        return alike == *other;
    }
    alike.monitor = other.monitor.clone();
    one.layout == Layout::Guest && alike == *other
}

/// Returns `pcmk_delay_max` if all guest devices have the same value and none has a fixed delay.
fn common_random_delay(spec: &Spec, cluster: &Cluster<'_>) -> Option<String> {
    let mut longest: Option<&str> = None;
    for device in cluster.fence_devices() {
        let mut guests = spec.guests.iter();
        // Ignore foreign and second-level devices, which do not reflect the specification.
        let keeps_usual = guests.any(|guest| {
            spec.hypervisor_of(guest).agent.name() == device.agent()
                && device.target(&guest.node).is_some()
        });
        // Only the first device of a level has a delay.
        let continues_level = |level: &&FencingLevel<'_>| {
            level
                .device_names()
                .skip(1)
                .any(|(name, _)| name == device.id())
        };
        let has_no_delay = device.parameter(DELAY_MAX).is_none();
        if !keeps_usual || (has_no_delay && cluster.levels_with(device).iter().any(continues_level))
        {
            continue;
        }

        let own = device.parameter(DELAY_MAX)?.value.as_str();
        let has_base = device.parameter(DELAY).is_some();
        if has_base || longest.is_some_and(|other| other != own) {
            return None;
        }
        longest = Some(own);
    }

    let longest = longest?;
    accepted_duration(longest, Duration::read(longest).ok()?, check_delay_max)
}

/// Returns the value of a duration option, if it is unconditional and valid in a specification.
fn duration_option(
    cluster: &Cluster<'_>,
    name: &str,
    check: impl Fn(&str) -> Result<(), Problem>,
) -> Option<String> {
    let option = cluster.option(name).filter(|own| !own.conditional)?;
    let text = option.value.as_str();
    accepted_duration(text, Duration::read(text).ok()?, check)
}

/// Recovers `pcmk_delay_base` and its guest, if it alone decides a split. A merge keeps any other delays as they are.
fn recover_delay(spec: &mut Spec, cluster: &Cluster<'_>) {
    let delays = node_delays(cluster, &CrossedDevices::default());
    let mut delayed = delays
        .iter()
        .filter(|(_, delay)| delay.base > Duration::ZERO);
    let (Some((node, own)), None) = (delayed.next(), delayed.next()) else {
        return;
    };

    let is_fixed = delays.values().all(|delay| delay.range.0 == delay.range.1);
    if !is_fixed
        || delays
            .iter()
            .any(|(other, delay)| other != node && delay.range >= own.range)
    {
        return;
    }
    let Some(at) = spec
        .guests
        .iter()
        .position(|guest| guest.node.eq_ignore_ascii_case(node))
    else {
        return;
    };

    let delay = own.base;
    let Some(text) = accepted_duration(&delay.to_string(), delay, check_delay) else {
        return;
    };

    let usual = Duration::read(USUAL);
    if at > 0 {
        spec.guests[at].delay = Some(text.clone());
    }
    // The first guest uses the top-level `delay`. For another guest, only lower it, so that the recovered delay is the longest.
    let keeps_usual = at > 0 && usual.as_ref().is_ok_and(|usual| delay >= *usual);
    if !keeps_usual && usual != Ok(delay) {
        spec.delay = Some(text);
    }
}

fn recover_no_quorum_policy(cluster: &Cluster<'_>) -> Option<Policy> {
    let option = cluster.option(NO_QUORUM_POLICY)?;
    let option = (!option.conditional).then_some(option)?;
    Policy::named(option.value.as_str())
}
