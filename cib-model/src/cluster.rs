//! A configuration as Pacemaker interprets it, with option aliases, attribute sets, templates and references resolved.
//!
//! Rules query a [`Cluster`], and do not derive Pacemaker's semantics themselves. Fencing and placement are tested against the real
//! fencer and scheduler.
//!
//! Most queries return an `Option<bool>`, where `None` means that the document does not have enough information.
//! Unknown never becomes false. A missing section is unknown, not empty, and so is an empty `<nodes/>`.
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
//! [`Cluster::fencing_of`] finds how Pacemaker would fence a node, in these steps:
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
//! Each of these decisions is made in one place:
//!
//! | decision | module |
//! |---|---|
//! | whether Pacemaker manages a resource | `resources/management` |
//! | whether a rule applies | `rules` |
//! | what depends on the time | `clock` |
//! | whether the remaining nodes have quorum | `quorum` |
//! | whether two nodes fence each other at once | `fencing/race` |
//! | what the fencer sends to an agent | `fencing/device/arguments` |
//! | which machine a device switches for a node | `fencing/device/machines` |
//! | the nodes of a document that lists none | `fencing/named_nodes` |
//! | the state after the recorded operations | `status/replay` |

pub(crate) mod acls;
#[cfg(feature = "simulation")]
pub(crate) mod changed;
pub(crate) mod clock;
mod constraints;
pub(crate) mod effective;
pub(crate) mod fencing;
mod host;
mod index;
pub(crate) mod node_files;
pub(crate) mod nodes;
#[cfg(feature = "simulation")]
pub(crate) mod objects;
pub(crate) mod options;
pub(crate) mod platform;
pub(crate) mod quorum;
pub(crate) mod release;
pub(crate) mod replication;
pub(crate) mod resources;
pub(crate) mod rules;
mod settings;
mod start_order;
pub(crate) mod status;

use std::collections::BTreeSet;
use std::sync::OnceLock;

use constraints::allowed_nodes::Candidates;
pub(crate) use constraints::allowed_nodes::NodeSet;
pub use constraints::allowed_nodes::UnplaceableResource;
pub(crate) use constraints::colocations;
pub use constraints::colocations::{Colocated, ColocatedPair};
pub use constraints::list::{ClusterConstraint, ConstraintElement};
use constraints::locations::Locations;
pub use constraints::locations::PatternMatch;
pub(crate) use constraints::ordering::is_ordered;
pub use constraints::ordering::{OrderAction, OrderKind, OrderedAction, Ordering};
pub use constraints::pattern::{pattern_groups, pattern_refusal};
pub use constraints::placement::{LocationScore, PlacementScore};
pub use fencing::device::host_list::{
    HostEntry, host_domain_entries, host_list_entries, host_map_entries, host_map_has_escapes,
    is_host_list_character,
};
pub(crate) use fencing::device::{
    arguments, host_list as host_lists, machines, plug_conflict, plug_defect, shipping,
};
pub use fencing::libvirt::daemons::UrisTo;
pub use fencing::libvirt::domains::FencedDomain;
pub use fencing::{
    CappedDelay, Connection, Endpoint, FenceDevice, FencingStep, FencingVerdict, Hypervisor,
    HypervisorUri, NodeFencing, OnOwnTarget, Partition, Plug, RefusedAddress, RequestedAction,
    Split, SplitOutcome, StepDevice, Target, TargetCondition, Targets, WATCHDOG, Weakness,
    base_delay, base_delay_is_read, base_delay_may_be_map, delay_is_read, delay_uses_up_timeout,
};
use fencing::{DeviceIndex, Executors, Topology};
pub use host::{ManagedStorage, Manager, VolumeAccess, VolumeGroup, volume_group_of};
pub(crate) use index::layout::Layout;
use index::references::References;
use nodes::Nodes;
pub use nodes::remotes::RemoteHost;
pub use nodes::set_attributes::MisnamedAttribute;
use nodes::set_attributes::SetAttributes;
pub use nodes::{ClusterNode, NodeKind, host_name};
pub use options::values::OptionValue;
pub use options::{
    BOOTSTRAP_OPTIONS, DEFAULT_FENCING_TIMEOUT, NoQuorumPolicy, OptionSetting, WatchdogTimeout,
};
pub(crate) use resources::DEFAULT_TIMEOUT;
pub use resources::ResolvedPrimitive;
pub use resources::bundles::Replica;
pub(crate) use resources::management;
pub(crate) use resources::mounts::is_filesystem;
pub use resources::operations::OperationValue;
pub use resources::parameters::{GivenParameter, KnownParameter};
pub use resources::requirements::UnmetRequirement;
pub use resources::sap::SapRole;
pub use resources::shared_storage::SharedStorage;
use resources::tree::ResourceTree;
pub use resources::tree::{ClusterResource, ConstraintTarget, ResourceElement};
pub(crate) use resources::{paths, shared_storage};
pub use rules::constant::DecidingConditions;
pub use rules::dates::{SpecPart, TimeSpan};
use settings::{LayeredSets, SettingsByName};
pub use start_order::StartOrder;
pub use status::{
    ActiveInstance, FailCount, Failure, FailureBan, FencingAttempt, FencingHistory, History,
    Membership, MissingTicket, NodeCondition, NodeStatus, OnFail, RecordedFailure, SlowOperation,
    UncleanReason,
};
#[cfg(feature = "simulation")]
pub(crate) use status::{Migration, Replay};
pub(crate) use status::{durations, recorded_failures, tickets};

use crate::cib::gap::Gap;
use crate::cib::query::scopes;
use crate::cib::{
    Cib, Configuration, Edits, Operation, Parsed, ScopedMeta, ScopedRule, ScopedSet, Setting,
};
use crate::facts::{self, Agent};
use crate::secrets::Secrets;
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::value::{DateTime, Scalar, Version};

/// A cluster configuration as one Pacemaker release interprets it.
///
/// | question | method |
/// |---|---|
/// | Which nodes are there, and which of them run corosync? | [`nodes`](Self::nodes), [`members`](Self::members) |
/// | What is the value of a node attribute? | [`node_attribute`](Self::node_attribute) |
/// | What is a cluster option set to? | [`option`](Self::option) |
/// | Is fencing enabled? | [`fencing_enabled`](Self::fencing_enabled) |
/// | What happens without quorum? | [`no_quorum_policy`](Self::no_quorum_policy) |
/// | Which resources are there, and which has this id? | [`resources`](Self::resources), [`resource`](Self::resource) |
/// | Which primitives are there, with their templates resolved? | [`primitives`](Self::primitives), [`primitive`](Self::primitive), [`resolved`](Self::resolved) |
/// | Which group, clone or bundle is a resource in? | [`container_of`](Self::container_of), [`outermost`](Self::outermost) |
/// | Which value does an agent get for a parameter? | [`ResolvedPrimitive::parameter`], [`FenceDevice::parameter`] |
/// | Which meta-attribute applies, after inheritance and defaults? | [`meta`](Self::meta) for a primitive, [`meta_of`](Self::meta_of) for any resource |
/// | Which operations does a primitive have, and is it monitored? | [`operations`](Self::operations), [`recurring_monitor`](Self::recurring_monitor) |
/// | Is a resource disabled, or promotable? | [`is_stopped`](Self::is_stopped), [`is_promotable`](Self::is_promotable) |
/// | Which constraints are there, and for which resources? | [`constraints`](Self::constraints), [`locations`](Self::locations), [`colocations`](Self::colocations), [`orders`](Self::orders), [`tickets`](Self::tickets), [`resources_of`](Self::resources_of) |
/// | May a resource run on a node, and with which score? | [`placement`](Self::placement) |
/// | What runs together, and what starts first? | [`colocated_pairs`](Self::colocated_pairs), [`orderings`](Self::orderings) |
/// | Which fence devices are there, and which can fence a node? | [`fence_devices`](Self::fence_devices), [`devices_for`](Self::devices_for) |
/// | Which devices fence a node? | [`fencing_of`](Self::fencing_of). `cib_lint::fencing::FencingCheck` also finds their mistakes |
/// | Which machine does a device switch for a node? | [`plug`](Self::plug) |
/// | Which fencing levels does a node have? | [`levels_for`](Self::levels_for) |
/// | What runs now, and what has failed? | [`active_instances`](Self::active_instances), [`recorded_failures`](Self::recorded_failures) |
/// | Is the document complete enough to conclude that something is missing? | [`knows_options`](Self::knows_options), [`knows_resources`](Self::knows_resources), [`knows_constraints`](Self::knows_constraints) |
///
/// An `Option<bool>` is `None` if the document does not decide the answer. The other methods are grouped by subject below.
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
    /// The CIB as it is written.
    pub cib: &'c Cib<'c>,
    /// The Pacemaker release that the configuration is checked for.
    pub version: Version,
    /// The span of the root element's name, used for findings about the whole document.
    pub root_tag: Span,
    /// The Pacemaker version if the caller or the document specifies it, `None` if `version` is a guess.
    pub known_version: Option<Version>,
    /// The time at which rules with dates are evaluated. Without it, their result is unknown.
    pub(crate) now: Option<DateTime>,
    parsed: &'c Parsed<'c>,
    // Caches that only fixes need, but many fixes may query. They own their strings, so that no cell has a lifetime.
    ids: OnceLock<HashSet<String>>,
    referred_ids: OnceLock<BTreeSet<String>>,
    configured_ids: OnceLock<BTreeSet<String>>,
    // The names of the transient attributes of all nodes.
    transient_names: OnceLock<BTreeSet<String>>,
    set_attributes: OnceLock<SetAttributes>,
    // The replicas of each bundle, by the index of the bundle.
    replicas: OnceLock<HashMap<usize, Vec<Replica>>>,
    references: References<'c>,
    options: LayeredSets<'c>,
    // The cluster options, indexed by name.
    option_values: SettingsByName<'c>,
    // The cluster options that the release reads, indexed by each of their aliases.
    options_by_alias: HashMap<&'static str, Setting<'c>>,
    // Cached options that every placement query depends on.
    has_health_strategy: OnceLock<bool>,
    is_symmetric: OnceLock<Option<bool>>,
    // The nodes that could run a resource, for each `NodeRequirement`.
    candidates: OnceLock<[Candidates; 3]>,
    scoped_sets: Vec<ScopedSet<'c>>,
    scoped_rules: Vec<ScopedRule<'c>>,
    // Each operation in use, with the index of the first primitive that has it.
    operations_in_use: Vec<(usize, &'c Operation<'c>)>,
    operation_kinds: OnceLock<index::operations::OperationKinds>,
    resource_defaults: SettingsByName<'c>,
    operation_defaults: SettingsByName<'c>,
    nodes: Nodes<'c>,
    primitives: Vec<ResolvedPrimitive<'c>>,
    agent_index: OnceLock<index::agents::AgentIndex>,
    tree: ResourceTree<'c>,
    locations: Locations<'c>,
    devices: Vec<FenceDevice<'c>>,
    device_index: DeviceIndex<'c>,
    // The indexes of the fence device parameters that an earlier device also has, counted across all devices.
    repeated_fence_parameters: OnceLock<HashSet<usize>>,
    // For each fence device, the nodes that may use it.
    executors: Vec<OnceLock<Executors>>,
    topology: Topology<'c>,
    // The IP addresses that resources manage, each with the index of its primitive.
    address_holders: OnceLock<HashMap<String, usize>>,
    // The endpoint that all fencing of all cluster nodes depends on, if there is one.
    common_endpoint: OnceLock<Option<(facts::Through, String)>>,
    // What a comparison with another configuration reads.
    #[cfg(feature = "simulation")]
    objects: OnceLock<Vec<objects::Object>>,
    pub(crate) node_files: node_files::NodeFiles,
    // The paths of the disks of each libvirt domain, by the names of the domain and of its file.
    pub(crate) guest_disks: HashMap<String, Vec<String>>,
}

/// # The document and its release
impl<'c> Cluster<'c> {
    /// Interprets a document as Pacemaker `version` does.
    ///
    /// Without a version, uses the release that wrote the document (`dc-version`, else `crm_feature_set`), or else the
    /// newest known release.
    pub fn new(parsed: &'c Parsed<'c>, version: Option<Version>) -> Self {
        Self::with_agents(parsed, version, &[])
    }

    /// Like [`Cluster::new`], but the metadata of the installed `agents` overrides and extends the built-in data
    /// ([`facts::agent`]).
    pub fn with_agents(parsed: &'c Parsed<'c>, version: Option<Version>, agents: &[Agent]) -> Self {
        Self::with_layout(parsed, version, agents, || Layout::of(&parsed.cib))
    }

    /// Like [`Cluster::with_agents`], but lets another thread compute the document's [`Layout`]. `layout` is called as
    /// late as possible.
    fn with_layout(
        parsed: &'c Parsed<'c>,
        version: Option<Version>,
        agents: &[Agent],
        layout: impl FnOnce() -> Layout<'c>,
    ) -> Self {
        let cib = &parsed.cib;
        let references = References::new(cib);
        let known_version = release::release_of(parsed, version).map(|(release, _)| release);
        let version = known_version.unwrap_or_else(facts::newest_release);
        let primitives = resources::resolve_primitives(cib, &references, agents);
        let mut nodes = Nodes::new(cib, &primitives, Vec::new());
        nodes.are_listed &= !parsed.has_gap(Gap::Nodes);
        let mut devices = fencing::collect_devices(&primitives, version);
        if !nodes.are_listed {
            nodes.add_named(fencing::named_nodes::find(parsed, &mut devices));
        }
        let options = options::ordered_property_sets(cib, &references);
        let option_values = SettingsByName::new(&options, &references);
        let executors = devices.iter().map(|_| OnceLock::new()).collect();
        let layout = layout();
        let mut cluster = Self {
            cib,
            version,
            known_version,
            root_tag: parsed.root_tag,
            now: None,
            parsed,
            ids: OnceLock::new(),
            referred_ids: OnceLock::new(),
            configured_ids: OnceLock::new(),
            transient_names: OnceLock::new(),
            set_attributes: OnceLock::new(),
            replicas: OnceLock::new(),
            options_by_alias: options::index_by_alias(&option_values, version),
            option_values,
            options,
            has_health_strategy: OnceLock::new(),
            is_symmetric: OnceLock::new(),
            candidates: OnceLock::new(),
            scoped_rules: layout.scoped_rules,
            scoped_sets: layout.scoped_sets,
            operations_in_use: Vec::new(),
            operation_kinds: OnceLock::new(),
            resource_defaults: resources::collect_rsc_defaults(cib, &references),
            operation_defaults: resources::operations::collect_op_defaults(cib, &references),
            references,
            nodes,
            primitives,
            agent_index: OnceLock::new(),
            tree: layout.tree,
            locations: layout.locations,
            devices,
            device_index: DeviceIndex::default(),
            repeated_fence_parameters: OnceLock::new(),
            executors,
            topology: layout.topology,
            address_holders: OnceLock::new(),
            common_endpoint: OnceLock::new(),
            #[cfg(feature = "simulation")]
            objects: OnceLock::new(),
            node_files: node_files::NodeFiles::default(),
            guest_disks: HashMap::default(),
        };
        cluster.device_index = DeviceIndex::new(&cluster);
        cluster.operations_in_use = cluster.find_operations_in_use();
        cluster
    }

    /// Returns whether the cluster is certain to run `release` or a later one.
    ///
    /// A document without version information is checked for the newest release. But a user who plans an upgrade runs
    /// an older one, which may support less.
    pub fn surely_runs(&self, release: Version) -> bool {
        let named = self.cib.validate_with.as_ref();
        let schema = named.and_then(|name| facts::schema(name.as_str()));
        self.known_version.is_some_and(|version| version >= release)
            || (self.known_version.is_none()
                && schema.is_some_and(|schema| schema.release >= release))
    }

    /// Returns the parsed document that this cluster was built from.
    pub fn parsed(&self) -> &'c Parsed<'c> {
        self.parsed
    }

    /// Returns whether the document has the complete `<crm_config>` section, so that a missing option has its default.
    pub fn knows_options(&self) -> bool {
        self.has_complete_section(Gap::Options, |c| c.crm_config.is_some())
    }

    /// Returns whether the document has the complete `<resources>` section, so that a missing resource does not exist.
    pub fn knows_resources(&self) -> bool {
        self.knows_fence_devices() && !self.parsed.has_gap(Gap::Services)
    }

    /// Returns whether the document has all fence devices, even if it may lack other resources.
    pub fn knows_fence_devices(&self) -> bool {
        self.has_complete_section(Gap::Resources, |c| c.resources.is_some())
    }

    /// Returns whether the document has the complete `<constraints>` section, so that a missing constraint does not
    /// exist.
    pub fn knows_constraints(&self) -> bool {
        self.has_complete_section(Gap::Constraints, |c| c.constraints.is_some())
    }

    /// Returns whether the document shows how its resources are grouped, cloned and constrained. A script can do that
    /// without having all resources.
    pub(crate) fn knows_relations(&self) -> bool {
        self.knows_orders() && (self.knows_resources() || self.parsed.is_script)
    }

    /// Returns whether the document has all constraints, with the true order within their sets.
    pub(crate) fn knows_orders(&self) -> bool {
        self.knows_constraints() && !self.parsed.has_gap(Gap::SetOrder)
    }

    /// Returns whether a section is present and complete.
    fn has_complete_section(
        &self,
        gap: Gap,
        has_section: impl FnOnce(&Configuration<'_>) -> bool,
    ) -> bool {
        let configuration = self.cib.configuration.as_ref();
        // A hand-typed `<cib>` with nodes and resources leaves out the sections that it does not need.
        let is_whole = |all: &Configuration<'_>| {
            self.parsed.root == crate::xml::Root::Cib
                && all.resources.is_some()
                && self.cib.nodes().next().is_some()
        };
        // Hidden options are taken to have their defaults. Without any value, not even a visible outage could be found.
        let is_hidden = self.node_files.is_filtered && gap != Gap::Options;
        !self.parsed.has_gap(gap)
            && !is_hidden
            && configuration.is_some_and(|all| has_section(all) || is_whole(all))
    }

    /// Returns an empty set of edits to the document, as the starting point of a fix.
    pub fn edits(&self) -> Edits<'c> {
        Edits::new(self.parsed.source, self.cib)
    }

    /// Returns the secrets in the document, which no output may show.
    pub fn secrets(&self) -> Secrets<'c> {
        Secrets::of([self.parsed.source])
    }

    /// Returns an id that the document does not use yet: `wanted`, with a numeric suffix if necessary.
    pub fn free_id(&self, wanted: &str) -> String {
        let taken = self.ids.get_or_init(|| self.parsed.id_values().collect());
        let numbered = (1..).map(|number| format!("{wanted}-{number}"));
        let mut candidates = std::iter::once(wanted.to_owned()).chain(numbered);
        let free = candidates.find(|id| !taken.contains(id));
        free.unwrap_or_else(|| wanted.to_owned())
    }

    /// Returns whether any element refers to this id, so that its element cannot be removed.
    pub fn refers_to(&self, id: &str) -> bool {
        let referred = || self.cib.referred_ids().map(str::to_owned).collect();
        self.referred_ids.get_or_init(referred).contains(id)
    }

    /// Returns the cached result of [`Cib::scoped_sets`].
    pub fn scoped_sets(&self) -> impl Iterator<Item = ScopedSet<'c>> + Clone {
        self.scoped_sets.iter().copied()
    }

    /// Returns the result of [`Cib::scoped_metas`], computed from the cached attribute sets.
    pub fn scoped_metas(&self) -> impl Iterator<Item = ScopedMeta<'c>> {
        scopes::metas_in(self.scoped_sets())
    }

    /// Returns the cached result of [`Cib::scoped_rules`].
    pub fn scoped_rules(&self) -> impl Iterator<Item = ScopedRule<'c>> + Clone {
        self.scoped_rules.iter().copied()
    }

    /// Returns all primitives, with the settings that they inherit from templates and parent resources.
    pub fn primitives(&self) -> &[ResolvedPrimitive<'c>] {
        &self.primitives
    }

    /// Returns all cluster nodes, remote nodes and guest nodes, or `None` if they are unknown.
    ///
    /// An empty `<nodes/>` also means unknown, because the controller fills it in when the cluster runs.
    pub fn nodes(&self) -> Option<&[ClusterNode<'c>]> {
        self.nodes.are_listed.then(|| self.nodes.all())
    }

    /// Returns the nodes that the configuration names, even if there may be others.
    pub fn known_nodes(&self) -> &[ClusterNode<'c>] {
        self.nodes.all()
    }

    /// Returns the nodes that run corosync, or `None` if they are unknown.
    pub fn members(&self) -> Option<Vec<&ClusterNode<'c>>> {
        let nodes = self.nodes()?;
        Some(
            nodes
                .iter()
                .filter(|node| node.kind == NodeKind::Member)
                .collect(),
        )
    }

    /// Returns both cluster nodes if the cluster is known to have exactly two.
    pub fn two_members(&self) -> Option<[&ClusterNode<'c>; 2]> {
        self.members()?.try_into().ok()
    }

    /// Looks up a node by name, ignoring case. Remote and guest nodes are found even if the cluster nodes are unknown.
    pub fn node(&self, name: &str) -> Option<&ClusterNode<'c>> {
        self.nodes.named(name)
    }

    /// Returns the node that a fence device's target names. If the node list is unknown, the target is assumed to be a
    /// cluster node.
    pub fn target_node(&self, target: &Target<'c>) -> Option<ClusterNode<'c>> {
        let known = self.node(target.name).cloned();
        let assumed = || ClusterNode {
            name: target.name.into(),
            span: target.span,
            kind: NodeKind::Member,
        };
        known.or_else(|| (!self.nodes.are_listed).then(assumed))
    }

    /// Returns all fence devices in document order.
    pub fn fence_devices(&self) -> &[FenceDevice<'c>] {
        &self.devices
    }
}

/// Parses the value of a scalar setting. Returns `None` if it is unset or Pacemaker would reject it.
pub(crate) fn read<T: Scalar>(setting: Option<Setting<'_>>) -> Option<T::Value> {
    T::read(setting?.value.as_str()).ok()
}
