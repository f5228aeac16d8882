//! A configuration as Pacemaker interprets it, with option aliases, attribute sets, templates and references resolved.
//!
//! Rules query a [`Cluster`], and do not derive Pacemaker's semantics themselves. Fencing and placement are tested against the real
//! fencer and scheduler.
//!
//! Most answers are an `Option<bool>`, where `None` means that the document does not tell. Unknown never becomes false. A section
//! that is absent is unknown, not empty, and so is an empty `<nodes/>`.
//!
//! ```
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", "<resources/>");
//! let parsed = parse(&source)?;
//! // Without the options, even the default is unknown.
//! assert_eq!(Cluster::new(&parsed, None).fencing_enabled(), None);
//! # Ok::<(), cib_model::XmlError>(())
//! ```
//!
//! # Fencing
//!
//! [`Cluster::fencing_of`] answers "can this node be fenced?" in these steps:
//!
//! 1. Which nodes a device can fence, and what its agent is told to switch: [`Targets`], [`Plug`].
//! 2. Which nodes can use the device. Only location constraints count, so a node in standby can, and colocations do not matter.
//! 3. Whether the device can connect: [`Connection`].
//! 4. Which levels apply: those for the node's name, otherwise those for a matching pattern or attribute. Each becomes a
//!    [`FencingStep`]. All devices of a level must succeed; without levels, any one device is enough.
//! 5. The [`FencingVerdict`], and each [`Weakness`] that could still prevent fencing.
//!
//! [`Cluster::split`] then computes which partition survives.
//!
//! # Dependencies
//!
//! [`Cluster::needs`] matches what resources need, such as a device or a mount, with what other resources provide. It then checks
//! that chains of colocations and orders, including groups and clones, guarantee it. A need whose provider is unknown, remote or
//! ambiguous counts as met.
//!
//! # Order loops
//!
//! Order constraints, with their sets, tags and templates, become a graph of actions. Each strongly connected component gives one
//! [`OrderingLoop`], the shortest cycle in it.

mod constraints;
mod dependencies;
mod fencing;
mod index;
mod nodes;
mod options;
mod resources;
mod rules;
mod settings;
mod status;
mod upgrade;

use std::collections::BTreeSet;
use std::sync::OnceLock;

use constraints::allowed_nodes::Candidates;
pub use constraints::allowed_nodes::UnplaceableResource;
pub use constraints::colocation_conflicts::{
    AntiColocationConflict, ColocationConflict, ColocationLink,
};
pub use constraints::colocations::{Colocated, ColocatedPair};
use constraints::locations::Locations;
pub use constraints::locations::PatternMatch;
pub use constraints::ordering::{
    OrderAction, OrderKind, OrderedAction, OrderedName, Ordering, OrderingCause, OrderingLoop,
    OrderingStep,
};
pub use constraints::pattern::{pattern_groups, pattern_refusal};
pub use constraints::placement::{LocationScore, PlacementScore};
use dependencies::SetAttributes;
pub use dependencies::{AddressApart, MountedTwice, Need, NeedOrder, NeedPlace};
pub use fencing::device::host_list::{
    HostEntry, host_domain_entries, host_list_entries, host_map_entries, host_map_has_escapes,
    is_host_list_character,
};
pub use fencing::libvirt::daemons::UrisTo;
pub use fencing::libvirt::domains::FencedDomain;
pub use fencing::{
    CappedDelay, Connection, Endpoint, FenceDevice, FencingStep, FencingVerdict, HypervisorUri,
    NodeFencing, OnOwnTarget, Partition, Plug, RefusedAddress, RequestedAction, Split,
    SplitOutcome, StepDevice, Target, TargetCondition, Targets, WATCHDOG, Weakness, base_delay,
    base_delay_is_read, base_delay_may_be_map, delay_is_read, delay_uses_up_timeout,
};
use fencing::{Runners, Topology, Usable};
pub use index::layout::Layout;
use index::references::References;
use nodes::Nodes;
pub use nodes::remotes::RemoteHost;
pub use nodes::{ClusterNode, NodeKind, host_name};
pub use options::values::OptionValue;
pub use options::{
    BOOTSTRAP_OPTIONS, DEFAULT_FENCING_TIMEOUT, NoQuorumPolicy, OptionSetting, WatchdogTimeout,
};
pub use resources::ResolvedPrimitive;
pub use resources::operations::OperationValue;
pub use resources::parameters::{GivenParameter, KnownParameter};
pub use resources::sap::SapRole;
pub use resources::shared_storage::SharedStorage;
use resources::tree::Tree;
pub use resources::tree::{ClusterResource, ConstraintTarget, ResourceElement};
pub use rules::constant::DecidingConditions;
pub use rules::dates::{SpecPart, TimeSpan};
use settings::{Defaults, Layers};
pub use status::{FailCount, Failure, History, Membership, NodeStatus, UncleanReason};
pub use upgrade::Upgrade;
pub use upgrade::dropped::{DropReason, DroppedWith};
pub use upgrade::retired::{RetiredOption, UpgradeEffect};

use crate::cib::gap::Gap;
use crate::cib::query::scopes;
use crate::cib::{
    Cib, Configuration, Edits, Operation, Parsed, ScopedMeta, ScopedRule, ScopedSet, Setting,
};
use crate::facts::{self, Agent};
use crate::secrets::Secrets;
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Scalar, Version};

/// A cluster as its configuration describes it.
///
/// ```
/// use cib_model::{Cluster, SourceFile, parse};
///
/// let source = SourceFile::new(
///     "cib.xml",
///     r#"<crm_config>
///          <cluster_property_set id="cib-bootstrap-options">
///            <nvpair id="o" name="stonith-enabled" value="off"/>
///          </cluster_property_set>
///        </crm_config>"#,
/// );
/// let parsed = parse(&source)?;
/// let cluster = Cluster::new(&parsed, None);
/// assert_eq!(cluster.fencing_enabled(), Some(false));
/// # Ok::<(), cib_model::XmlError>(())
/// ```
#[derive(Debug)]
pub struct Cluster<'c> {
    /// What the document says.
    pub cib: &'c Cib<'c>,
    /// The release of Pacemaker that the configuration is judged for.
    pub version: Version,
    /// The name in the first start tag: the place of what concerns the document as a whole.
    pub root_tag: Span,
    /// The version, if it is more than a guess.
    known: Option<Version>,
    parsed: &'c Parsed<'c>,
    // What only a fix asks for, and many may. Owned, so that no lifetime is in a cell.
    ids: OnceLock<BTreeSet<String>>,
    referred_ids: OnceLock<BTreeSet<String>>,
    configured_ids: OnceLock<BTreeSet<String>>,
    // The names of attributes that some node has until it leaves.
    transient_names: OnceLock<BTreeSet<String>>,
    set_attributes: OnceLock<SetAttributes>,
    references: References<'c>,
    options: Layers<'c>,
    // The same by their names.
    option_values: Defaults<'c>,
    // Those that the release reads, by any of their names.
    spelt_options: HashMap<&'static str, Setting<'c>>,
    // What every placement depends on.
    has_health_strategy: OnceLock<bool>,
    is_symmetric: OnceLock<Option<bool>>,
    // The nodes that could run a resource, by what it needs of them.
    candidates: OnceLock<[Candidates; 3]>,
    held_sets: Vec<ScopedSet<'c>>,
    held_rules: Vec<ScopedRule<'c>>,
    // Each with the place of the first primitive that has it.
    operations_in_use: Vec<(usize, &'c Operation<'c>)>,
    alike_operations: OnceLock<index::operations::AlikeOperations>,
    resource_defaults: Defaults<'c>,
    operation_defaults: Defaults<'c>,
    nodes: Nodes<'c>,
    primitives: Vec<ResolvedPrimitive<'c>>,
    names_in_use: OnceLock<index::agents::NamesInUse>,
    tree: Tree<'c>,
    locations: Locations<'c>,
    devices: Vec<FenceDevice<'c>>,
    usable: Usable<'c>,
    // Of the parameters of all devices in a row, the numbers of those that an earlier device has too.
    repeated_fence_parameters: OnceLock<HashSet<usize>>,
    // Who may use each of the devices.
    runners: Vec<OnceLock<Runners>>,
    topology: Topology<'c>,
    // The addresses that resources hold; what only endpoints are compared with.
    address_holders: OnceLock<HashMap<String, usize>>,
    // What every way to fence any member leads through.
    endpoint_of_all: OnceLock<Option<(facts::Through, String)>>,
}

impl<'c> Cluster<'c> {
    /// The view of a document as `version` of Pacemaker reads it; without a version, as the release reads it that
    /// wrote the document (`dc-version`, else `crm_feature_set`), else the newest known.
    pub fn new(parsed: &'c Parsed<'c>, version: Option<Version>) -> Self {
        Self::with_agents(parsed, version, &[])
    }

    /// The same view, where agents as they are installed take the place of what is known of them
    /// ([`facts::agent`]), and add to it.
    pub fn with_agents(parsed: &'c Parsed<'c>, version: Option<Version>, agents: &[Agent]) -> Self {
        Self::with_layout(parsed, version, agents, || Layout::of(&parsed.cib))
    }

    /// The same view, where another thread may work out the [`Layout`] of the same document. It is asked for as late as possible.
    pub fn with_layout(
        parsed: &'c Parsed<'c>,
        version: Option<Version>,
        agents: &[Agent],
        layout: impl FnOnce() -> Layout<'c>,
    ) -> Self {
        let cib = &parsed.cib;
        let references = References::new(cib);
        let known = version.or_else(|| options::writer_version(cib));
        let version = known.unwrap_or_else(facts::newest_release);
        let primitives = resources::resolve(cib, &references, agents);
        let mut nodes = Nodes::new(cib, &primitives);
        nodes.are_listed &= !parsed.has_gap(Gap::Nodes);
        let devices = fencing::devices(&primitives, version);
        let options = options::layers(cib, &references);
        let option_values = Defaults::new(&options, &references);
        let runners = devices.iter().map(|_| OnceLock::new()).collect();
        let layout = layout();
        let mut cluster = Self {
            cib,
            version,
            known,
            root_tag: parsed.root_tag,
            parsed,
            ids: OnceLock::new(),
            referred_ids: OnceLock::new(),
            configured_ids: OnceLock::new(),
            transient_names: OnceLock::new(),
            set_attributes: OnceLock::new(),
            spelt_options: options::by_spelling(&option_values, version),
            option_values,
            options,
            has_health_strategy: OnceLock::new(),
            is_symmetric: OnceLock::new(),
            candidates: OnceLock::new(),
            held_rules: layout.held_rules,
            held_sets: layout.held_sets,
            operations_in_use: Vec::new(),
            alike_operations: OnceLock::new(),
            resource_defaults: resources::defaults(cib, &references),
            operation_defaults: resources::operations::defaults(cib, &references),
            references,
            nodes,
            primitives,
            names_in_use: OnceLock::new(),
            tree: layout.tree,
            locations: layout.locations,
            devices,
            usable: Usable::default(),
            repeated_fence_parameters: OnceLock::new(),
            runners,
            topology: layout.topology,
            address_holders: OnceLock::new(),
            endpoint_of_all: OnceLock::new(),
        };
        cluster.usable = Usable::new(&cluster);
        cluster.operations_in_use = cluster.find_operations_in_use();
        cluster
    }

    /// Whether the cluster runs this release or a later one for sure. A document that says nothing of its release is
    /// judged for the newest; but whoever plans an upgrade does not run that, and an older one may read less.
    pub fn surely_runs(&self, release: Version) -> bool {
        let named = self.cib.validate_with.as_ref();
        let schema = named.and_then(|name| facts::schema(name.as_str()));
        self.known.is_some_and(|version| version >= release)
            || self.known.is_none() && schema.is_some_and(|schema| schema.release >= release)
    }

    /// Returns the document that this is a view of.
    pub fn parsed(&self) -> &'c Parsed<'c> {
        self.parsed
    }

    /// Whether the document has the section with the cluster options, so that an option which is not there has its
    /// default.
    pub fn knows_options(&self) -> bool {
        self.knows(Gap::Options, |c| c.crm_config.is_some())
    }

    /// Whether the document has the section with the resources, so that a device which is not there does not exist.
    pub fn knows_resources(&self) -> bool {
        self.knows(Gap::Resources, |c| c.resources.is_some())
    }

    /// Whether the document has the section with the constraints, so that a ban which is not there does not exist.
    pub fn knows_constraints(&self) -> bool {
        self.knows(Gap::Constraints, |c| c.constraints.is_some())
    }

    /// Whether the document has all of a section.
    fn knows(&self, gap: Gap, has_section: impl FnOnce(&Configuration<'_>) -> bool) -> bool {
        let configuration = self.cib.configuration.as_ref();
        !self.parsed.has_gap(gap) && configuration.is_some_and(has_section)
    }

    /// No edits of the document yet: what a fix starts from.
    pub fn edits(&self) -> Edits<'c> {
        Edits::new(self.parsed.source, self.cib)
    }

    /// What must not be shown of the document.
    pub fn secrets(&self) -> Secrets<'c> {
        Secrets::of([self.parsed.source])
    }

    /// An id that nothing in the document has: the one that is wanted, or that with a number.
    pub fn free_id(&self, wanted: &str) -> String {
        let taken = self.ids.get_or_init(|| self.parsed.ids());
        let numbered = (1..).map(|number| format!("{wanted}-{number}"));
        let mut candidates = std::iter::once(wanted.to_owned()).chain(numbered);
        let free = candidates.find(|id| !taken.contains(id));
        free.unwrap_or_else(|| wanted.to_owned())
    }

    /// Whether anything refers to an element by this id, so that it cannot go.
    pub fn refers_to(&self, id: &str) -> bool {
        let referred = || self.cib.referred_ids().map(str::to_owned).collect();
        self.referred_ids.get_or_init(referred).contains(id)
    }

    /// [`Cib::held_sets`], worked out once.
    pub fn held_sets(&self) -> impl Iterator<Item = ScopedSet<'c>> + Clone {
        self.held_sets.iter().copied()
    }

    /// [`Cib::held_metas`], from the sets that are worked out already.
    pub fn held_metas(&self) -> impl Iterator<Item = ScopedMeta<'c>> {
        scopes::metas_in(self.held_sets())
    }

    /// [`Cib::held_rules`], worked out once.
    pub fn held_rules(&self) -> impl Iterator<Item = ScopedRule<'c>> + Clone {
        self.held_rules.iter().copied()
    }

    /// All primitives with what their templates and containers add.
    pub fn primitives(&self) -> &[ResolvedPrimitive<'c>] {
        &self.primitives
    }

    /// All nodes: members, remote nodes and guest nodes. None where they are not known, which an empty `<nodes/>`
    /// means too: the controller fills it when the cluster runs.
    pub fn nodes(&self) -> Option<&[ClusterNode<'c>]> {
        self.nodes.are_listed.then(|| self.nodes.all())
    }

    /// The nodes that run corosync, if they are known.
    pub fn members(&self) -> Option<Vec<&ClusterNode<'c>>> {
        let nodes = self.nodes()?;
        Some(
            nodes
                .iter()
                .filter(|node| node.kind == NodeKind::Member)
                .collect(),
        )
    }

    /// The two members of a cluster that is known to have two.
    pub fn two_members(&self) -> Option<[&ClusterNode<'c>; 2]> {
        self.members()?.try_into().ok()
    }

    /// The node of that name, also one that a resource makes where the members are not known. Node names are the same
    /// whatever the case of their letters.
    pub fn node(&self, name: &str) -> Option<&ClusterNode<'c>> {
        self.nodes.named(name)
    }

    /// The node that a device is given as a target. Where the members are not known, a target is taken to be one.
    pub fn target_node(&self, target: &Target<'c>) -> Option<ClusterNode<'c>> {
        let known = self.node(target.name).cloned();
        let assumed = || ClusterNode {
            name: target.name.into(),
            span: target.span,
            kind: NodeKind::Member,
        };
        known.or_else(|| (!self.nodes.are_listed).then(assumed))
    }

    /// All fence devices, in the order of the document.
    pub fn fence_devices(&self) -> &[FenceDevice<'c>] {
        &self.devices
    }
}

/// The value of a scalar setting, or nothing where Pacemaker would not take it.
fn read<T: Scalar>(setting: Option<Setting<'_>>) -> Option<T::Value> {
    T::read(setting?.value.as_str()).ok()
}
