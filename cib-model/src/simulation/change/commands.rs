//! Converts changes to shell commands for the user's configuration tool.

use std::cell::OnceCell;

use super::apply::new_element;
use super::definition::words::Tool;
use super::edited::ConfigIndex;
use super::element::with_element;
use super::located::{CONSTRAINTS, ElementIndex};
use super::{Change, ChangeTarget, ElementPair, constraint, crm, operation, pacemaker, pcs};
use crate::cib::{Attr, Operation, Primitive, Resource, Scope, ScopedSet};
use crate::cluster::{Cluster, ClusterResource};
use crate::secrets::has_secret;
use crate::text::hash::HashMap;
use crate::text::{Edit, Language, is_printable, shell_word};
use crate::value::placeholder::is_unknown;
use crate::value::{Duration, Scalar as _};

/// Generates the crm or pcs commands that apply changes to one configuration.
#[derive(Debug)]
pub struct Commands<'v, 'c> {
    pub(super) cluster: &'v Cluster<'c>,
    language: Language,
    index: OnceCell<ConfigIndex<'c>>,
    elements: OnceCell<ElementIndex<'c>>,
    /// The group or clone of each primitive, keyed by the primitive's id.
    containers: OnceCell<HashMap<&'c str, Container<'c>>>,
}

/// One shell command with its arguments.
pub(super) struct CommandLine {
    command: String,
    arguments: Vec<String>,
    /// Whether the arguments of a following identical command can be appended to this one.
    is_mergeable: bool,
}

impl CommandLine {
    /// Creates a command that accepts several values, so that consecutive changes can be merged into it.
    pub(super) fn mergeable(command: String, argument: String) -> Self {
        Self {
            command,
            arguments: vec![argument],
            is_mergeable: true,
        }
    }

    fn into_text(self) -> String {
        let mut text = self.command;
        for argument in &self.arguments {
            text.extend([" ", argument]);
        }
        text
    }
}

impl From<String> for CommandLine {
    fn from(command: String) -> Self {
        Self {
            command,
            arguments: Vec::new(),
            is_mergeable: false,
        }
    }
}

/// The group or clone that a primitive is in.
#[derive(Debug, Clone, Copy)]
pub(super) enum Container<'c> {
    /// The id of the group and its number of members.
    Group(&'c str, usize),
    Clone(&'c str),
}

impl<'v, 'c> Commands<'v, 'c> {
    /// Creates a command generator for a cluster and a tool syntax.
    pub fn new(cluster: &'v Cluster<'c>, language: Language) -> Self {
        Self {
            cluster,
            language,
            index: OnceCell::new(),
            elements: OnceCell::new(),
            containers: OnceCell::new(),
        }
    }

    /// Returns the tool syntax of the generated commands.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Returns one shell command line that applies all the changes. For [`Language::Xml`], returns only the elements
    /// or attributes to add, if there are any, because other changes are obvious in XML.
    ///
    /// Returns `None` if the tool cannot make every change, or would change a value other than the effective one.
    pub fn of(&self, changes: &[Change]) -> Option<String> {
        // Run removals last, so that the old value is kept if setting its replacement fails.
        let is_removal = |change: &&Change| matches!(change, Change::Value { value: None, .. });
        let (removals, others): (Vec<_>, Vec<_>) = changes.iter().partition(is_removal);
        // A command shows only a placeholder for a secret, so it cannot move one.
        if !removals.is_empty() && others.iter().copied().any(sets_secret) {
            return None;
        }

        // The shell of the user does not know the variable.
        let names_variable =
            |change: &Change| matches!(change, Change::Location { node, .. } if is_unknown(node));
        if changes.iter().any(names_variable) {
            return None;
        }
        if self.language != Language::Xml && changes.iter().any(|it| self.has_conflict(it)) {
            return None;
        }

        let commands = others
            .into_iter()
            .chain(removals)
            .map(|change| match self.language {
                Language::Xml => xml_snippet(change),
                Language::Crm => self.command(Tool::Crm, change),
                Language::Pcs => self.command(Tool::Pcs, change),
            });

        let mut lines: Vec<CommandLine> = Vec::new();
        for line in commands.collect::<Option<Vec<_>>>()? {
            match lines.last_mut() {
                Some(last) if last.is_mergeable && last.command == line.command => {
                    last.arguments.extend(line.arguments);
                }
                _ => lines.push(line),
            }
        }

        let texts = lines.into_iter().map(CommandLine::into_text);
        let separator = match self.language {
            Language::Xml => " ",
            _ => " && ",
        };
        texts.reduce(|all, next| [&all, separator, &next].concat())
    }

    fn command(&self, tool: Tool, change: &Change) -> Option<CommandLine> {
        let replace = |tag: &str, id: &str, xml: &str| match tag {
            "op" => operation::replace(self, tool, id, xml),
            _ => constraint::replace(self, tool, (tag, id), xml),
        };
        let command = match (change, tool) {
            (Change::Replace { tag, id, xml }, _) => replace(tag, id, xml),
            (Change::Operation { id, .. }, _) => {
                replace("op", id, &self.changed_element("op", id, change)?)
            }
            (Change::Attributes { tag, id, .. }, _) if CONSTRAINTS.contains(tag) => {
                replace(tag, id, &self.changed_element(tag, id, change)?)
            }
            (
                Change::AddConstraint {
                    tag,
                    id,
                    attributes,
                },
                _,
            ) => constraint::add(tool, &new_element(tag, id, attributes, &[])),
            (_, Tool::Crm) => return crm::command(self, change),
            (_, Tool::Pcs) => return pcs::command(self, change),
        };
        command.map(CommandLine::from)
    }

    /// Calls `write` with the element that has this tag and id, and with its new version in an XML text.
    pub(super) fn with_versions(
        &self,
        (tag, id): (&str, &str),
        xml: &str,
        write: impl FnOnce(ElementPair<'_>) -> Option<String>,
    ) -> Option<String> {
        let old = self.elements().find(tag, id)?;
        with_element(old.source().slice(old.span()), |old| {
            with_element(xml, |new| write(ElementPair::new(Some(old), Some(new))))
        })
    }

    /// Returns the command for one change. Uses Pacemaker's own tools for [`Language::Xml`], and if crm or pcs cannot
    /// make the change.
    pub fn with_fallback(&self, change: &Change) -> Option<String> {
        let command = self.of(std::slice::from_ref(change));
        let command = command.filter(|_| self.language != Language::Xml);
        command.or_else(|| pacemaker::command(self, change))
    }

    /// Converts text edits of the XML to changes. Returns an empty list if any edit cannot be expressed as a
    /// [`Change`].
    pub fn changes_by(&self, edits: &[Edit]) -> Vec<Change> {
        self.changes_of(edits).unwrap_or_default()
    }

    pub(super) fn index(&self) -> &ConfigIndex<'c> {
        self.index
            .get_or_init(|| ConfigIndex::new(self.cluster.cib))
    }

    pub(super) fn elements(&self) -> &ElementIndex<'c> {
        self.elements
            .get_or_init(|| ElementIndex::new(self.cluster.parsed()))
    }

    /// Returns whether crm and pcs would change the effective value. They ignore rules and all but the first set, so
    /// the name must occur only there and at most once. For a removal, it must exist.
    pub(super) fn can_edit_effective_value(
        &self,
        among: &ChangeTarget,
        name: &str,
        is_removal: bool,
    ) -> bool {
        let occurrences = |scoped_set: &ScopedSet<'_>| self.index().occurrences(scoped_set, name);
        let is_plain = |scoped_set: &ScopedSet<'_>| {
            scoped_set.set.rules.is_empty() && scoped_set.set.id_ref.is_none()
        };
        match self.index().sets(among) {
            [] => !is_removal,
            [first, others @ ..] => {
                let there = occurrences(first);
                is_plain(first)
                    && there <= 1
                    && (there == 1 || !is_removal)
                    && others.iter().all(|scoped_set| occurrences(scoped_set) == 0)
            }
        }
    }

    /// Returns the id of the first attribute set that contains `name`.
    pub(super) fn containing_set_id(&self, among: &ChangeTarget, name: &str) -> Option<&'c str> {
        let mut sets = self.index().sets(among).iter();
        let scoped_set = sets.find(|scoped_set| self.index().occurrences(scoped_set, name) > 0)?;
        scoped_set.set.id.as_ref().map(Attr::as_str)
    }

    /// Returns whether a resource with this id exists. Templates do not count.
    pub(super) fn has_resource(&self, id: &str) -> bool {
        self.cluster.resource(id).is_some()
    }

    pub(super) fn is_fence_device(&self, id: &str) -> bool {
        self.cluster.fence_device(id).is_some()
    }

    /// Returns the id of the primitive that has this operation, and all its operations with the same action, in
    /// document order.
    pub(super) fn operation(&self, id: &str) -> Option<(&'c str, Vec<&'c Operation<'c>>)> {
        let (holder, own) = self.index().operation(id).filter(|_| !id.is_empty())?;
        let Scope::Primitive(primitive) = holder else {
            return None;
        };
        let lists = primitive.operations.iter();
        let of_primitive = lists.flat_map(|list| &list.operations);
        let same = of_primitive.filter(|other| other.action() == own.action());
        Some((holder.id(), same.collect()))
    }

    /// Returns the id of the group or clone that has no member left without these primitives.
    pub(super) fn emptied_container(&self, primitives: &[String]) -> Option<&'c str> {
        match self.container(primitives.first()?)? {
            Container::Group(id, size) => (size <= primitives.len()).then_some(id),
            Container::Clone(id) => Some(id),
        }
    }

    /// Returns whether crm and pcs would refuse a change, or do more: they accept no second monitor with the same
    /// interval, and silently delete or rewrite what refers to a removed group or clone.
    pub(super) fn has_conflict(&self, change: &Change) -> bool {
        let cluster = self.cluster;
        match change {
            Change::Release { primitives } => self
                .emptied_container(primitives)
                .is_some_and(|id| cluster.parsed().mentions().iter().any(|it| it.id == id)),
            Change::Monitor {
                resource, interval, ..
            } => {
                let primitive = cluster
                    .resource(resource)
                    .and_then(|it| cluster.resolved(it));
                let operations = primitive
                    .into_iter()
                    .flat_map(|it| it.primitive.own_operations());
                let monitors = operations.filter(|it| it.action() == "monitor");
                let mut intervals = monitors.filter_map(|it| it.interval.as_ref());
                intervals
                    .any(|it| Duration::read(it.as_str()).ok() == Duration::read(interval).ok())
            }
            _ => false,
        }
    }

    /// Returns the kind of a resource, such as `bundle`.
    pub(super) fn kind(&self, id: &str) -> Option<&'static str> {
        Some(self.cluster.resource(id)?.tag())
    }

    /// Returns whether a primitive inside a group, clone or bundle has this meta-attribute itself.
    pub(super) fn is_set_inside(&self, id: &str, name: &str) -> bool {
        let inner = self
            .cluster
            .resource(id)
            .map(|it| self.cluster.primitives_within(it))
            .into_iter()
            .flatten()
            .filter(|it| it.id() != id);
        inner
            .flat_map(ClusterResource::meta_attributes)
            .any(|set| set.pair(name).is_some())
    }

    /// Returns the id of the group that has this member, even inside a clone.
    pub(super) fn group_of(&self, member: &str) -> Option<&'c str> {
        let parent = self.cluster.container_of(self.cluster.resource(member)?)?;
        parent.is_group().then(|| parent.id())
    }

    pub(super) fn container(&self, primitive: &str) -> Option<Container<'c>> {
        let containers = self.containers.get_or_init(|| {
            let mut containers = HashMap::default();
            for (members, container) in self.cluster.cib.resources().filter_map(members) {
                for id in members.iter().filter_map(|member| member.id.as_ref()) {
                    containers.entry(id.as_str()).or_insert(container);
                }
            }
            containers
        });
        containers.get(primitive).copied()
    }
}

fn sets_secret(change: &Change) -> bool {
    matches!(change, Change::Value { name, value: Some(value), .. } if has_secret(name, value))
}

/// Returns the primitives directly inside a group or clone, and that container.
fn members<'c>(resource: &'c Resource<'c>) -> Option<(&'c [Primitive<'c>], Container<'c>)> {
    let id = resource.id()?.as_str();
    match resource {
        Resource::Group(group) => {
            let members = &group.primitives;
            Some((members, Container::Group(id, members.len())))
        }
        Resource::Clone(clone) | Resource::Master(clone) => {
            Some((&clone.primitives, Container::Clone(id)))
        }
        Resource::Primitive(_) | Resource::Bundle(_) => None,
    }
}

/// Quotes text as one shell word. Returns `None` if it is empty, looks like an option, or cannot be copied safely.
pub(super) fn quote_word(text: &str) -> Option<String> {
    let is_odd = |c: char| !is_printable(c) || c == '`';
    let is_word = !text.is_empty() && !text.starts_with('-') && !text.contains(is_odd);
    is_word.then(|| shell_word(text))
}

/// Returns a value for use in a command, with a placeholder instead of a secret. Returns `None` for a masked value, and
/// for an empty one, which would make the tools remove the pair.
pub(super) fn displayable_value(name: &str, value: &str) -> Option<String> {
    if value.is_empty() || value.contains("****") {
        None
    } else if has_secret(name, value) {
        Some(placeholder(name))
    } else {
        Some(value.to_owned())
    }
}

/// Returns the placeholder for a value that the user must supply: the name in upper case, such as `PASSWORD`.
pub(super) fn placeholder(name: &str) -> String {
    name.to_ascii_uppercase().replace(['-', '.'], "_")
}

/// Returns `name=value` as one shell word.
pub(super) fn quote_pair(name: &str, value: &str) -> Option<String> {
    quote_word(&format!("{name}={}", displayable_value(name, value)?))
}

/// Returns the element or the attributes to add. Users who edit the XML directly need no snippet for other changes.
fn xml_snippet(change: &Change) -> Option<CommandLine> {
    let snippet = match change {
        Change::Monitor {
            role,
            interval,
            timeout,
            ..
        } => {
            let role = role.map_or(String::new(), |role| format!(" role=\"{role}\""));
            let timeout = timeout
                .as_ref()
                .map_or(String::new(), |timeout| format!(" timeout=\"{timeout}\""));
            format!("<op name=\"monitor\" interval=\"{interval}\"{timeout}{role} .../>")
        }
        Change::AddConstraint {
            tag,
            id,
            attributes,
        } => new_element(tag, id, attributes, &[]),
        Change::Attributes {
            tag: "rsc_order" | "rsc_colocation",
            attributes,
            ..
        } => {
            let pairs: Vec<_> = attributes
                .iter()
                .map(|(name, it)| format!("{name}=\"{it}\""))
                .collect();
            pairs.join(" ")
        }
        _ => return None,
    };
    Some(snippet.into())
}
