//! The variables of a task, with Ansible's precedence.

use std::collections::BTreeMap;
use std::rc::Rc;

use minijinja::Value;

use crate::input::yaml::{Entry, Node};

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
    Parameter,
    /// The item of a loop, and variables such as `groups`.
    Special,
}

#[derive(Clone)]
pub(super) enum Binding {
    /// A definition, which Ansible evaluates each time that it is used.
    Defined(Entry),
    Evaluated(Value),
    Unknown,
}

#[derive(Clone, Default)]
pub(super) struct Variables {
    layers: Vec<(Level, Rc<BTreeMap<String, Binding>>)>,
    /// Whether something that was not read can define further variables.
    pub(super) is_open: bool,
}

impl Variables {
    pub(super) fn add(&mut self, level: Level, entries: &[Entry]) {
        if entries.is_empty() {
            return;
        }
        let bindings = entries.iter().map(|entry| {
            (
                entry.key.as_str().to_owned(),
                Binding::Defined(entry.clone()),
            )
        });
        self.layers.push((level, Rc::new(bindings.collect())));
    }

    /// Adds the variables of a file, which is `None` if it cannot be read.
    pub(super) fn add_file(&mut self, level: Level, root: Option<Rc<Node>>) {
        match root {
            Some(root) => self.add(level, root.entries()),
            None => self.is_open = true,
        }
    }

    /// Adds the `vars` of a play, block or task.
    pub(super) fn add_own(&mut self, level: Level, owner: &Node) {
        let Some(own) = owner.get("vars") else { return };
        self.add(level, own.entries());
        for item in own.items() {
            self.add(level, item.entries());
        }
    }

    pub(super) fn set(&mut self, level: Level, name: &str, binding: Binding) {
        self.layers
            .push((level, Rc::new([(name.to_owned(), binding)].into())));
    }

    pub(super) fn extend(&mut self, other: &Self) {
        self.layers.extend_from_slice(&other.layers);
        self.is_open |= other.is_open;
    }

    pub(super) fn get(&self, name: &str) -> Option<(Level, &Binding)> {
        self.layers
            .iter()
            .filter_map(|(level, layer)| Some((*level, layer.get(name)?)))
            .max_by_key(|(level, _)| *level)
    }
}
