//! Finds the variables that apply to each cluster in a variable file, playbook or inventory.
//!
//! Variables are inherited downwards: from a play to its blocks and tasks, and from a group to its children and hosts. The
//! [`Finder`] copies the [`Scope`] at each level, and keeps the innermost one: a call of the role, or a group without further
//! groups. Only one cluster of a file is checked, which [`choose`] selects.

use std::cmp::Reverse;
use std::rc::Rc;

use super::diagnostics::Diagnostics;
use super::shape::CLUSTER_VARIABLES;
use super::tasks::{calls_role, module};
use super::variables::{self, Variable};
use crate::readers::yaml::{Entry, Node, Value};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;

/// The variables of one cluster. A later definition replaces an earlier one as a whole.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub(super) struct Scope {
    variables: HashMap<&'static str, Variable>,
    /// The `hosts` of the play.
    pub(super) pattern: Option<Rc<Node>>,
    /// The hosts of the inventory group.
    pub(super) hosts: Vec<Host>,
    /// Whether [`hosts`](Self::hosts) are exactly the nodes.
    pub(super) has_all_hosts: bool,
    /// Whether the variables are those of all files that Ansible loads.
    pub(super) has_all_files: bool,
    /// Whether the play loads or computes further variables.
    has_other_sources: bool,
    /// Whether the scope is that of a call of the role.
    is_call: bool,
}

/// A host of an inventory.
#[derive(Debug, Clone)]
pub(super) struct Host {
    pub(super) name: Rc<Node>,
    /// The host's variable `ha_cluster`.
    pub(super) settings: Option<Variable>,
}

/// A call of the role, as the reader of playbooks resolves it.
#[derive(Default)]
pub(in crate::readers) struct RoleCall {
    /// The name and the variables of each node.
    pub(in crate::readers) hosts: Vec<Entry>,
    /// Whether a source of variables was not read.
    pub(in crate::readers) has_other_sources: bool,
}

impl Scope {
    pub(super) fn of_call(call: &RoleCall, diagnostics: &mut Diagnostics) -> Option<Self> {
        let mut scope = Self {
            has_all_hosts: true,
            has_all_files: !call.has_other_sources,
            has_other_sources: call.has_other_sources,
            is_call: true,
            ..Self::default()
        };
        scope.add_hosts(&call.hosts, diagnostics);
        diagnostics
            .shown
            .extend(call.hosts.iter().map(|host| host.key.span));
        scope.configures_cluster().then_some(scope)
    }

    /// Adds hosts with their variables, and returns whether there were any variables.
    fn add_hosts(&mut self, hosts: &[Entry], diagnostics: &mut Diagnostics) -> bool {
        let inherited = self.variables.clone();
        let mut has_variables = false;
        // The role builds the CIB with the variables of the first host, so define those last.
        for host in hosts.iter().rev() {
            self.variables.clone_from(&inherited);
            has_variables |= self.define(Some(&host.value), diagnostics);
            self.hosts.push(Host {
                name: Rc::clone(&host.key),
                settings: self.variables.remove("ha_cluster"),
            });
        }
        self.hosts.reverse();
        has_variables
    }

    /// Returns a variable by its name without `ha_cluster_`.
    pub(super) fn variable(&self, name: &str) -> Option<&Variable> {
        self.variables.get(format!("ha_cluster_{name}").as_str())
    }

    pub(super) fn get(&self, name: &str) -> Option<&Node> {
        self.variable(name)?.value.as_deref()
    }

    /// Returns the usable items of a list variable.
    pub(super) fn list(&self, name: &str) -> &[Rc<Node>] {
        self.get(name).map_or(&[], Node::items)
    }

    /// Returns whether a variable is defined, but could not be read completely.
    pub(super) fn is_partial(&self, name: &str) -> bool {
        self.variable(name).is_some_and(|it| !it.is_whole)
    }

    /// Returns whether the variables are taken to be the whole configuration. Other files can always define more, but
    /// a file with both the name and the resources of a cluster rarely leaves the rest to them.
    pub(super) fn is_complete(&self) -> bool {
        (self.has_all_files || self.variable("cluster_name").is_some())
            && !self.list("resource_primitives").is_empty()
            && !self.has_other_sources
            && self.variables.values().all(|it| it.is_whole)
    }

    /// Returns the span for findings about the cluster as a whole.
    pub(super) fn span(&self) -> Option<Span> {
        let name = self.variable("cluster_name").map(|it| it.key);
        let hosts = self.hosts.iter().filter_map(|it| it.settings.as_ref());
        name.or_else(|| self.cluster_variables().chain(hosts).map(|it| it.key).min())
    }

    /// Returns where this scope has a variable or hosts of its own. `None` if both scopes describe the same cluster.
    fn first_difference(&self, other: &Self) -> Option<Span> {
        // An inherited variable has the same position in both.
        let is_shared = |variable: &Variable| {
            other
                .variables
                .get(variable.name)
                .is_some_and(|same| same.key == variable.key)
        };
        let own = self
            .cluster_variables()
            .filter(|variable| !is_shared(variable));
        if let Some(first) = own.map(|variable| variable.key).min() {
            return Some(first);
        }

        let first_host = |scope: &Self| scope.hosts.first().map(|host| host.name.span);
        if first_host(self) == first_host(other) {
            return None;
        }
        self.span()
    }

    fn configures_cluster(&self) -> bool {
        // A similar name alone does not show that the file is for this role.
        let is_for_role = self
            .cluster_variables()
            .any(|it| self.is_call || !it.is_misspelt)
            || self.hosts.iter().any(|it| it.settings.is_some());
        // With `cluster_present` false or null, the role destroys the cluster or leaves it alone.
        is_for_role && self.get("cluster_present").is_none_or(Node::is_truthy)
    }

    fn cluster_variables(&self) -> impl Iterator<Item = &Variable> {
        let names = CLUSTER_VARIABLES.iter();
        names.filter_map(|key| self.variables.get(key.name))
    }

    /// Adds the variables in a mapping, and returns whether there were any.
    fn define(&mut self, map: Option<&Node>, diagnostics: &mut Diagnostics) -> bool {
        let found = map.map_or_else(Vec::new, |map| variables::read(map, diagnostics));
        let has_any = !found.is_empty();
        for variable in found {
            // A misspelt name stands in for its variable only if the right one is missing.
            if !variable.is_misspelt || !self.variables.contains_key(variable.name) {
                self.variables.insert(variable.name, variable);
            }
        }
        has_any
    }
}

/// Returns the scopes that configure a cluster, in source order.
pub(super) fn find(documents: &[Rc<Node>], diagnostics: &mut Diagnostics) -> Vec<Scope> {
    let mut finder = Finder {
        scopes: Vec::new(),
        diagnostics,
    };
    for document in documents {
        let mut scope = Scope::default();
        if matches!(document.value, Value::List(_)) {
            finder.visit_steps(document.items(), &mut scope);
        } else if scope.define(Some(document), finder.diagnostics) {
            finder.scopes.push(scope);
        } else {
            finder.visit_inventory(document);
        }
    }
    finder.scopes.retain(Scope::configures_cluster);
    finder.scopes
}

/// Returns the first scope with the most variables, and reports the others.
pub(super) fn choose(scopes: Vec<Scope>, diagnostics: &mut Diagnostics) -> Scope {
    let chosen = scopes
        .iter()
        .min_by_key(|scope| Reverse(scope.cluster_variables().count()));
    let chosen = chosen.cloned().unwrap_or_default();

    for other in scopes {
        if let Some(span) = other.first_difference(&chosen) {
            let message = "the file configures several clusters, or one cluster several times: this one is not checked";
            let help = "move the variables of each cluster to their own file";
            diagnostics.skip(span, message.to_owned(), help);
        }
    }
    chosen
}

struct Finder<'d> {
    scopes: Vec<Scope>,
    diagnostics: &'d mut Diagnostics,
}

impl Finder<'_> {
    /// Visits a list of plays, roles or tasks. Facts that a task sets are added to `outer`.
    fn visit_steps(&mut self, steps: &[Rc<Node>], outer: &mut Scope) {
        const NESTED: [&str; 7] = [
            "pre_tasks",
            "roles",
            "tasks",
            "post_tasks",
            "block",
            "rescue",
            "always",
        ];

        for step in steps {
            self.add_facts(step, outer);

            // The variables of a step apply only inside it.
            let mut scope = outer.clone();
            let pattern = step.entry("hosts").map(|it| Rc::clone(&it.value));
            let is_play = pattern.is_some();
            scope.pattern = pattern.or(scope.pattern);
            scope.has_other_sources |= step.get("vars_files").is_some_and(may_define_cluster);
            let has_variables = scope.define(step.get("vars"), self.diagnostics);
            if calls_role(step) {
                // An entry of `roles` can have variables beside its name.
                scope.define(Some(step), self.diagnostics);
                scope.is_call = true;
                self.scopes.push(scope);
                continue;
            }

            let before = self.scopes.len();
            for key in NESTED {
                self.visit_steps(step.list(key), &mut scope);
            }

            // Another role or task file passes the variables on, and may add to them.
            let has_call = self.scopes.len() > before;
            let is_in_task_file = scope.pattern.is_none();
            if has_variables && !has_call && (is_play || is_in_task_file) {
                scope.has_other_sources = true;
                self.scopes.push(scope);
            }
        }
    }

    /// Applies `set_fact` and `include_vars`, whose variables outlive their task.
    fn add_facts(&mut self, task: &Node, scope: &mut Scope) {
        if let Some(facts) = module(task, "set_fact") {
            if task.get("when").is_some() {
                self.report_replaced(facts, scope);
            }
            // A play that computes one variable of the role may compute others.
            scope.has_other_sources |= scope.define(Some(facts), self.diagnostics);
        }
        scope.has_other_sources |= module(task, "include_vars").is_some_and(may_define_cluster);
    }

    /// Reports the variables that a conditional task replaces.
    fn report_replaced(&mut self, facts: &Node, scope: &Scope) {
        for fact in facts.entries() {
            if let Some(earlier) = scope.variables.get(fact.key.as_str()) {
                let message =
                    "a conditional task replaces this variable: this value is not checked";
                let help = "move each value to its own file";
                self.diagnostics.skip(earlier.key, message.to_owned(), help);
            }
        }
    }

    fn visit_inventory(&mut self, inventory: &Node) {
        let mut all = Scope::default();
        let is_all = |name: &str| name == "all";
        let mut groups: Vec<_> = inventory.entries().iter().collect();
        // All other groups inherit from `all`.
        groups.stable_sort_by_key(|group| !is_all(group.key.as_str()));
        for group in groups {
            let name = group.key.as_str();
            let scope = self.visit_group(name, &group.value, &all);
            if is_all(name) {
                all.variables = scope.variables;
            }
        }
    }

    /// Adds the innermost groups that have variables of the role. Returns the scope of the group itself.
    fn visit_group(&mut self, name: &str, group: &Node, outer: &Scope) -> Scope {
        let mut scope = outer.clone();
        let mut has_variables = scope.define(group.get("vars"), self.diagnostics);
        let before = self.scopes.len();

        let children = group.get("children").map_or(&[][..], Node::entries);
        for child in children {
            self.visit_group(child.key.as_str(), &child.value, &scope);
        }

        let hosts = group.get("hosts").map_or(&[][..], Node::entries);
        let mut own = scope.clone();
        has_variables |= own.add_hosts(hosts, self.diagnostics);

        if has_variables && self.scopes.len() == before {
            // A group can also contain other hosts, and `node[1:3]` is a range.
            let with_settings = own.hosts.iter().filter(|it| it.settings.is_some()).count();
            own.has_all_hosts = !hosts.is_empty()
                && children.is_empty()
                && (with_settings == hosts.len() || (with_settings == 0 && name != "all"))
                && hosts.iter().all(|it| !it.key.as_str().contains('['));
            let names = own.hosts.iter().map(|it| it.name.span);
            self.diagnostics.shown.extend(names);
            self.scopes.push(own);
        }
        scope
    }
}

/// Returns whether variable files may contain more than passwords, judging by their names.
fn may_define_cluster(files: &Node) -> bool {
    match &files.value {
        Value::List(files) => files.iter().any(|file| may_define_cluster(file)),
        _ => !is_for_secrets(files.as_str()),
    }
}

/// Returns whether the name of a file suggests that it has only passwords.
pub(in crate::readers) fn is_for_secrets(name: &str) -> bool {
    ["vault", "secret", "password"]
        .iter()
        .any(|word| name.contains(word))
}
