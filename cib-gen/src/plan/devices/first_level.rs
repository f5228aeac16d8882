//! Plans the devices that fence guests through their hypervisor: one per guest, or one shared device.

use super::parameter::Parameter;
use super::{parameters, shared, virsh};
use crate::agent::{Agent, Layout};
use crate::base::ids::{self, Ids};
use crate::base::membership::Membership;
use crate::diagnostic::error::Error;
use crate::plan::device::{Device, Target};
use crate::plan::existing::matching::DeviceMatcher;
use crate::spec::{Guest, Hypervisor, Spec, migration};

/// Adds the devices of all guests.
pub(in crate::plan) fn add_guest_devices(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    ids: &mut Ids,
    devices: &mut Vec<Device>,
) -> Result<(), Error> {
    for wanted in wanted_devices(spec) {
        let mut device = wanted.plan_device(membership, ids, devices)?;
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
        let shared = (hypervisor.layout == Layout::Hypervisor || guest.migrates).then(|| {
            all.iter_mut().rfind(|own| {
                std::ptr::eq(own.hypervisor, hypervisor) && own.is_for_migration == guest.migrates
            })
        });
        match shared.flatten() {
            Some(own) => own.guests.push(guest),
            None => all.push(WantedDevice {
                spec,
                hypervisor,
                guests: vec![guest],
                is_for_migration: guest.migrates,
            }),
        }
    }
    all
}

impl WantedDevice<'_> {
    fn plan_device(
        &self,
        membership: &Membership<'_, '_>,
        ids: &mut Ids,
        planned: &[Device],
    ) -> Result<Device, Error> {
        let targets = self
            .guests
            .iter()
            .map(|guest| target_from_guest(guest, membership));
        let mut targets = targets.collect::<Result<Vec<_>, _>>()?;
        let name = self.id_stem(&targets).to_owned();
        let cluster = membership.cluster;
        let known = match cluster {
            Some(cluster) => {
                let matcher = DeviceMatcher {
                    spec: self.spec,
                    hypervisor: self.hypervisor,
                    name: &name,
                    targets: &targets,
                    is_for_migration: self.is_for_migration,
                    planned,
                    cluster,
                };
                matcher.find()?
            }
            None => None,
        };
        let (known, foreign) = known.map_or((None, None), |known| (Some(known.id), known.foreign));
        let current = known.as_ref().zip(cluster);
        let current = current.and_then(|(id, cluster)| Some((cluster, cluster.fence_device(id)?)));
        if let Some((cluster, current)) = current {
            shared::keep_existing_targets(&mut targets, current, self.spec, cluster);
        }
        let per_guest = self.hypervisor.layout == Layout::Guest && !self.is_for_migration;
        let monitor = match self.guests.as_slice() {
            [guest, ..] if per_guest => &guest.monitor,
            _ => &self.hypervisor.monitor,
        };
        let own = targets.iter().filter(|_| per_guest || targets.len() == 1);
        let mut parameters = parameters::agent_parameters(self.hypervisor, &targets);
        let id = if self.is_for_migration {
            parameters
                .extend(migration::PARAMETERS.map(|(name, value)| Parameter::new(name, value)));
            ids::migration_device_id(self.hypervisor.host())
        } else {
            ids::device_id(&name)
        };
        Ok(Device {
            hypervisor: self.guests.first().map(|guest| guest.hypervisor),
            is_for_migration: self.is_for_migration,
            exists: known.is_some(),
            foreign,
            id: known.unwrap_or_else(|| ids.take(&id)),
            agent: self.hypervisor.agent.name().to_owned(),
            parameters,
            monitor: monitor.clone(),
            bans: own.map(|target| target.node.clone()).collect(),
            targets,
            opt_ins: Vec::new(),
            needs_target_role: false,
        })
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
