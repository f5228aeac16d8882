//! What was found on hypervisors, and how it is to be named.

use cib_model::libvirt::same_uuid;

use crate::diagnostic::error::Place;
use crate::spec::{Encryption, Hypervisor};

/// The domains of some hypervisors.
///
/// ```
/// use cib_gen::{Agent, Hypervisor, Inventory, Naming};
/// use cib_model::SourceFile;
///
/// let hypervisor = Hypervisor::new("lxc+ssh://root@192.168.122.1/", Agent::Libvirt, None);
/// let file = SourceFile::new("vm-b.xml", "<domain type='lxc'><name>vm-b</name></domain>");
/// let inventory = Inventory::of_files(hypervisor, &[file])?;
/// let spec = inventory.spec(&Naming { mapping: &["b:vm-b"], ..Naming::default() })?;
/// assert_eq!((&*spec.guests()[0].node, &*spec.guests()[0].domain), ("b", "vm-b"));
/// # Ok::<(), cib_gen::Error>(())
/// ```
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Inventory {
    pub(super) found: Vec<HypervisorDomains>,
}

/// What one hypervisor has.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(alias = "Found")]
pub struct HypervisorDomains {
    /// The hypervisor.
    pub hypervisor: Hypervisor,
    /// Its domains, in the order in which they become guests.
    pub domains: Vec<FoundDomain>,
}

/// A domain of libvirt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FoundDomain {
    /// What libvirt calls it.
    pub name: String,
    /// What it is called however it is renamed, where that is known.
    pub uuid: Option<String>,
    /// Whether libvirt forgets it when it ends, so that it cannot be started again.
    pub is_transient: bool,
    /// Where its file names it.
    pub place: Option<Place>,
}

/// How domains become nodes.
#[derive(Debug, Clone, Copy, Default)]
pub struct Naming<'n> {
    /// Nodes that are not called like their domains, each written `node:domain`, with a name or a UUID.
    pub mapping: &'n [&'n str],
    /// The nodes of the cluster. Without them every domain is one.
    pub nodes: Option<&'n [String]>,
    /// What the fence agent calls the domains that the mapping does not call otherwise.
    pub by: CalledBy,
    /// Whether the connections to the hypervisors must be encrypted.
    pub encryption: Encryption,
}

/// What a fence agent calls a domain.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CalledBy {
    /// By its name, which people can read.
    #[default]
    Name,
    /// By its UUID, which stays when the domain is renamed, and which no other domain gets.
    Uuid,
}

impl Inventory {
    /// What was found, by hypervisor.
    pub fn new(found: Vec<HypervisorDomains>) -> Self {
        Self { found }
    }

    /// What the domains are called.
    pub(super) fn names(&self) -> Vec<String> {
        let domains = self.found.iter().flat_map(|found| &found.domains);
        domains.map(|domain| domain.name.clone()).collect()
    }
}

impl FoundDomain {
    /// Whether the two are one machine, as far as that can be told.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        let uuids = self.uuid.as_ref().zip(other.uuid.as_ref());
        self.name == other.name || uuids.is_some_and(|(one, other)| same_uuid(one, other))
    }
}
