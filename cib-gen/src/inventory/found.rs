//! The domains found on hypervisors, and the options for matching them to nodes.

use cib_model::libvirt::same_uuid;

use crate::diagnostic::error::Place;
use crate::spec::{Encryption, Hypervisor};

/// The libvirt domains of one or more hypervisors.
///
/// ```
/// use cib_gen::internal::{Inventory, Naming};
/// use cib_gen::{Agent, Hypervisor};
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

/// A hypervisor and its domains.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HypervisorDomains {
    /// The hypervisor.
    pub hypervisor: Hypervisor,
    /// Its domains, in the order in which they become guests.
    pub domains: Vec<FoundDomain>,
}

/// A libvirt domain, discovered or read from a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FoundDomain {
    /// The domain's name in libvirt.
    pub name: String,
    /// The domain's UUID, if known.
    pub uuid: Option<String>,
    /// Whether libvirt forgets the domain when it stops, so that it cannot be started again.
    pub is_transient: bool,
    /// The location of the domain's name, if it was read from a file.
    pub place: Option<Place>,
}

/// Options for matching domains to cluster nodes.
#[derive(Debug, Clone, Copy, Default)]
pub struct Naming<'n> {
    /// Explicit `node:domain` mappings, where the domain is a name or a UUID.
    pub mapping: &'n [&'n str],
    /// The names of the cluster nodes. If `None`, every domain is a node.
    pub nodes: Option<&'n [String]>,
    /// Whether the fence agent identifies domains by name or UUID. A UUID in the mapping is always kept.
    pub by: CalledBy,
    /// Whether the connections to the hypervisors must be encrypted.
    pub encryption: Encryption,
}

/// The identifier by which a fence agent refers to a domain.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CalledBy {
    /// The domain's name, which is easier to read.
    #[default]
    Name,
    /// The domain's UUID, which is unique and survives a rename.
    Uuid,
}

impl Inventory {
    /// Creates an inventory from the domains of each hypervisor.
    pub fn new(found: Vec<HypervisorDomains>) -> Self {
        Self { found }
    }

    /// Returns the names of all domains.
    pub(super) fn names(&self) -> Vec<String> {
        let domains = self.found.iter().flat_map(|found| &found.domains);
        domains.map(|domain| domain.name.clone()).collect()
    }
}

impl FoundDomain {
    /// Whether both domains have the same name or UUID.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        let uuids = self.uuid.as_ref().zip(other.uuid.as_ref());
        self.name == other.name || uuids.is_some_and(|(one, other)| same_uuid(one, other))
    }
}
