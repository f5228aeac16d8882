//! What fences guests through their hypervisors: one device for each, or one for all.

use super::{parameters, shared};
use crate::agent::Layout;
use crate::base::ids::{self, Ids};
use crate::base::membership::Membership;
use crate::diagnostic::error::Error;
use crate::plan::device::{Device, Target};
use crate::plan::existing::matching;
use crate::spec::{Guest, Hypervisor, Spec};

/// Adds the devices of all guests.
pub(in crate::plan) fn add(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    ids: &mut Ids,
    devices: &mut Vec<Device>,
) -> Result<(), Error> {
    for wanted in wanted(spec) {
        devices.push(wanted.device(membership, ids)?);
    }
    Ok(())
}

/// A device that has to be there.
struct Wanted<'s> {
    spec: &'s Spec,
    hypervisor: &'s Hypervisor,
    guests: Vec<&'s Guest>,
}

/// Every device that has to be there, each at the place of its first guest.
fn wanted(spec: &Spec) -> Vec<Wanted<'_>> {
    let mut all: Vec<Wanted<'_>> = Vec::new();
    for guest in &spec.guests {
        let hypervisor = spec.hypervisor_of(guest);
        let shared = (hypervisor.layout == Layout::Hypervisor).then(|| {
            all.iter_mut()
                .find(|own| std::ptr::eq(own.hypervisor, hypervisor))
        });
        match shared.flatten() {
            Some(own) => own.guests.push(guest),
            None => all.push(Wanted {
                spec,
                hypervisor,
                guests: vec![guest],
            }),
        }
    }
    all
}

impl Wanted<'_> {
    fn device(&self, membership: &Membership<'_, '_>, ids: &mut Ids) -> Result<Device, Error> {
        let targets = self.guests.iter().map(|guest| target(guest, membership));
        let mut targets = targets.collect::<Result<Vec<_>, _>>()?;
        let name = self.name(&targets).to_owned();
        let cluster = membership.cluster;
        let known = match cluster {
            Some(cluster) => {
                matching::find((self.spec, self.hypervisor), &name, &targets, cluster)?
            }
            None => None,
        };
        let (known, foreign) = known.map_or((None, None), |known| (Some(known.id), known.foreign));
        let current = known.as_ref().zip(cluster);
        let current = current.and_then(|(id, cluster)| Some((cluster, cluster.fence_device(id)?)));
        if let Some((cluster, current)) = current {
            shared::keep(&mut targets, current, self.spec, cluster);
        }
        let per_guest = self.hypervisor.layout == Layout::Guest;
        let monitor = match self.guests.as_slice() {
            [guest, ..] if per_guest => &guest.monitor,
            _ => &self.hypervisor.monitor,
        };
        let own = targets.iter().filter(|_| per_guest || targets.len() == 1);
        Ok(Device {
            exists: known.is_some(),
            foreign,
            id: known.unwrap_or_else(|| ids.take(&ids::device_id(&name))),
            agent: self.hypervisor.agent.name().to_owned(),
            parameters: parameters::parameters(self.hypervisor, &targets, current),
            monitor: monitor.clone(),
            bans: own.map(|target| target.node.clone()).collect(),
            targets,
        })
    }

    /// What the device is called after: its guest, or the host that it reaches.
    fn name<'n>(&'n self, targets: &'n [Target]) -> &'n str {
        match (self.hypervisor.layout, targets) {
            (Layout::Guest, [target, ..]) => &target.node,
            _ => self.hypervisor.host(),
        }
    }
}

/// The guest as the cluster writes it.
pub(in crate::plan) fn target(
    guest: &Guest,
    membership: &Membership<'_, '_>,
) -> Result<Target, Error> {
    let node = membership.name_of(guest)?;
    // Libvirt's names differ by case: what nobody named is called as the cluster writes the node.
    let domain = if guest.domain_is_default {
        node.clone()
    } else {
        guest.domain.clone()
    };
    Ok(Target { node, domain })
}
