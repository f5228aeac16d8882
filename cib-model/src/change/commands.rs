//! Changes as commands of the tool that a user has.

use std::cell::OnceCell;

use super::edited::Written;
use super::{Change, ChangeTarget, crm, pcs};
use crate::cib::{Attr, Operation, Primitive, Resource, Scope, ScopedSet};
use crate::cluster::Cluster;
use crate::secrets::has_secret;
use crate::text::hash::HashMap;
use crate::text::{Edit, Language, is_printable, shell_word};

/// Writes commands that change one configuration.
#[derive(Debug)]
pub struct Commands<'v, 'c> {
    pub(super) cluster: &'v Cluster<'c>,
    language: Language,
    written: OnceCell<Written<'c>>,
    /// By the ids of their members.
    containers: OnceCell<HashMap<&'c str, Container<'c>>>,
}

/// One command.
pub(super) struct Line {
    command: String,
    arguments: Vec<String>,
    /// Whether it does several changes at once.
    takes_more: bool,
}

impl Line {
    /// A command that changes as many values as it has arguments.
    pub(super) fn with(command: String, argument: String) -> Self {
        Self {
            command,
            arguments: vec![argument],
            takes_more: true,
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

impl From<String> for Line {
    fn from(command: String) -> Self {
        Self {
            command,
            arguments: Vec::new(),
            takes_more: false,
        }
    }
}

/// The group or clone that a primitive is in.
#[derive(Debug, Clone, Copy)]
pub(super) enum Container<'c> {
    /// With the number of its members.
    Group(&'c str, usize),
    Clone(&'c str),
}

impl<'v, 'c> Commands<'v, 'c> {
    /// Commands in this language.
    pub fn new(cluster: &'v Cluster<'c>, language: Language) -> Self {
        Self {
            cluster,
            language,
            written: OnceCell::new(),
            containers: OnceCell::new(),
        }
    }

    /// The language of the commands.
    pub fn language(&self) -> Language {
        self.language
    }

    /// The one line for a shell that makes all these changes. For [`Language::Xml`] the element to add, if there is one: people
    /// who have XML see what else to change.
    ///
    /// None where the tool cannot make all changes, or would change other values than those that count.
    pub fn of(&self, changes: &[Change]) -> Option<String> {
        // If setting a value fails, the value that it replaces must still be there.
        let is_removal = |change: &&Change| matches!(change, Change::Value { value: None, .. });
        let (removals, others): (Vec<_>, Vec<_>) = changes.iter().partition(is_removal);
        // A command shows only a placeholder for a secret, so it cannot move one.
        if !removals.is_empty() && others.iter().copied().any(sets_secret) {
            return None;
        }
        let commands = others
            .into_iter()
            .chain(removals)
            .map(|change| match self.language {
                Language::Xml => for_xml(change),
                Language::Crm => crm::command(self, change),
                Language::Pcs => pcs::command(self, change),
            });
        let mut lines: Vec<Line> = Vec::new();
        for line in commands.collect::<Option<Vec<_>>>()? {
            match lines.last_mut() {
                Some(last) if last.takes_more && last.command == line.command => {
                    last.arguments.extend(line.arguments);
                }
                _ => lines.push(line),
            }
        }
        let texts = lines.into_iter().map(Line::into_text);
        texts.reduce(|all, next| [&all, " && ", &next].concat())
    }

    /// What edits of the text change. Empty where there is no [`Change`] for one of them.
    pub fn changes_by(&self, edits: &[Edit]) -> Vec<Change> {
        self.written().changes(edits).unwrap_or_default()
    }

    fn written(&self) -> &Written<'c> {
        self.written.get_or_init(|| Written::new(self.cluster.cib))
    }

    /// Whether the tools, which know neither rules nor several sets, change the value that counts: the name is once in the first
    /// set, or in none where it is to come.
    pub(super) fn finds(&self, among: &ChangeTarget, name: &str, is_to_go: bool) -> bool {
        let times = |held: &ScopedSet<'_>| self.written().times(held, name);
        let is_plain =
            |held: &ScopedSet<'_>| held.set.rules.is_empty() && held.set.id_ref.is_none();
        match self.written().sets(among) {
            [] => !is_to_go,
            [first, others @ ..] => {
                let there = times(first);
                is_plain(first)
                    && there <= 1
                    && (there == 1 || !is_to_go)
                    && others.iter().all(|held| times(held) == 0)
            }
        }
    }

    /// The id of the set that has the name.
    pub(super) fn set_of(&self, among: &ChangeTarget, name: &str) -> Option<&'c str> {
        let mut sets = self.written().sets(among).iter();
        let held = sets.find(|held| self.written().times(held, name) > 0)?;
        held.set.id.as_ref().map(Attr::as_str)
    }

    /// Whether there is a resource of that id, which is no template.
    pub(super) fn has_resource(&self, id: &str) -> bool {
        self.cluster.resource(id).is_some()
    }

    pub(super) fn is_fence_device(&self, id: &str) -> bool {
        self.cluster.fence_device(id).is_some()
    }

    /// An operation with the primitive that has it, and the other ones of the same action in it, the first first.
    pub(super) fn operation(&self, id: &str) -> Option<(&'c str, Vec<&'c Operation<'c>>)> {
        let (holder, own) = self.written().operation(id).filter(|_| !id.is_empty())?;
        let Scope::Primitive(primitive) = holder else {
            return None;
        };
        let lists = primitive.operations.iter();
        let of_primitive = lists.flat_map(|list| &list.operations);
        let same = of_primitive.filter(|other| other.action() == own.action());
        Some((holder.id(), same.collect()))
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

/// The primitives that are right in a group or clone.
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

/// One word of a command. None where it could not be copied.
pub(super) fn word(text: &str) -> Option<String> {
    let is_odd = |c: char| !is_printable(c) || c == '`';
    let is_word = !text.is_empty() && !text.starts_with('-') && !text.contains(is_odd);
    is_word.then(|| shell_word(text))
}

/// A value as a command may show it: a secret is a placeholder. None for one that the text hides, and for an empty one,
/// which makes the tools remove the name.
pub(super) fn open(name: &str, value: &str) -> Option<String> {
    if value.is_empty() || value.contains("****") {
        None
    } else if has_secret(name, value) {
        Some(placeholder(name))
    } else {
        Some(value.to_owned())
    }
}

/// What stands for a value that only the user knows.
pub(super) fn placeholder(name: &str) -> String {
    name.to_ascii_uppercase().replace(['-', '.'], "_")
}

/// `name=value` as one word.
pub(super) fn pair(name: &str, value: &str) -> Option<String> {
    word(&format!("{name}={}", open(name, value)?))
}

/// The command for what neither crmsh nor pcs can change in one line.
pub(super) fn modify(tag: &str, id: &str, attributes: &[(&'static str, String)]) -> Option<String> {
    let mut element = format!("<{tag} id=\"{id}\"");
    for (name, value) in attributes {
        element.extend([" ", name, "=\"", value, "\""]);
    }
    let is_plain = |text: &str| !text.contains(['"', '&', '<']);
    let is_safe =
        !id.is_empty() && is_plain(id) && attributes.iter().all(|(_, value)| is_plain(value));
    let element = word(&(element + "/>")).filter(|_| is_safe)?;
    Some(format!("cibadmin --modify --xml-text {element}"))
}

/// What a person needs who changes the XML itself, beyond the name of what is to change.
fn for_xml(change: &Change) -> Option<Line> {
    let Change::Monitor {
        role,
        interval,
        timeout,
        ..
    } = change
    else {
        return None;
    };
    let role = role.map_or(String::new(), |role| format!(" role=\"{role}\""));
    let timeout = timeout.iter().map(|it| format!(" timeout=\"{it}\""));
    let timeout: String = timeout.collect();
    let element = format!("<op name=\"monitor\" interval=\"{interval}\"{timeout}{role} .../>");
    Some(element.into())
}
