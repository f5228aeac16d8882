//! Plans the fallback devices for when a hypervisor cannot fence its guests: a device that fences the host, or SBD.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;

use super::first_level::target_from_guest;
use super::parameter::{HOST_LIST, HOST_MAP, Parameter};
use super::parameters::host_map;
use super::shared::keep_existing_targets;
use crate::base::ids::{self, Ids};
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::plan::delay::member_names;
use crate::plan::device::{Device, Target, is_planned};
use crate::plan::existing::{matching, ownership};
use crate::spec::{Hypervisor, Monitor, SBD_AGENT, SBD_NAME, Sbd, SecondLevel, Spec};

/// Appends the second-level devices to the first-level ones.
pub(in crate::plan) fn add_second_level_devices(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    ids: &mut Ids,
    devices: &mut Vec<Device>,
) -> Result<(), Error> {
    for (at, hypervisor) in spec.hypervisors.iter().enumerate() {
        let Some(second) = &hypervisor.second_level else {
            continue;
        };

        let mut earlier = spec.hypervisors.iter().take(at);
        if earlier.any(|other| other.is_same_machine_as(hypervisor)) {
            continue;
        }

        let wanted = hypervisor_device(spec, hypervisor, second, membership)?;
        if wanted.targets.is_empty() {
            continue;
        }
        if all_members_on_host(membership, devices, &wanted) {
            let host = hypervisor.host().to_owned();
            return Err(Problem::NobodyOutside { host }.in_spec(second.span));
        }

        let device = wanted.plan_device(spec, membership.cluster, ids, devices)?;
        devices.push(device);
    }

    if let Some(Sbd::Disks {
        devices: disks,
        monitor,
        ..
    }) = &spec.sbd
    {
        let wanted = sbd_device(spec, disks, monitor, membership)?;
        devices.push(wanted.plan_device(spec, membership.cluster, ids, devices)?);
    }
    Ok(())
}

/// A second-level device to plan, before it is matched with the base.
struct WantedDevice<'s> {
    agent: &'s str,
    /// The preferred id. It gets a numeric suffix if it is taken.
    id: String,
    targets: Vec<Target>,
    parameters: Vec<Parameter>,
    monitor: Monitor,
    /// The hypervisor that the device switches off, or `None` for SBD.
    host: Option<&'s Hypervisor>,
    plug: Option<&'s str>,
}

fn hypervisor_device<'s>(
    spec: &'s Spec,
    hypervisor: &'s Hypervisor,
    second: &'s SecondLevel,
    membership: &Membership<'_, '_>,
) -> Result<WantedDevice<'s>, Error> {
    let guests = spec
        .guests
        .iter()
        .filter(|guest| spec.hypervisor_of(guest).is_same_machine_as(hypervisor));
    let targets = guests
        .map(|guest| target_from_guest(guest, membership))
        .collect::<Result<Vec<_>, _>>()?;
    let own = second.parameters.iter();
    let parameters: Vec<_> = own
        .map(|(name, value)| Parameter::new(name, value))
        .collect();
    Ok(WantedDevice {
        agent: &second.agent,
        id: ids::host_device_id(hypervisor.host()),
        parameters,
        monitor: second.monitor.clone(),
        host: Some(hypervisor),
        plug: second.plug.as_deref(),
        targets,
    })
}

fn sbd_device<'s>(
    spec: &Spec,
    disks: &[String],
    monitor: &Monitor,
    membership: &Membership<'_, '_>,
) -> Result<WantedDevice<'s>, Error> {
    let targets = spec
        .distinct_guests()
        .map(|guest| target_from_guest(guest, membership))
        .collect::<Result<Vec<_>, _>>()?;
    let parameters = vec![Parameter::new("devices", disks.join(","))];
    Ok(WantedDevice {
        agent: SBD_AGENT,
        id: ids::device_id(SBD_NAME),
        targets,
        parameters,
        monitor: monitor.clone(),
        host: None,
        plug: None,
    })
}

/// Returns the parameters that list the targets: `pcmk_host_map` if they share a plug, otherwise `pcmk_host_list`.
fn target_parameters(targets: &[Target], plug: Option<&str>) -> [Parameter; 2] {
    let nodes = targets.iter().map(|target| target.node.as_str());
    let Some(plug) = plug else {
        let list = nodes.collect::<Vec<_>>().join(" ");
        return [Parameter::new(HOST_LIST, list), Parameter::absent(HOST_MAP)];
    };
    let map = host_map(nodes.map(|node| (node, plug)));
    [map, Parameter::absent(HOST_LIST)]
}

impl WantedDevice<'_> {
    fn plan_device(
        mut self,
        spec: &Spec,
        cluster: Option<&Cluster<'_>>,
        ids: &mut Ids,
        planned: &[Device],
    ) -> Result<Device, Error> {
        let known = match cluster {
            Some(cluster) => self.find_generated_device(spec, cluster, planned)?,
            None => None,
        };
        if let (Some(id), Some(cluster)) = (&known, cluster)
            && let Some(current) = cluster.fence_device(id)
        {
            keep_existing_targets(&mut self.targets, current, spec, cluster);
        }
        self.parameters
            .extend(target_parameters(&self.targets, self.plug));
        let bans = match self.host {
            // The guests go down with their host, so none of them may run its device.
            Some(_) => self
                .targets
                .iter()
                .map(|target| target.node.clone())
                .collect(),
            // Any surviving node must be able to write a fencing message for any other.
            None => Vec::new(),
        };
        Ok(Device {
            hypervisor: None,
            is_for_migration: false,
            exists: known.is_some(),
            foreign: None,
            id: known.unwrap_or_else(|| ids.take(&self.id)),
            agent: self.agent.to_owned(),
            targets: self.targets,
            parameters: self.parameters,
            monitor: self.monitor,
            bans,
            opt_ins: Vec::new(),
            needs_target_role: false,
            needs_on_fail: Vec::new(),
        })
    }

    /// Returns the id of the matching device that cib-gen created earlier. Fails if another device with the same agent
    /// can fence one of the guests.
    fn find_generated_device(
        &self,
        spec: &Spec,
        cluster: &Cluster<'_>,
        planned: &[Device],
    ) -> Result<Option<String>, Error> {
        let mut owned: Option<String> = None;
        for device in cluster.fence_devices() {
            if device.agent() != self.agent || is_planned(device, planned) {
                continue;
            }

            let is_ours = match self.host {
                Some(host) => ownership::is_id_for_host(device, host, spec, ids::host_device_id),
                None => ids::is_numbered_id(device.id(), &self.id),
            };
            // The device of a guest's old hypervisor loses that guest.
            if (!is_ours || owned.is_some()) && ownership::is_surely_generated(device, cluster) {
                continue;
            }
            let Some(node) = self
                .first_shared_target(device)
                .or_else(|| is_ours.then_some(""))
            else {
                continue;
            };

            match reason_not_reusable(device, is_ours, owned.is_some()) {
                None => owned = Some(device.id().to_owned()),
                Some(reason) => return Err(matching::foreign_device_error(device, node, reason)),
            }
        }
        Ok(owned)
    }

    /// Returns the first target that an existing device may be able to fence.
    fn first_shared_target(&self, device: &FenceDevice<'_>) -> Option<&str> {
        let mut nodes = self.targets.iter().map(|target| target.node.as_str());
        nodes.find(|node| device.can_fence(node) != Some(false))
    }
}

/// Returns the reason why a matching device cannot be reused, or `None` if it can.
fn reason_not_reusable(
    device: &FenceDevice<'_>,
    is_ours: bool,
    is_another: bool,
) -> Option<&'static str> {
    matching::foreign_reason(device, is_ours)
        .map(|(reason, _)| reason)
        .or_else(|| matching::unpredictable_reason(device))
        .or(is_another.then_some(matching::DUPLICATE_REASON))
}

/// Whether all members run on the host that the device fences, so that none could use it.
fn all_members_on_host(
    membership: &Membership<'_, '_>,
    devices: &[Device],
    wanted: &WantedDevice<'_>,
) -> bool {
    let inside = |node: &String| {
        wanted
            .targets
            .iter()
            .any(|target| target.node.eq_ignore_ascii_case(node))
    };
    member_names(membership, devices).iter().all(inside)
}
