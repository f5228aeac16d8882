//! Plans the devices that fence guests through their hypervisor: one per guest, or one shared device.

use cib_model::Cluster;

use super::parameter::Parameter;
use super::{parameters, shared, virsh};
use crate::agent::{Agent, Layout};
use crate::base::ids::{self, Ids};
use crate::base::membership::Membership;
use crate::diagnostic::error::Error;
use crate::plan::device::{Device, Target};
use crate::plan::existing::doubts::{CrossedDevices, crossed_devices};
use crate::plan::existing::matching::{DeviceMatcher, MatchedDevice};
use crate::spec::{Guest, Hypervisor, Spec, migration};

/// Adds the devices of all guests.
pub(in crate::plan) fn add_guest_devices(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    ids: &mut Ids,
    devices: &mut Vec<Device>,
) -> Result<(), Error> {
    let crossed = membership
        .cluster
        .map_or_default(|cluster| crossed_devices(spec, cluster));
    for wanted in wanted_devices(spec) {
        let mut device = wanted.plan_device(membership, ids, devices, &crossed)?;
        if wanted.hypervisor.agent == Agent::Virsh {
            virsh::plan_ssh_options(&mut device, wanted.hypervisor, membership.cluster);
            virsh::keep_password(&mut device, membership.cluster)?;
        }
        devices.push(device);
    }
    Ok(())
}

/// A first-level device to plan: a hypervisor and the guests that it fences.
struct WantedDevice<'s> {
    spec: &'s Spec,
    hypervisor: &'s Hypervisor,
    guests: Vec<&'s Guest>,
    /// Whether the guests migrate. They then share a device, whatever the layout.
    is_for_migration: bool,
}

/// Groups the guests into devices according to the layout, in the order of each device's first guest.
fn wanted_devices(spec: &Spec) -> Vec<WantedDevice<'_>> {
    let mut all: Vec<WantedDevice<'_>> = Vec::new();
    for guest in &spec.guests {
        let hypervisor = spec.hypervisor_of(guest);
        let is_shared = hypervisor.layout == Layout::Hypervisor || guest.migrates;
        let is_alike = |device: &&mut WantedDevice<'_>| {
            std::ptr::eq(device.hypervisor, hypervisor) && device.is_for_migration == guest.migrates
        };

        if is_shared && let Some(device) = all.iter_mut().rfind(is_alike) {
            device.guests.push(guest);
        } else {
            all.push(WantedDevice {
                spec,
                hypervisor,
                guests: vec![guest],
                is_for_migration: guest.migrates,
            });
        }
    }
    all
}

impl WantedDevice<'_> {
    /// Plans the primitive and its ban. `planned` has the devices before this one.
    fn plan_device(
        &self,
        membership: &Membership<'_, '_>,
        ids: &mut Ids,
        planned: &[Device],
        crossed: &CrossedDevices,
    ) -> Result<Device, Error> {
        let mut targets = Vec::new();
        for guest in &self.guests {
            targets.push(target_from_guest(guest, membership)?);
        }

        // A device that the cluster already has keeps its id.
        let existing = match membership.cluster {
            Some(cluster) => self.take_over(cluster, &mut targets, planned, crossed)?,
            None => None,
        };
        let id = match &existing {
            Some(device) => device.id.clone(),
            None => ids.take(&self.new_id(&targets)),
        };

        let monitor = match self.guests.first() {
            Some(guest) if self.is_per_guest() => &guest.monitor,
            _ => &self.hypervisor.monitor,
        };
        Ok(Device {
            id,
            agent: self.hypervisor.agent.name().to_owned(),
            parameters: self.parameters(&targets),
            monitor: monitor.clone(),
            bans: self.bans(&targets),
            targets,
            hypervisor: self.guests.first().map(|guest| guest.hypervisor),
            is_for_migration: self.is_for_migration,
            exists: existing.is_some(),
            foreign: existing.and_then(|device| device.foreign),
            opt_ins: Vec::new(),
            needs_target_role: false,
            needs_on_fail: Vec::new(),
        })
    }

    /// Returns the nodes on which the device gets a location constraint with the score `-INFINITY`.
    ///
    /// A device is banned from its only target, so that its monitor tests the login of a node that would use it. A device
    /// for several guests gets no ban, because each of them needs it to fence the others.
    fn bans(&self, targets: &[Target]) -> Vec<String> {
        if !self.is_per_guest() && targets.len() > 1 {
            return Vec::new();
        }
        targets.iter().map(|target| target.node.clone()).collect()
    }

    fn parameters(&self, targets: &[Target]) -> Vec<Parameter> {
        let mut parameters = parameters::agent_parameters(self.hypervisor, targets);
        if self.is_for_migration {
            parameters
                .extend(migration::PARAMETERS.map(|(name, value)| Parameter::new(name, value)));
        }
        parameters
    }

    /// Finds this device in the base, and adds the targets that it must keep.
    fn take_over(
        &self,
        cluster: &Cluster<'_>,
        targets: &mut Vec<Target>,
        planned: &[Device],
        crossed: &CrossedDevices,
    ) -> Result<Option<MatchedDevice>, Error> {
        let matcher = DeviceMatcher {
            spec: self.spec,
            hypervisor: self.hypervisor,
            name: self.id_stem(targets),
            targets,
            is_for_migration: self.is_for_migration,
            planned,
            crossed,
            cluster,
        };
        let Some(existing) = matcher.find()? else {
            return Ok(None);
        };

        if let Some(device) = cluster.fence_device(&existing.id) {
            shared::keep_existing_targets(targets, device, self.spec, cluster);
        }
        Ok(Some(existing))
    }

    fn is_per_guest(&self) -> bool {
        self.hypervisor.layout == Layout::Guest && !self.is_for_migration
    }

    fn new_id(&self, targets: &[Target]) -> String {
        if self.is_for_migration {
            ids::migration_device_id(self.hypervisor.host())
        } else {
            ids::device_id(self.id_stem(targets))
        }
    }

    /// Returns the name from which the device's id is derived: its guest or its host.
    fn id_stem<'n>(&'n self, targets: &'n [Target]) -> &'n str {
        match (self.hypervisor.layout, targets) {
            (Layout::Guest, [target, ..]) => &target.node,
            _ => self.hypervisor.host(),
        }
    }
}

/// Converts a guest to a target, with the cluster's spelling of the node name.
pub(in crate::plan) fn target_from_guest(
    guest: &Guest,
    membership: &Membership<'_, '_>,
) -> Result<Target, Error> {
    let node = membership.resolve_node_name(guest)?;
    // libvirt names are case-sensitive, so a default domain name follows the cluster's spelling of the node.
    let domain = if guest.domain_is_default {
        node.clone()
    } else {
        guest.domain.clone()
    };
    Ok(Target { node, domain })
}
