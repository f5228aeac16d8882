//! Applies the tasks that set variables of hosts, which last until the end of the playbook.

use std::rc::Rc;

use minijinja::Value;

use super::doubt::{Doubt, DoubtCause};
use super::includes::included_name;
use super::runner::{Context, Runner};
use super::variables::{Binding, Level, Variables};
use crate::readers::ansible::module;
use crate::readers::draft::SpannedText;
use crate::readers::shell::words;
use crate::readers::yaml::{Entry, Node};

/// The hosts that have some facts.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Owner {
    Host(String),
    /// The unknown hosts of a play with this pattern.
    Pattern(String),
}

impl Owner {
    /// Returns whether all hosts of `other` have the facts of this owner. `None` if some may have them.
    fn covers(&self, other: &Self) -> Option<bool> {
        let is_local = |owner: &Self| matches!(owner.name(), "localhost" | "127.0.0.1");
        match (self, other) {
            _ if self == other => Some(true),
            (Self::Host(_), Self::Host(_)) => Some(false),
            _ if is_local(self) != is_local(other) => Some(false),
            (Self::Pattern(all), _) if all == "all" => Some(true),
            // `web[0]` is one of `web`.
            (Self::Pattern(group), Self::Pattern(one)) if one.split('[').next() == Some(group) => {
                Some(true)
            }
            _ => None,
        }
    }

    fn name(&self) -> &str {
        let (Self::Host(name) | Self::Pattern(name)) = self;
        name
    }
}

impl Runner<'_> {
    fn owner(&self, host: &str) -> Owner {
        if host.is_empty() {
            Owner::Pattern(self.pattern.clone())
        } else {
            Owner::Host(host.to_owned())
        }
    }

    /// Returns the facts that a host has from earlier plays.
    pub(super) fn earlier_facts(&self, host: &str) -> Variables {
        let own = self.owner(host);
        let mut variables = Variables::default();
        for (owner, facts) in &self.facts {
            match owner.covers(&own) {
                Some(true) => variables.merge(facts),
                Some(false) => {}
                None => {
                    let doubt =
                        Doubt::new(format!("hosts: {}", owner.name()), DoubtCause::MayApply);
                    variables.merge(&facts.doubted(&doubt));
                }
            }
        }
        variables
    }

    pub(super) fn add_facts(&mut self, hosts: &[String], facts: &Variables) {
        for host in hosts {
            self.facts.push((self.owner(host), facts.clone()));
            let own = self.expressions.hosts.entry(host.clone());
            own.or_default().merge(facts);
        }
    }

    /// Makes the result of a task unknown. The hosts that skip the task get it too.
    pub(super) fn register(&mut self, name: &str) {
        let hosts = self.expressions.hosts.iter();
        let new = hosts
            .filter(|(_, own)| !matches!(own.get(name), Some((Level::Fact, Binding::Unknown))));
        let new: Vec<_> = new.map(|(host, _)| host.clone()).collect();
        let mut result = Variables::default();
        result.set(Level::Fact, name, Binding::Unknown);
        self.add_facts(&new, &result);
    }

    /// Applies a task that sets variables, and returns whether it is one.
    pub(super) fn set_variables(&mut self, task: &Node, context: &Context) -> bool {
        if let Some(file) = module(task, "include_vars") {
            self.include_variables(task, file, context);
        } else if let Some(facts) = module(task, "set_fact") {
            self.set_facts(task, facts, context);
        } else if let Some(arguments) = module(task, "add_host group_by") {
            self.change_groups(task, arguments, context);
        } else if let Some(action) = module(task, "action local_action") {
            let name = action.get("module").unwrap_or(action).as_str();
            let name = name.split(' ').next().unwrap_or_default();
            if !name.ends_with("set_fact") && !name.ends_with("include_vars") {
                return false;
            }
            self.add_unread(&context.hosts, Doubt::new(name, DoubtCause::Dynamic));
        } else {
            return false;
        }
        true
    }

    /// Records tasks that were not read, and so can set any variable.
    pub(super) fn add_unread(&mut self, hosts: &[String], doubt: Rc<Doubt>) {
        let mut facts = Variables::default();
        facts.add_unread(Level::Fact, doubt);
        self.add_facts(hosts, &facts);
    }

    fn set_facts(&mut self, task: &Node, facts: &Node, context: &Context) {
        let entries = arguments(task, facts);
        for host in &context.hosts {
            // The values of one task do not see each other.
            let variables = self.variables(host, context);
            let mut new = Variables::default();
            for entry in &entries {
                let name = entry.key.literal().map(|name| self.fill(name, context));
                match name.filter(|name| !name.contains('{')) {
                    Some(name) => {
                        new.set(Level::Fact, &name, self.fact(entry, &variables, context));
                    }
                    None => {
                        new.add_unread(Level::Fact, Doubt::new("set_fact", DoubtCause::Dynamic));
                    }
                }
            }

            // While this copy exists, a new fact would copy all earlier ones.
            drop(variables);
            if task.given("delegate_facts").is_some() {
                let doubt = Doubt::new("delegate_facts", DoubtCause::Dynamic);
                self.add_facts(&self.all_hosts(), &new.doubted(&doubt));
            } else {
                self.add_facts(context.receivers(host), &new);
            }
        }
    }

    fn fact(&self, entry: &Entry, variables: &Variables, context: &Context) -> Binding {
        self.expressions.take_doubts();
        let value = self.expressions.entry_value(entry, variables);
        if let Some(value) =
            value.filter(|value| context.is_certain() && self.expressions.is_small(value))
        {
            // `set_fact` converts these words, even in quotes.
            return Binding::Evaluated(match value.as_str().map(str::to_lowercase).as_deref() {
                Some("true" | "yes") => Value::from(true),
                Some("false" | "no") => Value::from(false),
                _ => value,
            });
        }
        let mut doubts = self.expressions.take_doubts();
        doubts.extend(context.doubts.iter().cloned());
        let doubt = doubts
            .into_iter()
            .find(|doubt| !doubt.cause.is_assumption());
        doubt.map_or(Binding::Unknown, Binding::Doubted)
    }

    /// Makes the variables unknown that an include with an unknown name can set.
    pub(super) fn doubt_included_facts(&mut self, name: &SpannedText, context: &Context) {
        let mut facts = Variables::default();
        for path in self.possible_files(name, "tasks", context) {
            if !self.files.has(path)
                && let Ok(tasks) = self.scanned_files.yaml(path)
            {
                let mut own = Variables::default();
                self.scan_facts(tasks.items(), context, &mut own);
                facts.extend(&own.doubted(&Doubt::new(path.display(), DoubtCause::MayApply)));
            }
        }
        self.add_facts(&context.hosts, &facts);
    }

    fn scan_facts(&mut self, tasks: &[Rc<Node>], context: &Context, facts: &mut Variables) {
        for task in tasks {
            for section in ["block", "rescue", "always"] {
                self.scan_facts(task.list(section), context, facts);
            }
            if let Some(own) = module(task, "set_fact") {
                facts.add(Level::Fact, &arguments(task, own));
            } else if let Some(file) = module(task, "include_vars")
                && let Some(name) = included_name(file)
            {
                facts.extend(&self.file_variables(Level::IncludedFile, name, context));
            }
        }
    }

    /// Applies `add_host` or `group_by`, after which a host can have the variables of any group.
    fn change_groups(&mut self, task: &Node, given: &Node, context: &Context) {
        if context.hosts.is_empty() {
            return;
        }

        let is_added = module(task, "add_host").is_some();
        let doubt = Doubt::new(
            if is_added { "add_host" } else { "group_by" },
            DoubtCause::Dynamic,
        );
        let mut own = Variables::default();
        if is_added {
            own.add(Level::Inventory, &arguments(task, given));
            own.set(Level::Special, "groups", Binding::Unknown);
            // No pattern tells which hosts it has added.
            let owner = Owner::Pattern(doubt.source.clone());
            self.facts.push((owner, own.doubted(&doubt)));
            return self.add_facts(&self.all_hosts(), &own.doubted(&doubt));
        }

        for host in context.hosts.iter().filter(|host| !host.is_empty()) {
            own = self.inventory.variables_of_other_groups(
                host,
                &self.folder,
                &mut self.files,
                &doubt,
            );
            self.add_facts(std::slice::from_ref(host), &own);
        }
    }

    fn all_hosts(&self) -> Vec<String> {
        self.expressions.hosts.keys().cloned().collect()
    }
}

/// Returns the arguments of a module: a mapping or `name=value ...`, and the `args` of the task.
pub(super) fn arguments(task: &Node, given: &Node) -> Vec<Entry> {
    let free_form = given.literal().and_then(|text| words::split(text).ok());
    let pairs = free_form.iter().flatten().filter_map(|word| {
        let (name, value) = word.split_once('=')?;
        Some(Entry::new(name, Node::from_text(value)))
    });
    let more = task.get("args").map_or(&[][..], Node::entries);
    let mappings = more.iter().chain(given.entries()).cloned();
    mappings.chain(pairs).collect()
}
