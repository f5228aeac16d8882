//! The variables of a task, with Ansible's precedence.

use std::collections::BTreeMap;
use std::rc::Rc;

use minijinja::Value;

use super::doubt::Doubt;
use crate::readers::yaml::{Entry, Node};

/// Where a variable is defined. A later level wins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Level {
    RoleDefault,
    Inventory,
    Play,
    Role,
    Task,
    IncludedFile,
    Fact,
    RoleParameter,
    IncludeParameter,
    /// The item of a loop, and variables such as `groups`.
    Special,
}

#[derive(Clone)]
pub(super) enum Binding {
    /// A definition, which Ansible evaluates each time that it is used.
    Defined(Entry),
    Evaluated(Value),
    Unknown,
    /// Unknown, because a source may have replaced the earlier value.
    Doubted(Rc<Doubt>),
}

#[derive(Clone)]
struct Layer {
    level: Level,
    /// The bindings of each name, the oldest first.
    bindings: Rc<BTreeMap<String, Vec<Binding>>>,
    /// The binding of every other name, for a source that was not read.
    others: Option<Binding>,
}

#[derive(Clone, Default)]
pub(super) struct Variables {
    layers: Vec<Layer>,
    /// Whether something that was not read can define further variables.
    pub(super) is_open: bool,
    ignores_doubts: bool,
}

impl Variables {
    pub(super) fn add(&mut self, level: Level, entries: &[Entry]) {
        let bindings = entries.iter().map(|entry| {
            (
                entry.key.as_str().to_owned(),
                vec![Binding::Defined(entry.clone())],
            )
        });
        self.push(level, bindings.collect());
    }

    /// Adds a mapping, or a list of mappings.
    pub(super) fn add_mappings(&mut self, level: Level, node: &Node) {
        self.add(level, node.entries());
        for item in node.items() {
            self.add(level, item.entries());
        }
    }

    /// Adds the `vars` of a play, block or task.
    pub(super) fn add_own(&mut self, level: Level, owner: &Node) {
        if let Some(own) = owner.get("vars") {
            self.add_mappings(level, own);
        }
    }

    /// Adds a source that can set any variable.
    pub(super) fn add_unread(&mut self, level: Level, doubt: Rc<Doubt>) {
        self.is_open = true;
        self.layers.push(Layer {
            level,
            bindings: Rc::default(),
            others: Some(Binding::Doubted(doubt)),
        });
    }

    pub(super) fn set(&mut self, level: Level, name: &str, binding: Binding) {
        self.push(level, [(name.to_owned(), vec![binding])].into());
    }

    fn push(&mut self, level: Level, bindings: BTreeMap<String, Vec<Binding>>) {
        if !bindings.is_empty() {
            self.layers.push(Layer {
                level,
                bindings: Rc::new(bindings),
                others: None,
            });
        }
    }

    pub(super) fn extend(&mut self, other: &Self) {
        self.layers.extend_from_slice(&other.layers);
        self.is_open |= other.is_open;
    }

    /// Like [`extend`](Self::extend), for facts: with a layer for each task, every lookup would get slower.
    pub(super) fn merge(&mut self, other: &Self) {
        for new in &other.layers {
            match self
                .layers
                .iter_mut()
                .rfind(|layer| layer.level == new.level)
            {
                Some(last) if last.others.is_none() && new.others.is_none() => {
                    let all = Rc::make_mut(&mut last.bindings);
                    for (name, bindings) in new.bindings.iter() {
                        all.entry(name.clone())
                            .or_default()
                            .extend_from_slice(bindings);
                    }
                }
                _ => self.layers.push(new.clone()),
            }
        }
        self.is_open |= other.is_open;
    }

    /// Like [`extend`](Self::extend), if it is not known which of the two wins: what both define is unknown.
    pub(super) fn extend_unordered(&mut self, other: &Self, doubt: &Rc<Doubt>) {
        let mut conflicts = Self::default();
        for (level, name) in other.names() {
            if self.bindings(name).any(|(own, _)| own == level) {
                conflicts.set(level, name, Binding::Doubted(Rc::clone(doubt)));
            }
        }
        self.extend(other);
        self.extend(&conflicts);
    }

    pub(super) fn get(&self, name: &str) -> Option<(Level, &Binding)> {
        self.bindings(name).max_by_key(|(level, _)| *level)
    }

    /// Returns all bindings of a name, including those that are overridden.
    pub(super) fn bindings(&self, name: &str) -> impl Iterator<Item = (Level, &Binding)> {
        let all = self.layers.iter().flat_map(move |layer| {
            let named = layer.bindings.get(name).into_iter().flatten();
            named
                .chain(&layer.others)
                .map(|binding| (layer.level, binding))
        });
        all.filter(|(_, binding)| !(self.ignores_doubts && matches!(binding, Binding::Doubted(_))))
    }

    pub(super) fn names(&self) -> impl Iterator<Item = (Level, &str)> {
        self.layers
            .iter()
            .flat_map(|layer| layer.bindings.keys().map(|name| (layer.level, &**name)))
    }

    /// Returns the variables of one level.
    pub(super) fn at(&self, level: Level) -> Self {
        let mut own = self.clone();
        own.layers.retain(|layer| layer.level == level);
        own
    }

    /// Returns the same names, with unknown values.
    pub(super) fn doubted(&self, doubt: &Rc<Doubt>) -> Self {
        let mut doubted = self.clone();
        for layer in &mut doubted.layers {
            for binding in Rc::make_mut(&mut layer.bindings).values_mut() {
                *binding = vec![Binding::Doubted(Rc::clone(doubt))];
            }
        }
        doubted
    }

    /// Returns the values that the variables have if no doubted source sets them.
    pub(super) fn without_doubts(&self) -> Self {
        Self {
            is_open: true,
            ignores_doubts: true,
            ..self.clone()
        }
    }

    /// Removes the sources that were not read, and returns them.
    pub(super) fn take_unread(&mut self) -> Vec<Rc<Doubt>> {
        let sources = self
            .layers
            .iter_mut()
            .filter_map(|layer| match layer.others.take()? {
                Binding::Doubted(doubt) => Some(doubt),
                _ => None,
            });
        sources.collect()
    }
}
