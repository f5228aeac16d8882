//! Resolves primitives with the settings that they inherit from templates and parent resources.

pub(super) mod bundles;
mod clones;
mod kinds;
pub(crate) mod management;
pub(super) mod mounts;
mod name_patterns;
pub(super) mod operations;
pub(super) mod parameters;
pub(crate) mod paths;
pub(super) mod requirements;
pub(super) mod sap;
pub(crate) mod sbd_devices;
pub(crate) mod shared_storage;
mod tags;
pub(super) mod tree;

use std::sync::Arc;

use kinds::AgentFacts;

use super::Cluster;
use super::index::references::References;
use super::settings::{LayeredSets, PossibleSettings, SettingsByName};
use crate::cib::{
    Attr, AttributeSet, Cib, Group, Operation, Primitive, Resource, Setting, Template,
};
use crate::facts::{self, Agent, AgentNeeds};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Duration, Role, Scalar as _};

/// The timeout of an operation if none is configured (`lib/pengine/pe_actions.c`).
pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_seconds(20);

/// A primitive with its template, parent resources and agent resolved.
#[derive(Debug, Clone)]
pub struct ResolvedPrimitive<'c> {
    /// The `<primitive>` element.
    pub primitive: &'c Primitive<'c>,
    /// The template that the primitive refers to.
    pub template: Option<&'c Template<'c>>,
    /// The top-level group, clone or bundle that contains the primitive. For a member of a cloned group, this is the
    /// clone.
    pub container: Option<&'c Resource<'c>>,
    /// The cloned group that contains the primitive, if any.
    pub inner_group: Option<&'c Group<'c>>,
    /// The agent name, cached because many rules query it for every primitive.
    name: AgentName<'c>,
    known_agent: Option<Arc<Agent>>,
    /// Whether the user has supplied the metadata of `known_agent`.
    has_own_metadata: bool,
    copied_agent: Option<Arc<Agent>>,
    facts: AgentFacts,
    parameters: PossibleSettings<'c>,
    meta: PossibleSettings<'c>,
}

pub(crate) fn resolve_primitives<'c>(
    cib: &'c Cib<'c>,
    references: &References<'c>,
    agents: &[Agent],
) -> Vec<ResolvedPrimitive<'c>> {
    let mut agents = AgentCache {
        own: agents,
        by_name: HashMap::default(),
        originals: HashMap::default(),
        facts: HashMap::default(),
    };

    let mut resolved = Vec::with_capacity(cib.primitives().count());
    for resource in cib.resources() {
        let container = match resource {
            Resource::Primitive(_) => None,
            container => Some(container),
        };
        let groups: &[Group<'_>] = match resource {
            Resource::Clone(clone) | Resource::Master(clone) => &clone.groups,
            _ => &[],
        };

        for primitive in resource.primitives() {
            let inner_group = groups
                .iter()
                .find(|group| group.contains_primitive(primitive));
            let parents = Parents {
                container,
                inner_group,
            };
            let mut primitive = ResolvedPrimitive::new(primitive, parents, references);
            primitive.name = primitive.resolve_agent_name();
            agents.attach_metadata(&mut primitive);
            resolved.push(primitive);
        }
    }
    resolved
}

/// Collects the resource defaults from `rsc_defaults`.
pub(crate) fn collect_rsc_defaults<'c>(
    cib: &'c Cib<'c>,
    references: &References<'c>,
) -> SettingsByName<'c> {
    let configuration = cib.configuration.iter();
    let sections = configuration.filter_map(|it| it.rsc_defaults.as_ref());
    let sets = sections.flat_map(|section| &section.meta_attributes);
    SettingsByName::new(&LayeredSets::new(sets, None, references), references)
}

/// A cache of agent metadata, so that each agent is looked up once.
struct AgentCache<'c, 'a> {
    /// Metadata of installed agents, which overrides the built-in data.
    own: &'a [Agent],
    by_name: HashMap<AgentName<'c>, Option<Arc<Agent>>>,
    /// For each unknown agent, the packaged agent of the same type.
    originals: HashMap<AgentName<'c>, Option<Arc<Agent>>>,
    /// The facts by agent, and by whether the primitive's parameters show it to be a copy of a packaged one.
    facts: HashMap<(AgentName<'c>, bool), AgentFacts>,
}

/// An agent's class, provider and type.
pub(super) type AgentName<'c> = (&'c str, Option<&'c str>, &'c str);

impl<'c> AgentCache<'c, '_> {
    /// Attaches the agent's metadata and facts to a primitive, and interns the agent name.
    fn attach_metadata(&mut self, of: &mut ResolvedPrimitive<'c>) {
        if of.agent().is_none() {
            return;
        }

        let by_name = self.by_name.entry(of.name);
        of.name = *by_name.key();
        let own = self.own;
        let known = by_name.or_insert_with(|| {
            let name = of.agent_name();
            let own = own.iter().find(|agent| agent.name == name);
            let agent = own.cloned().map(Agent::corrected).map(Arc::new);
            agent.or_else(|| facts::shared_agent(&name).cloned())
        });
        of.known_agent.clone_from(known);
        of.has_own_metadata = known
            .as_ref()
            .is_some_and(|known| own.iter().any(|agent| agent.name == known.name));
        if of.known_agent.is_none() && of.class() == "ocf" {
            let original = self.originals.entry(of.name);
            let original =
                original.or_insert_with(|| facts::original_agent(&of.agent_name()).cloned());
            of.copied_agent = original.clone().filter(|it| has_parameters_of(of, it));
        }

        let facts = self.facts.entry((of.name, of.copied_agent.is_some()));
        of.facts = *facts.or_insert_with(|| AgentFacts::of(of));
    }
}

/// Returns whether most parameters of a primitive are those of this agent. The type alone does not prove a copy: many
/// unrelated agents are called `tomcat` or `mysql`.
fn has_parameters_of(primitive: &ResolvedPrimitive<'_>, agent: &Agent) -> bool {
    let all = primitive.parameters();
    if all.is_empty() {
        return agent.missing(std::iter::empty()).is_empty();
    }
    let known = all
        .iter()
        .filter(|it| agent.parameter_for(it.name).is_some());
    2 * known.count() > all.len()
}

/// The parent resources of a primitive.
#[derive(Clone, Copy)]
struct Parents<'c> {
    container: Option<&'c Resource<'c>>,
    inner_group: Option<&'c Group<'c>>,
}

impl<'c> Parents<'c> {
    /// Combines a primitive's `own` values with those that it inherits, from the innermost parent outwards.
    fn with_inherited(
        self,
        own: LayeredSets<'c>,
        of_group: fn(&'c Group<'c>) -> &'c [AttributeSet<'c>],
        of_container: fn(&'c Resource<'c>) -> &'c [AttributeSet<'c>],
        references: &References<'c>,
    ) -> PossibleSettings<'c> {
        let group = self.inner_group.map_or(&[][..], of_group);
        let container = self.container.map_or(&[][..], of_container);
        let layers = own
            .then(LayeredSets::new(group, None, references))
            .then(LayeredSets::new(container, None, references));
        PossibleSettings::new(&layers, references)
    }
}

impl<'c> ResolvedPrimitive<'c> {
    fn new(
        primitive: &'c Primitive<'c>,
        parents: Parents<'c>,
        references: &References<'c>,
    ) -> Self {
        let template = primitive
            .template
            .as_ref()
            .and_then(|id| references.template(id.as_str()));
        // A template's sets come before the primitive's own.
        let parameters = template
            .into_iter()
            .flat_map(|template| &template.instance_attributes)
            .chain(&primitive.instance_attributes);
        let meta = template
            .into_iter()
            .flat_map(|template| &template.meta_attributes)
            .chain(&primitive.meta_attributes);
        let parameters = LayeredSets::new(parameters, None, references);
        let meta = LayeredSets::new(meta, None, references);
        Self {
            primitive,
            template,
            container: parents.container,
            inner_group: parents.inner_group,
            name: AgentName::default(),
            known_agent: None,
            has_own_metadata: false,
            copied_agent: None,
            facts: AgentFacts::NONE,
            parameters: parents.with_inherited(
                parameters,
                |group| &group.instance_attributes,
                Resource::instance_attributes,
                references,
            ),
            meta: parents.with_inherited(
                meta,
                |group| &group.meta_attributes,
                Resource::meta_attributes,
                references,
            ),
        }
    }

    fn resolve_agent_name(&self) -> AgentName<'c> {
        let own = self.primitive.class.as_ref();
        let class = own.or_else(|| self.template?.class.as_ref());
        let class = class.map_or("", Attr::as_str);
        let provider = self
            .provider_as_written()
            .filter(|_| matches!(class, "ocf" | ""));
        (
            class,
            provider.map(Attr::as_str),
            self.agent().map_or("", Attr::as_str),
        )
    }

    pub(super) fn name_parts(&self) -> AgentName<'c> {
        self.name
    }

    /// Returns the primitive's id, or an empty string if it has none.
    pub fn id(&self) -> &'c str {
        self.primitive.id()
    }

    /// Returns the agent's class, such as `ocf` or `stonith`.
    pub fn class(&self) -> &'c str {
        self.name.0
    }

    /// Returns the agent's provider. Pacemaker ignores the attribute for classes other than `ocf` (`pcmk_get_ra_caps`
    /// in `lib/common/agents.c`).
    pub fn provider(&self) -> Option<&'c str> {
        self.name.1
    }

    /// Returns the `provider` attribute of the primitive or its template, even if the class has no providers.
    pub fn provider_as_written(&self) -> Option<&'c Attr<'c>> {
        let own = self.primitive.provider.as_ref();
        own.or_else(|| self.template?.provider.as_ref())
    }

    /// Returns the `type` attribute of the primitive or its template.
    pub fn agent(&self) -> Option<&'c Attr<'c>> {
        let own = self.primitive.kind.as_ref();
        own.or_else(|| self.template?.kind.as_ref())
    }

    /// Returns the full agent name: `class:provider:type`, or `class:type` without a provider.
    pub fn agent_name(&self) -> String {
        let (class, provider, kind) = self.name;
        match provider {
            Some(provider) => [class, provider, kind].join(":"),
            None => [class, kind].join(":"),
        }
    }

    /// Returns the agent's metadata, with its parameters and actions, or `None` if the agent is unknown.
    pub fn known_agent(&self) -> Option<&Agent> {
        self.known_agent.as_deref()
    }

    /// Returns the packaged agent that this unknown agent appears to be a copy of: it has the same type under another
    /// provider, and mostly the same parameters.
    pub fn copied_agent(&self) -> Option<&Agent> {
        self.copied_agent.as_deref()
    }

    /// Returns the metadata of the agent, or of the agent that it is [a copy of](Self::copied_agent).
    pub fn checked_agent(&self) -> Option<&Agent> {
        self.known_agent().or(self.copied_agent())
    }

    /// Returns the name of the agent, or of the agent that it is [a copy of](Self::copied_agent).
    pub fn checked_agent_name(&self) -> String {
        self.copied_agent()
            .map_or_else(|| self.agent_name(), |it| it.name.as_ref().to_owned())
    }

    /// Returns the dependencies that the [checked agent](Self::checked_agent_name) provides and requires.
    pub(crate) fn agent_needs(&self) -> Option<&'static AgentNeeds> {
        self.facts.needs
    }

    /// Returns whether this is a fence device with a cluster-glue agent. The agents of fence-agents and Pacemaker start
    /// with `fence_`, and all others belong to cluster-glue.
    ///
    /// Source: Pacemaker's `lib/fencing/st_rhcs.c`, which lists the `fence_*` programs, and `st_lha.c`, which queries
    /// libstonith for the others.
    pub fn is_of_cluster_glue(&self) -> bool {
        let agent = self.agent().map_or("", Attr::as_str);
        self.class() == "stonith" && !agent.is_empty() && !agent.starts_with("fence_")
    }

    /// Returns whether the primitive uses this agent. A `provider` of `None` matches any provider.
    pub fn is_agent(&self, class: &str, provider: Option<&str>, name: &str) -> bool {
        self.class() == class
            && (provider.is_none() || self.provider() == provider)
            && self.name.2 == name
            && self.agent().is_some()
    }

    /// Returns the effective value of a parameter, which may come from the template or a parent resource. `None` if the
    /// input does not set it; the agent's default is not filled in.
    ///
    /// If rules choose between several values, this is the first, and its [`Setting::known_value`] is `None`.
    pub fn parameter(&self, name: &str) -> Option<Setting<'c>> {
        self.parameters.get(name)
    }

    /// Returns every parameter value that may take effect, including conditional ones.
    pub fn parameters(&self) -> &[Setting<'c>] {
        self.parameters.all()
    }

    pub(crate) fn own_meta(&self, name: &str) -> Option<Setting<'c>> {
        self.meta.get(name)
    }

    /// Returns the ids by which a constraint can refer to this primitive, apart from tags: its own, its template's and
    /// its parent's.
    ///
    /// Inside a clone or bundle, only the parent's id works, because the instances have other names (tested with
    /// `crm_simulate` and a live fencer).
    pub(crate) fn constraint_ids(&self) -> impl Iterator<Item = &'c str> {
        let is_instance = matches!(
            self.container,
            Some(Resource::Clone(_) | Resource::Master(_) | Resource::Bundle(_))
        );
        let own = self.primitive.id.as_ref();
        let template = self.template.and_then(|template| template.id.as_ref());
        let group = self.inner_group.and_then(|group| group.id.as_ref());
        let container = self.container.and_then(Resource::id);
        let inner = [own, template, group];
        let inner = inner.into_iter().filter(move |_| !is_instance);
        inner.chain([container]).flatten().map(Attr::as_str)
    }

    /// Returns the id of the top-level resource, which is the only one that `rsc-pattern` is matched against.
    pub(crate) fn top_level_id(&self) -> &'c str {
        match self.container {
            Some(container) => container.id().map_or("", Attr::as_str),
            None => self.id(),
        }
    }
}

/// # Primitives: effective settings
impl<'c> Cluster<'c> {
    /// Returns every value of a parameter that may take effect. There can be several if attribute sets have rules.
    pub fn possible_parameters(&self, of: &ResolvedPrimitive<'c>, name: &str) -> Vec<Setting<'c>> {
        of.parameters.get_all(name).collect()
    }

    /// Returns the effective value of a meta-attribute: the primitive's own, or else its parent's, or else the resource
    /// default.
    pub fn meta(&self, of: &ResolvedPrimitive<'c>, name: &str) -> Option<Setting<'c>> {
        of.own_meta(name).or_else(|| self.default_meta(name))
    }

    /// Returns the default value of a meta-attribute from `rsc_defaults`.
    pub fn default_meta(&self, name: &str) -> Option<Setting<'c>> {
        self.resource_defaults.get(name)
    }

    /// Returns a meta-attribute of the primitive or its parents, ignoring `rsc_defaults`.
    pub fn own_meta(&self, of: &ResolvedPrimitive<'c>, name: &str) -> Option<Setting<'c>> {
        of.own_meta(name)
    }

    /// Returns the effective values of a meta-attribute across all primitives. Each nvpair appears once, with the first
    /// primitive that it applies to.
    pub fn metas_in_force(
        &self,
        name: &str,
    ) -> impl Iterator<Item = (&ResolvedPrimitive<'c>, Setting<'c>)> {
        let mut seen = HashSet::default();
        self.primitives().iter().filter_map(move |primitive| {
            let setting = self.meta(primitive, name)?;
            let first = seen.insert(std::ptr::from_ref(setting.pair));
            first.then_some((primitive, setting))
        })
    }

    /// Returns the `target-role` setting if it unconditionally keeps the primitive stopped.
    pub fn is_stopped(&self, of: &ResolvedPrimitive<'c>) -> Option<Setting<'c>> {
        let setting = self.meta(of, "target-role")?;
        let stopped = Role::read(setting.value.as_str()) == Ok(Role::Stopped);
        (stopped && !setting.conditional).then_some(setting)
    }

    /// Returns a primitive's own operations, followed by those of its template that it does not override.
    pub fn operations(&self, of: &ResolvedPrimitive<'c>) -> Vec<&'c Operation<'c>> {
        let list = |lists: &'c [crate::cib::Operations<'c>]| {
            let lists = lists.iter().map(|list| self.references.operations(list));
            lists.flat_map(|list| &list.operations)
        };
        let mut operations: Vec<_> = list(&of.primitive.operations).collect();
        if let Some(template) = of.template {
            for inherited in list(&template.operations) {
                if !operations
                    .iter()
                    .any(|own| own.has_same_name_and_role(inherited))
                {
                    operations.push(inherited);
                }
            }
        }
        operations
    }

    /// Returns the values in `sets` that never take effect, each with the value that overrides it. The sets must have
    /// the same kind and owner.
    pub fn hidden_settings(
        &self,
        sets: impl IntoIterator<Item = &'c AttributeSet<'c>>,
    ) -> Vec<(Setting<'c>, Setting<'c>)> {
        LayeredSets::new(sets, None, &self.references).hidden(&self.references)
    }

    /// Returns the longest operation timeout of all resources except fence devices, with its operation. The operation
    /// is `None` if the default timeout is the longest.
    pub fn longest_timeout(&self) -> (Duration, Option<&'c Operation<'c>>) {
        let default = self.default_operation_meta("timeout");
        let default = default.filter(|setting| !setting.conditional);
        let default = default.and_then(|setting| Duration::read(setting.value.as_str()).ok());
        let resources = self
            .primitives()
            .iter()
            .filter(|resource| resource.class() != "stonith");
        let operations = resources.flat_map(|resource| self.operations(resource));
        let timed = operations.filter_map(|operation| {
            let timeout = operation.timeout.as_ref()?.get().ok()?;
            Some((timeout, Some(operation)))
        });
        let default = (default.unwrap_or(DEFAULT_TIMEOUT), None);
        timed.fold(
            default,
            |longest, one| if one.0 > longest.0 { one } else { longest },
        )
    }

    /// Returns the primitive's first enabled recurring monitor.
    pub fn recurring_monitor(&self, of: &ResolvedPrimitive<'c>) -> Option<&'c Operation<'c>> {
        self.operations(of)
            .into_iter()
            .find(|operation| operation.is_recurring_monitor())
    }
}
