//! The host lists of fence devices, diagnosed once. Rules read targets through these queries, so that none interprets the
//! pieces of a malformed list.

use std::sync::Arc;

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{FenceDevice, FencedDomain, HostEntry, Plug};
use foldhash::{HashMap, HashSet};

use crate::context::Context;
use crate::host_lists::MalformedList;
use crate::host_lists::evidence::{WrongTarget, node_names};
use crate::host_lists::syntax::Mistake;

/// The diagnoses of all lists.
#[derive(Debug, Default)]
pub(super) struct Diagnoses<'c> {
    /// A list that several devices share appears once.
    malformed: Vec<MalformedList<'c>>,
    /// The ids of the devices whose targets are not those that their author intended.
    broken: HashSet<&'c str>,
    /// The evidence against well-formed lists, by the id of the device.
    wrong_targets: HashMap<&'c str, WrongTarget<'c>>,
}

impl<'c> Diagnoses<'c> {
    fn new(cluster: &'c Cluster<'c>) -> Self {
        let mut diagnoses = Self::default();
        let mut seen = HashSet::default();
        let names = node_names(cluster);

        for device in cluster.fence_devices() {
            let settings = device.parameters().iter().copied();
            for list in settings.filter_map(|setting| MalformedList::new(cluster, device, setting))
            {
                if list.mistake != Mistake::UpperCase {
                    diagnoses.broken.insert(device.id());
                }
                if seen.insert(std::ptr::from_ref(list.setting.pair)) {
                    diagnoses.malformed.push(list);
                }
            }

            // An id that two devices share is evidence for neither.
            if !cluster
                .fence_device(device.id())
                .is_some_and(|first| std::ptr::eq(first, device))
            {
                diagnoses.wrong_targets.remove(device.id());
            } else if !diagnoses.broken.contains(device.id())
                && let Some(wrong) = WrongTarget::new(cluster, device, &names)
            {
                diagnoses.broken.insert(device.id());
                diagnoses.wrong_targets.insert(device.id(), wrong);
            }
        }
        diagnoses
    }
}

impl<'c> Context<'c> {
    fn diagnoses(&self) -> &Arc<Diagnoses<'c>> {
        let known = &self.cache.host_lists;
        known.get_or_init(|| Arc::new(Diagnoses::new(self.cluster)))
    }

    /// Returns the lists that have a mistake.
    pub(crate) fn malformed_lists(&self) -> impl Iterator<Item = MalformedList<'c>> + use<'c> {
        self.diagnoses().malformed.clone().into_iter()
    }

    /// Returns the evidence that the only target of a device is not the node that it switches.
    pub(crate) fn wrong_target(&self, device: &FenceDevice<'_>) -> Option<WrongTarget<'c>> {
        self.diagnoses().wrong_targets.get(device.id()).cloned()
    }

    /// Returns whether a device has a list whose entries are not those that its author intended.
    pub(crate) fn has_broken_list(&self, device: &FenceDevice<'_>) -> bool {
        self.diagnoses().broken.contains(device.id())
    }

    /// Returns [`Cluster::host_domain_lists`] without the devices that have a broken list.
    pub(crate) fn intact_domain_lists(
        &self,
    ) -> impl Iterator<Item = (&'c FenceDevice<'c>, Setting<'c>, Vec<HostEntry<'c>>)> + use<'c>
    {
        let diagnoses = Arc::clone(self.diagnoses());
        let lists = self.cluster.host_domain_lists();
        lists.filter(move |(device, ..)| !diagnoses.broken.contains(device.id()))
    }

    /// Returns [`Cluster::plugs`], or none if the device has a broken list.
    pub(crate) fn intact_plugs(&self, device: &FenceDevice<'c>) -> Vec<Plug<'c>> {
        let plugs = (!self.has_broken_list(device)).then(|| self.cluster.plugs(device));
        plugs.unwrap_or_default()
    }

    /// Returns [`Cluster::fenced_machines`] without the devices that have a broken list.
    pub(crate) fn intact_domains(&self) -> Vec<FencedDomain<'c, 'c>> {
        let mut domains = self.cluster.fenced_machines();
        domains.retain(|domain| !self.has_broken_list(domain.device));
        domains
    }
}
