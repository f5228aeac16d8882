//! Visits the plays of a playbook in Ansible's order. `roles` and `tasks` continue below a play, and `cluster_tasks` collects the
//! result.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use minijinja::Value;

use super::Play;
use super::cluster_tasks::FirstRuns;
use super::doubt::{Doubt, DoubtCause};
use super::expressions::Expressions;
use super::facts::Owner;
use super::files::Files;
use super::inventory::Inventory;
use super::repository::Repository;
use super::settings::Settings;
use super::setups::Setups;
use super::variables::{Binding, Level, Variables};
use crate::readers::ansible::{RoleCall, module};
use crate::readers::draft::SpannedText;
use crate::readers::yaml::Node;
use crate::text::hash::HashMap;

/// With more hosts in a play, the hosts count as unknown.
const MAX_HOSTS: usize = 32;

/// The variables in which Ansible lists the hosts of a play.
const HOST_LISTS: [&str; 4] = [
    "play_hosts",
    "ansible_play_hosts",
    "ansible_play_hosts_all",
    "ansible_play_batch",
];

/// The state of one run of a playbook. Its methods return `None` for what they could not follow.
pub(super) struct Runner<'r> {
    pub(super) repository: &'r Repository,
    pub(super) files: Files<'r>,
    /// The files that are only searched, and so stay out of the joined text.
    pub(super) scanned_files: Files<'r>,
    pub(super) inventory: Inventory,
    pub(super) settings: Settings,
    pub(super) expressions: Expressions,
    /// The folder of the current playbook.
    pub(super) folder: PathBuf,
    /// The `hosts` of the current play.
    pub(super) pattern: String,
    /// The files and roles that are being read. One that includes itself is not followed.
    open: Vec<PathBuf>,
    /// The variables that each host has from the inventory, for the playbooks of each folder.
    inventory_variables: HashMap<(PathBuf, String), Variables>,
    /// What tasks have set so far, in order.
    pub(super) facts: Vec<(Owner, Variables)>,
    /// The defaults and variables of roles that all tasks of the play see.
    pub(super) role_variables: Variables,
    /// The roles that the play imports before it runs.
    pub(super) imported_roles: BTreeSet<PathBuf>,
    handlers: Vec<(Rc<Node>, Context)>,
    /// The hosts of the earlier plays, each with the name of their group.
    clusters: Vec<(Vec<String>, String)>,
    /// The tasks for the cluster, with their variables filled in.
    pub(super) tasks: Vec<Rc<Node>>,
    /// The result for the whole playbook.
    pub(super) play: Play,
    pub(super) first_runs: FirstRuns,
    pub(super) setups: Setups,
    /// The host groups of the plays with tasks for the cluster.
    pub(super) cluster_groups: BTreeSet<String>,
    /// The latest call of the role `ha_cluster`.
    pub(super) role_call: Option<RoleCall>,
    /// The offsets of the tasks for the cluster that have run on any host.
    pub(super) active_tasks: BTreeSet<u32>,
    /// The handlers that certainly run if a task does, each with the conditions of that task.
    pub(super) notified: HashMap<String, Vec<Rc<Node>>>,
}

/// What a task inherits from its play, role, blocks and includes.
#[derive(Clone, Default)]
pub(super) struct Context {
    /// The hosts that run the task. An unknown host has an empty name.
    pub(super) hosts: Vec<String>,
    /// With `run_once`, the hosts that get the facts of the first.
    pub(super) shares_facts_with: Vec<String>,
    pub(super) variables: Variables,
    /// The defaults and variables of the task's role, with those that it inherits.
    pub(super) role: Variables,
    /// The defaults and variables that a further role would inherit.
    pub(super) outer_roles: Variables,
    /// The name of the hosts that form the play's cluster. Tasks for different groups never replace each other's values.
    pub(super) host_group: String,
    /// The conditions that could not be evaluated.
    pub(super) unknown_conditions: Vec<Rc<Node>>,
    /// The sources that the conditions and loops depend on.
    pub(super) doubts: BTreeSet<Rc<Doubt>>,
    /// Whether the task runs only if one of these sources overrides a variable.
    pub(super) is_unlikely: bool,
    /// Whether the task runs only if a switch that no file sets does not have its default.
    pub(super) is_off_by_default: bool,
    /// The folders in which included files are searched, last first.
    pub(super) folders: Vec<PathBuf>,
}

impl Context {
    pub(super) fn add_condition(&mut self, name: impl Into<String>) {
        self.unknown_conditions
            .push(Node::from_text(SpannedText::synthetic(name)));
    }

    /// Returns whether all conditions could be evaluated.
    pub(super) fn is_certain(&self) -> bool {
        self.unknown_conditions.is_empty()
    }

    /// Returns the hosts that get the facts that a task sets on this one.
    pub(super) fn receivers<'h>(&'h self, host: &'h String) -> &'h [String] {
        if self.shares_facts_with.is_empty() {
            std::slice::from_ref(host)
        } else {
            &self.shares_facts_with
        }
    }
}

impl<'r> Runner<'r> {
    pub(super) fn new(
        files: Files<'r>,
        inventory: Inventory,
        settings: Settings,
        mut expressions: Expressions,
    ) -> Self {
        expressions
            .merges_mappings
            .clone_from(&settings.merges_mappings);
        if inventory.is_missing() {
            let doubt = Doubt::new("inventory", DoubtCause::NoInventory);
            expressions.assumptions.insert((Level::Inventory, doubt));
        }
        Self {
            repository: files.repository,
            scanned_files: Files::new(files.repository),
            files,
            inventory,
            settings,
            expressions,
            folder: PathBuf::new(),
            pattern: String::new(),
            open: Vec::new(),
            inventory_variables: HashMap::default(),
            facts: Vec::new(),
            role_variables: Variables::default(),
            imported_roles: BTreeSet::new(),
            handlers: Vec::new(),
            clusters: Vec::new(),
            tasks: Vec::new(),
            play: Play::default(),
            first_runs: FirstRuns::default(),
            setups: Setups::default(),
            role_call: None,
            cluster_groups: BTreeSet::new(),
            active_tasks: BTreeSet::new(),
            notified: HashMap::default(),
        }
    }

    /// Runs `read`, unless the path is being read already.
    pub(super) fn within(
        &mut self,
        path: &Path,
        read: impl FnOnce(&mut Self) -> Option<()>,
    ) -> Option<()> {
        const MAX_DEPTH: usize = 24;
        if self.open.iter().any(|open| open == path)
            || self.open.len() == MAX_DEPTH
            || !self.expressions.step()
        {
            return None;
        }
        self.open.push(path.to_owned());
        let result = read(self);
        self.open.pop();
        result
    }

    pub(super) fn run_playbook(&mut self, path: &Path) -> Option<()> {
        self.import_playbook(path, &Variables::default())?;
        // The role has all nodes as its hosts, so the commands on other hosts are for another cluster.
        for group in self
            .cluster_groups
            .iter()
            .filter(|_| self.role_call.is_some())
        {
            if let Some(hosts) = self.inventory.select(group) {
                self.setups.add(group, hosts);
            }
        }
        Some(())
    }

    fn import_playbook(&mut self, path: &Path, variables: &Variables) -> Option<()> {
        self.within(path, |runner| {
            for play in runner.files.yaml(path).ok()?.items() {
                path.parent()?.clone_into(&mut runner.folder);
                let Some(name) = module(play, "import_playbook include") else {
                    runner.run_play(play, variables);
                    continue;
                };

                let mut own = Variables::default();
                own.add_own(Level::Play, play);
                own.extend(variables);
                let other = runner.folder.join(name.as_str().trim_start_matches("./"));
                let other = runner.repository.file(&other);
                if let Some(other) = other
                    && play.get("vars").is_some()
                {
                    runner.play.separate_files.push(other.display().to_string());
                }
                // The condition of an import would apply to each of its tasks, which is not modelled.
                let is_followed = play.get("when").is_none()
                    && other.is_some_and(|other| runner.import_playbook(other, &own).is_some());
                if !is_followed {
                    runner.give_up(name, name);
                }
            }
            Some(())
        })
    }

    /// Reads a role with its defaults.
    pub(super) fn run_role_alone(&mut self, role: &Path) {
        role.parent().unwrap_or(role).clone_into(&mut self.folder);
        let context = self.start_play("");
        self.run_role(role, "main", &Variables::default(), context);
        self.run_handlers();
        self.play.is_partial = self
            .play
            .idle_tasks
            .iter()
            .any(|task| !self.active_tasks.contains(&task.start()));
    }

    /// Selects the hosts of a play, and forgets the roles of the one before.
    pub(super) fn start_play(&mut self, pattern: &str) -> Context {
        self.role_variables = Variables::default();
        self.expressions.hosts.clear();
        pattern.clone_into(&mut self.pattern);

        let mut context = Context {
            folders: vec![self.folder.clone()],
            host_group: group_of(pattern).to_owned(),
            ..Context::default()
        };
        let mut hosts = self.inventory.select(pattern);
        if hosts.take_if(|hosts| hosts.len() > MAX_HOSTS).is_some() {
            context
                .doubts
                .insert(Doubt::limit(MAX_HOSTS, "hosts in a play"));
        }
        let Some(hosts) = hosts else {
            // One host without a name stands for all.
            let variables = self.inventory.variables_of_any_host(
                &context.host_group,
                &self.folder,
                &mut self.files,
            );
            self.add_host("", variables);
            context.hosts = vec![String::new()];
            return context;
        };

        // `hostvars` also has the hosts outside the play.
        let all = self
            .inventory
            .select("all")
            .filter(|all| all.len() <= MAX_HOSTS);
        for host in all.as_ref().unwrap_or(&hosts) {
            self.add_inventory_host(host);
        }
        for name in HOST_LISTS {
            context.variables.set(
                Level::Special,
                name,
                Binding::Evaluated(Value::from_iter(&hosts)),
            );
        }

        // Plays with a common host configure the same cluster.
        let mut earlier_plays = self.clusters.iter();
        if let Some((_, group)) =
            earlier_plays.find(|(others, _)| others.iter().any(|host| hosts.contains(host)))
        {
            context.host_group.clone_from(group);
        }
        context.hosts = hosts;
        context
    }

    fn add_inventory_host(&mut self, host: &str) {
        let cached = self
            .inventory_variables
            .entry((self.folder.clone(), host.to_owned()));
        let variables = cached
            .or_insert_with(|| {
                self.inventory
                    .variables(host, &self.folder, &mut self.files)
            })
            .clone();
        self.add_host(host, variables);
    }

    fn add_host(&mut self, host: &str, mut variables: Variables) {
        if let Some(doubt) = &self.settings.changes_inventory {
            variables.add_unread(Level::Inventory, Rc::clone(doubt));
        }
        variables.extend(&self.earlier_facts(host));
        self.expressions.hosts.insert(host.to_owned(), variables);
    }

    fn run_play(&mut self, play: &Node, outer: &Variables) {
        let patterns: Vec<_> = play
            .get("hosts")
            .into_iter()
            .flat_map(Node::literals)
            .map(SpannedText::text)
            .collect();
        let mut context = self.start_play(&patterns.join(","));
        self.setups
            .enter_play(group_of(&self.pattern), &context.hosts);
        let unfollowed = self
            .setups
            .is_other_play
            .then(|| self.play.unfollowed.clone());
        context.variables.add_own(Level::Play, play);
        context.variables.extend(outer);

        for name in play
            .list("vars_prompt")
            .iter()
            .filter_map(|prompt| prompt.get("name"))
        {
            context
                .variables
                .set(Level::Play, name.as_str(), Binding::Unknown);
        }

        self.load_variable_files(play, &mut context);
        let earlier_tasks = self.tasks.len();
        self.export_roles(play, &context);
        self.run_tasks(play.list("pre_tasks"), &context);
        self.run_listed_roles(play.list("roles"), &context);
        self.run_tasks(play.list("tasks"), &context);
        self.run_tasks(play.list("post_tasks"), &context);
        self.add_handlers(play.list("handlers"), &context);
        self.run_handlers();
        if let Some(earlier) = unfollowed {
            self.play.unfollowed = earlier;
        }
        if self.tasks.len() > earlier_tasks {
            self.clusters.push((context.hosts, context.host_group));
        }
    }

    /// Records that the current play sets up a cluster.
    pub(super) fn add_setup(&mut self) {
        let group = group_of(&self.pattern);
        self.setups
            .add(group, self.inventory.select(group).unwrap_or_default());
    }

    pub(super) fn add_handlers(&mut self, tasks: &[Rc<Node>], context: &Context) {
        let handlers = tasks.iter().map(|task| (Rc::clone(task), context.clone()));
        self.handlers.extend(handlers);
    }

    fn run_handlers(&mut self) {
        for (task, mut context) in std::mem::take(&mut self.handlers) {
            let mut names = [task.get("name"), task.get("listen")]
                .into_iter()
                .flatten()
                .flat_map(Node::literals);
            match names.find_map(|name| self.notified.get(name.text())) {
                Some(conditions) => context.unknown_conditions.clone_from(conditions),
                // Nothing certainly notifies the handler. Its offset names a condition that no other task has.
                None => context.add_condition(task.span.start().to_string()),
            }
            self.run_tasks(std::slice::from_ref(&task), &context);
        }
        self.notified.clear();
    }

    /// Records something that was not followed, and so can change the cluster and define variables.
    pub(super) fn give_up(&mut self, node: &Node, name: &Node) {
        self.play.unfollowed.push(node.span);
        self.assume_no_variables(name);
    }

    /// Assumes that a role or file that is not followed overrides no variable. Those of roles usually have a prefix.
    pub(super) fn assume_no_variables(&mut self, name: &Node) {
        self.role_variables.is_open = true;
        let name = name.literal().map_or("", SpannedText::text);
        let doubt = Doubt::new(name, DoubtCause::NotFollowed);
        self.expressions.assumptions.insert((Level::Fact, doubt));
    }
}

/// Returns a pattern without its index: `nodes[0]` acts on the cluster of `nodes`.
pub(super) fn group_of(pattern: &str) -> &str {
    pattern.split('[').next().unwrap_or_default()
}
