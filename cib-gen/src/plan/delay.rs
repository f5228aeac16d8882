//! Plans the fencing delays that decide which of two nodes survives a split: the one whose fencing is delayed.

use cib_model::cluster::{FenceDevice, base_delay, base_delay_may_be_map};
use cib_model::value::{Duration, Scalar as _, Score};
use cib_model::{Cluster, Version};
use foldhash::HashSet;

use super::device::{Device, is_planned};
use super::devices::parameter::{AGENT_DELAY, DELAY, DELAY_MAX, Parameter};
use super::existing::delays;
use super::options::{self, ClusterOption, quorum};
use super::topology::Topology;
use crate::base::Base;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::spec::{ClusterDelay, DELAY as USUAL, Guest, Spec};

/// The `pcmk_delay_max` of a shared device if the release has no per-node delays. It is long enough to make a tie rare,
/// and half of the default fencing timeout.
const FALLBACK_RANDOM_DELAY: &str = "30s";

/// The first release that supports `pcmk_delay_base` (`ChangeLog` of Pacemaker 1.1.18).
const DELAY_BASE_SINCE: Version = Version::new(1, 1, 18);

/// Chooses the delays that prevent a fence race between two nodes.
pub(super) struct DelayPlanner<'r, 'c> {
    pub(super) spec: &'r Spec,
    pub(super) membership: &'r Membership<'r, 'c>,
    pub(super) version: Version,
    pub(super) topology: Topology<'r, 'c>,
}

impl DelayPlanner<'_, '_> {
    /// In a two-node cluster, delays the devices that fence the protected node. With `delay-max`, gives all devices a
    /// random delay instead. If the specification states no delay, those of the cluster stay.
    pub(super) fn assign_delays(
        &self,
        devices: &mut [Device],
        notes: &mut Vec<Note>,
    ) -> Result<(), Error> {
        let spec = self.spec;
        let is_pair = members_if_two_node_cluster(self.membership, devices).is_some();
        match (&spec.delay_max, &spec.cluster_delay) {
            (Some(most), _) => self.assign_random_delays(most, devices, notes),
            (None, ClusterDelay::Random(most)) if is_pair && !spec.states_delay() => {
                self.assign_random_delays(most, devices, notes);
            }
            _ => self.assign_fixed_delays(devices, notes)?,
        }

        let Some(cluster) = self.membership.cluster else {
            return Ok(());
        };

        for device in devices {
            let Some(current) = delays::current_parameters(device, cluster) else {
                continue;
            };

            let mut values = current
                .iter()
                .filter_map(|parameter| parameter.value.as_deref());
            let has_delay = values.any(|value| Duration::read(value) != Ok(Duration::ZERO));
            let stays = if is_pair {
                !spec.states_delay() && (has_delay || spec.cluster_delay != ClusterDelay::None)
            } else {
                has_delay && !self.is_left_from_pair(device, &current)
            };
            if stays {
                let [base, random] = current;
                device
                    .parameters
                    .retain(|own| own.name != DELAY && own.name != DELAY_MAX);
                device.parameters.push(base);
                device
                    .parameters
                    .extend(random.value.is_some().then_some(random));
            }
        }
        Ok(())
    }

    /// Whether cib-gen gave the device these delays while the cluster had two nodes.
    fn is_left_from_pair(&self, device: &Device, [base, random]: &[Parameter; 2]) -> bool {
        let spec = self.spec;
        let stated = spec
            .guests
            .iter()
            .find_map(|guest| guest.delay.as_deref())
            .or(spec.delay.as_deref());
        let is_own_delay =
            |delay| delay == Duration::ZERO || Duration::read(stated.unwrap_or(USUAL)) == Ok(delay);

        device.foreign.is_none()
            && (random.value.is_none() || random.value == spec.delay_max)
            && device
                .targets
                .iter()
                .all(|target| is_own_delay(base.base_delay_for_node(&target.node, self.version)))
    }

    /// Delays the devices that fence the protected node, if there is one.
    fn assign_fixed_delays(
        &self,
        devices: &mut [Device],
        notes: &mut Vec<Note>,
    ) -> Result<(), Error> {
        let protected = self.protected_node(devices, notes);
        if let (Some((node, delay)), Some(cluster)) = (&protected, self.membership.cluster) {
            self.note_competing_delays(cluster, node, delay, devices, notes);
        }

        let mut is_first = true;
        for device in devices.iter_mut() {
            let own = protected
                .as_ref()
                .filter(|(node, _)| device.has_target(node));
            let parameters = match own {
                // The delays of one level add up, and would give a guest time to migrate between its devices.
                Some((node, delay)) if is_first || !device.is_for_migration => {
                    self.delay_parameters(device, node, delay, is_first, notes)?
                }
                _ => vec![Parameter::absent(DELAY)],
            };
            is_first &= own.is_none();
            device.parameters.extend(parameters);
        }

        let mut delays = devices.iter().filter_map(|own| own.parameter(DELAY));
        if self.version < DELAY_BASE_SINCE && delays.next().is_some() {
            for device in devices {
                device.parameters.retain(|own| own.name != DELAY);
            }
            let version = self.version.to_string();
            notes.push(Note::DelayNotRead { version });
        }
        Ok(())
    }

    /// Gives every device a random delay. The node whose fencing is delayed longer survives.
    fn assign_random_delays(&self, most: &str, devices: &mut [Device], notes: &mut Vec<Note>) {
        let helps = members_if_two_node_cluster(self.membership, devices).is_some();
        if !helps {
            notes.push(Note::RandomDelayLeftOut);
        }
        let mut delayed = HashSet::default();
        for device in devices {
            let count = delayed.len();
            delayed.extend(device.targets.iter().map(|target| target.node.clone()));
            let starts_level = !device.is_for_migration || delayed.len() > count;
            let random = if helps && starts_level {
                Parameter::new(DELAY_MAX, most)
            } else {
                Parameter::absent(DELAY_MAX)
            };
            device.parameters.extend([Parameter::absent(DELAY), random]);
        }
    }

    /// Returns the parameters that delay a device's fencing of `node`. Every level needs them: if the first fails for
    /// both nodes, as when the hosts lose contact, the next is a race again.
    fn delay_parameters(
        &self,
        device: &Device,
        node: &str,
        delay: &str,
        is_first: bool,
        notes: &mut Vec<Note>,
    ) -> Result<Vec<Parameter>, Error> {
        if let [_] = device.targets.as_slice() {
            return Ok(vec![Parameter::new(DELAY, delay)]);
        }
        if base_delay_may_be_map(self.version) {
            let map = per_node_delay(device, node, delay, self.version);
            return Ok(vec![Parameter::new(DELAY, map)]);
        }
        // The random delay of the previous level already separates the two nodes.
        if !is_first {
            return Ok(vec![Parameter::absent(DELAY)]);
        }

        let guest = self.spec.guests.iter().find(|guest| guest.delay.is_some());
        if guest.is_some() || self.spec.delay.as_ref().is_some_and(|delay| delay != USUAL) {
            let problem = Problem::DelayOfShared {
                version: self.version.to_string(),
                node: node.to_owned(),
                device: device.id.clone(),
            };
            return Err(problem.in_spec(guest.and_then(|guest| guest.span)));
        }

        notes.push(Note::LeftToChance {
            device: device.id.clone(),
        });
        Ok(vec![
            Parameter::absent(DELAY),
            Parameter::new(DELAY_MAX, FALLBACK_RANDOM_DELAY),
        ])
    }

    /// Adds notes about other delays that could keep the protected node from surviving.
    fn note_competing_delays(
        &self,
        cluster: &Cluster<'_>,
        node: &str,
        delay: &str,
        devices: &[Device],
        notes: &mut Vec<Note>,
    ) {
        if self.spec.priority_delay.is_none() && competes_with_priority(cluster, delay) {
            notes.push(Note::DelayBesidePriority);
        }
        let random = devices.iter().filter(|device| {
            let mut targets = device.targets.iter();
            targets.any(|target| target.node != *node) && has_random_delay(cluster, device)
        });
        notes.extend(random.map(|device| Note::DelayNotCertain {
            device: device.id.clone(),
        }));
    }

    /// Returns the node that should survive a split, and the delay for fencing it.
    fn protected_node(
        &self,
        devices: &[Device],
        notes: &mut Vec<Note>,
    ) -> Option<(String, String)> {
        let spec = self.spec;
        let members = members_if_two_node_cluster(self.membership, devices).unwrap_or_default();
        let is_member = |guest: &&Guest| {
            members
                .iter()
                .any(|member| member.eq_ignore_ascii_case(&guest.node))
        };

        let explicit = spec.guests.iter().find(|guest| guest.delay.is_some());
        if let Some(guest) = explicit.filter(|guest| !is_member(guest)) {
            notes.push(Note::DelayLeftOut {
                node: guest.node.clone(),
            });
            return None;
        }

        let guest = explicit.or_else(|| spec.guests.iter().find(is_member))?;

        let (node, default_delay) = match &spec.cluster_delay {
            ClusterDelay::Protects { node, delay }
                if explicit.is_none() && spec.has_guest(node) =>
            {
                (node, delay.as_str())
            }
            _ => {
                if let Some(note) = self.reason_for_no_delay(guest, devices, &members) {
                    notes.push(note);
                    return None;
                }
                (&guest.node, USUAL)
            }
        };

        let mut targets = devices.iter().flat_map(|device| &device.targets);
        let node = &targets
            .find(|target| target.node.eq_ignore_ascii_case(node))?
            .node;
        if !node.eq_ignore_ascii_case(&guest.node) {
            notes.push(Note::SurvivorStays { node: node.clone() });
        }
        let delay = guest
            .delay
            .as_deref()
            .or(spec.delay.as_deref())
            .unwrap_or(default_delay);
        Some((node.clone(), delay.to_owned()))
    }

    /// Returns a note if something else already decides a split, so that `guest` gets no delay.
    fn reason_for_no_delay(
        &self,
        guest: &Guest,
        devices: &[Device],
        members: &[String],
    ) -> Option<Note> {
        let cluster = self.membership.cluster;
        if let Some(other) =
            cluster.and_then(|cluster| self.unplanned_device_with_delay(cluster, devices, members))
        {
            return Some(Note::DelayElsewhere {
                device: other.id().to_owned(),
            });
        }
        if guest.delay.is_none()
            && self.membership.has_quorum_device()
            && !quorum::is_ignored(self.spec, cluster)
        {
            return Some(Note::QuorumDeviceDecides);
        }
        if self.spec.states_delay() {
            return None;
        }

        // `parameters = { delay = "10" }` for the hypervisor of one node.
        let agent_delay = |device: &&Device| {
            device
                .parameter(AGENT_DELAY)
                .and_then(|text| Duration::read(text).ok())
                .unwrap_or(Duration::ZERO)
        };
        let first_level = devices.iter().filter(|device| {
            device.hypervisor.is_some()
                && !device.is_for_migration
                && members.iter().any(|member| device.has_target(member))
        });
        if let Some(slowest) = first_level.clone().max_by_key(agent_delay)
            && first_level
                .clone()
                .any(|device| agent_delay(&device) < agent_delay(&slowest))
        {
            return Some(Note::DelayElsewhere {
                device: slowest.id.clone(),
            });
        }

        let cluster = cluster?;
        let overrides_priority = self.spec.priority_delay.is_none()
            && competes_with_priority(cluster, USUAL)
            && !has_no_priorities(cluster);
        overrides_priority.then_some(Note::PriorityDecides)
    }

    /// Returns a device that stays outside the plan, and whose delay decides a split. It counts only if Pacemaker is
    /// certain to use it first: without levels, it can choose a planned device instead.
    fn unplanned_device_with_delay<'d, 'c>(
        &self,
        cluster: &'d Cluster<'c>,
        devices: &[Device],
        members: &[String],
    ) -> Option<&'d FenceDevice<'c>> {
        let mut others = cluster
            .fence_devices()
            .iter()
            .filter(|device| !is_planned(device, devices));
        others.find(|device| {
            members.iter().any(|member| {
                let delay = cluster.delay_with_agent(device, member);
                device.can_fence(member) != Some(false)
                    && self
                        .topology
                        .is_tried_no_later_than_planned(device.id(), devices, member)
                    && delay.is_some_and(|(_, most)| most > Duration::ZERO)
            })
        })
    }
}

/// Builds a per-node `pcmk_delay_base` value, such as `a2:0s;a:10s`.
///
/// Releases before 3.0.2 match names by prefix, so `a` would also apply to `a2`. The first match wins, so such nodes
/// come first with `0s`.
fn per_node_delay(device: &Device, node: &str, delay: &str, version: Version) -> String {
    let own = format!("{node}:{delay}");
    let others = device.targets.iter().filter(|target| target.node != node);
    let alike = others
        .filter(|target| base_delay(&own, &target.node, version) > Duration::ZERO)
        .map(|target| format!("{}:0s", target.node));
    let entries: Vec<_> = alike.chain([own.clone()]).collect();
    entries.join(";")
}

/// Returns the member names if the cluster has exactly two members.
fn members_if_two_node_cluster(
    membership: &Membership<'_, '_>,
    devices: &[Device],
) -> Option<Vec<String>> {
    let count = membership.count();
    if count.is_some_and(|count| count != 2) {
        return None;
    }
    let members = member_names(membership, devices);
    (members.len() == 2 || count.is_some()).then_some(members)
}

/// Returns the member names. If they are unknown, uses the guests and the targets of existing devices.
pub(super) fn member_names(membership: &Membership<'_, '_>, devices: &[Device]) -> Vec<String> {
    if let Some(members) = membership.members() {
        return members;
    }

    let mut members: Vec<String> = Vec::new();
    let planned = devices.iter().flat_map(|device| &device.targets);
    let theirs = membership
        .cluster
        .into_iter()
        .flat_map(Cluster::fence_devices)
        // Skip planned devices, whose targets may change.
        .filter(|device| !is_planned(device, devices))
        .flat_map(FenceDevice::known_targets);

    let names = planned
        .map(|target| target.node.as_str())
        .chain(theirs.map(|target| target.name));
    for name in names {
        if !members
            .iter()
            .any(|member| member.eq_ignore_ascii_case(name))
        {
            members.push(name.to_owned());
        }
    }
    members
}

/// Adds a note for each existing device that loses its delay.
pub(super) fn note_removed(cluster: &Cluster<'_>, devices: &[Device], notes: &mut Vec<Note>) {
    let without = devices.iter();
    for device in without.filter(|device| device.parameter(DELAY).is_none()) {
        let waits = device.existing_device(cluster).is_some_and(|own| {
            let delay = own.parameter(DELAY);
            let mut targets = device.targets.iter();
            delay.is_some()
                && targets
                    .any(|target| current_delay(cluster, own, &target.node) != Some(Duration::ZERO))
        });
        if waits {
            let device = device.id.clone();
            notes.push(Note::DelayRemoved { device });
        }
    }
}

/// Returns an existing device's fixed delay for a node. `None` if it is missing or invalid.
pub(crate) fn current_delay(
    cluster: &Cluster<'_>,
    own: &FenceDevice<'_>,
    node: &str,
) -> Option<Duration> {
    let setting = own.parameter(DELAY)?;
    let delays = cluster.fencing_delay(own, node);
    let whole = || Duration::read(setting.value.as_str()).ok();
    delays.map(|(base, _)| base).or_else(whole)
}

/// Whether the user gave the device a `pcmk_delay_max`, which the merge keeps.
fn has_random_delay(cluster: &Cluster<'_>, device: &Device) -> bool {
    let own = device.existing_device(cluster);
    let most = own.and_then(|own| own.parameter(DELAY_MAX));
    let most = most.and_then(|most| Duration::read(most.value.as_str()).ok());
    most.is_some_and(|most| most > Duration::ZERO)
}

/// Whether `priority-fencing-delay` is less than twice a device's delay, which Pacemaker advises against
/// (`lib/common/options.c`).
fn competes_with_priority(cluster: &Cluster<'_>, delay: &str) -> bool {
    let priority = cluster.priority_fencing_delay().milliseconds();
    let delay = Duration::read(delay).map_or(0, Duration::milliseconds);
    priority > 0 && priority < delay.saturating_mul(2)
}

const PRIORITY_DELAY: &str = "priority-fencing-delay";

/// Plans `priority-fencing-delay`, if the specification requests it.
pub(super) fn plan_priority_delay(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    notes: &mut Vec<Note>,
) -> Result<Vec<ClusterOption>, Error> {
    let Some(delay) = &spec.priority_delay else {
        return Ok(Vec::new());
    };
    if options::option_name(PRIORITY_DELAY, version).is_none() {
        let problem = Problem::NoSuchOption {
            name: PRIORITY_DELAY,
            version: version.to_string(),
        };
        return Err(problem.in_spec(None));
    }

    if base.is_some_and(|base| has_no_priorities(&base.cluster)) {
        notes.push(Note::NoPriorities);
    }
    options::plan_option(base, version, PRIORITY_DELAY, delay)
}

/// Whether there are resources but none has a `priority`, so that all nodes rank equally.
fn has_no_priorities(cluster: &Cluster<'_>) -> bool {
    let mut resources = cluster.primitives().iter();
    let mut priorities = cluster.metas_in_force("priority");
    resources.any(|primitive| primitive.class() != "stonith")
        && !priorities.any(|(_, priority)| {
            priority.conditional || Score::read(priority.value.as_str()) != Ok(Score::ZERO)
        })
}
