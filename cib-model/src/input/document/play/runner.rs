//! Visits the plays of a playbook, and their roles.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use minijinja::Value;

use super::Play;
use super::cluster_tasks::FirstRuns;
use super::expressions::Expressions;
use super::files::Files;
use super::inventory::Inventory;
use super::tasks::module;
use super::variables::{Binding, Level, Variables};
use crate::input::calls::is_listed;
use crate::input::draft::SpannedText;
use crate::input::yaml::Node;

pub(super) struct Runner<'r> {
    pub(super) files: Files<'r>,
    inventory: Inventory,
    pub(super) expressions: Expressions,
    /// The folder of the current playbook.
    pub(super) folder: PathBuf,
    /// The files and roles that are being read. One that includes itself is not followed.
    open: Vec<PathBuf>,
    /// The defaults and variables of the roles so far, which later tasks of the play see too.
    pub(super) role_variables: Variables,
    handlers: Vec<(Rc<Node>, Context)>,
    /// The hosts of the earlier plays, each with the name of their group.
    clusters: Vec<(Vec<String>, String)>,
    /// The tasks for the cluster, with their variables filled in.
    pub(super) tasks: Vec<Rc<Node>>,
    pub(super) play: Play,
    pub(super) first_runs: FirstRuns,
    /// The handlers that certainly run if a task does, each with the conditions of that task.
    pub(super) notified: BTreeMap<String, Vec<Rc<Node>>>,
}

/// What a task inherits from its play, role, blocks and includes.
#[derive(Clone, Default)]
pub(super) struct Context {
    /// The hosts that run the task. An unknown host has an empty name.
    pub(super) hosts: Vec<String>,
    pub(super) variables: Variables,
    /// The group of the play, followed by the conditions that could not be evaluated.
    pub(super) conditions: Vec<Rc<Node>>,
    /// The folders in which included files are searched, last first.
    pub(super) folders: Vec<PathBuf>,
}

impl Context {
    pub(super) fn add_condition(&mut self, name: impl Into<String>) {
        self.conditions
            .push(Node::from_text(SpannedText::synthetic(name)));
    }
}

impl<'r> Runner<'r> {
    pub(super) fn new(
        files: Files<'r>,
        inventory: Inventory,
        expressions: Expressions,
        folder: &Path,
    ) -> Self {
        Self {
            files,
            inventory,
            expressions,
            folder: folder.to_owned(),
            open: Vec::new(),
            role_variables: Variables::default(),
            handlers: Vec::new(),
            clusters: Vec::new(),
            tasks: Vec::new(),
            play: Play::default(),
            first_runs: FirstRuns::default(),
            notified: BTreeMap::new(),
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
        self.import_playbook(path, &Variables::default())
    }

    fn import_playbook(&mut self, path: &Path, variables: &Variables) -> Option<()> {
        self.within(path, |runner| {
            for play in runner.files.yaml(path)?.items() {
                path.parent()?.clone_into(&mut runner.folder);
                let Some(name) = module(play, "import_playbook include") else {
                    runner.run_play(play, variables);
                    continue;
                };
                let mut variables = variables.clone();
                variables.add_own(Level::Play, play);
                let other = runner
                    .files
                    .below(&runner.folder.join(name.as_str().trim_start_matches("./")))
                    .next();
                if play.get("when").is_some()
                    || other
                        .and_then(|other| runner.import_playbook(other, &variables))
                        .is_none()
                {
                    runner.give_up(name);
                }
            }
            Some(())
        })
    }

    /// Reads a role with its defaults.
    pub(super) fn run_role_alone(&mut self, role: &Path) {
        role.parent().unwrap_or(role).clone_into(&mut self.folder);
        let context = self.start_play("");
        self.run_role(role, "main", context);
        self.run_handlers();
        self.play.is_partial = !self.play.idle_tasks.is_empty();
    }

    fn start_play(&mut self, pattern: &str) -> Context {
        let mut context = Context {
            folders: vec![self.folder.clone()],
            ..Context::default()
        };
        let mut group = pattern.split('[').next().unwrap_or_default().to_owned();
        self.role_variables = Variables::default();
        if let Some(hosts) = self.inventory.select(pattern) {
            self.expressions.hosts.remove("");
            for host in self
                .inventory
                .select("all")
                .unwrap_or_else(|| hosts.clone())
            {
                self.expressions
                    .hosts
                    .entry(host)
                    .or_insert_with_key(|host| {
                        self.inventory
                            .variables(host, &self.folder, &mut self.files)
                    });
            }
            for name in [
                "play_hosts",
                "ansible_play_hosts",
                "ansible_play_hosts_all",
                "ansible_play_batch",
            ] {
                context.variables.set(
                    Level::Special,
                    name,
                    Binding::Evaluated(Value::from_iter(&hosts)),
                );
            }
            // Plays with a common host configure the same cluster.
            if let Some((_, earlier)) = self
                .clusters
                .iter()
                .find(|(others, _)| others.iter().any(|host| hosts.contains(host)))
            {
                group.clone_from(earlier);
            }
            context.hosts = hosts;
        } else {
            let variables = self
                .inventory
                .group_variables(&group, &self.folder, &mut self.files);
            self.expressions
                .hosts
                .entry(String::new())
                .or_default()
                .extend(&variables);
            context.hosts = vec![String::new()];
        }
        context.add_condition(group);
        context
    }

    fn run_play(&mut self, play: &Node, outer: &Variables) {
        let patterns: Vec<_> = play
            .get("hosts")
            .into_iter()
            .flat_map(Node::literals)
            .map(SpannedText::text)
            .collect();
        let mut context = self.start_play(&patterns.join(","));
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
        for name in play.get("vars_files").into_iter().flat_map(Node::literals) {
            let path = self.find_file(name, "vars", &context);
            context
                .variables
                .add_file(Level::Play, path.and_then(|path| self.files.yaml(path)));
        }
        let earlier_tasks = self.tasks.len();
        for call in play.list("roles") {
            if let Some(role) = self.find_role(call, &context) {
                self.load_role_variables(&role);
            }
        }
        self.run_tasks(play.list("pre_tasks"), &context);
        self.run_listed_roles(play.list("roles"), &context);
        self.run_tasks(play.list("tasks"), &context);
        self.run_tasks(play.list("post_tasks"), &context);
        self.handlers.extend(
            play.list("handlers")
                .iter()
                .map(|task| (Rc::clone(task), context.clone())),
        );
        self.run_handlers();
        if self.tasks.len() > earlier_tasks {
            self.clusters
                .push((context.hosts, context.conditions[0].as_str().to_owned()));
        }
    }

    fn run_handlers(&mut self) {
        for (task, mut context) in std::mem::take(&mut self.handlers) {
            let mut names = [task.get("name"), task.get("listen")]
                .into_iter()
                .flatten()
                .flat_map(Node::literals);
            match names.find_map(|name| self.notified.get(name.text())) {
                Some(conditions) => context.conditions.clone_from(conditions),
                None => context.add_condition(task.span.start().to_string()),
            }
            self.run_tasks(std::slice::from_ref(&task), &context);
        }
        self.notified.clear();
    }

    /// Runs the `roles` of a play, or the `dependencies` of a role.
    fn run_listed_roles(&mut self, calls: &[Rc<Node>], outer: &Context) {
        for call in calls {
            let mut context = outer.clone();
            let parameters: Vec<_> = call
                .entries()
                .iter()
                .filter(|entry| !is_listed("role name vars when tags", entry.key.as_str()))
                .cloned()
                .collect();
            context.variables.add(Level::Parameter, &parameters);
            context.variables.add_own(Level::Task, call);
            self.apply_conditions(call, &mut context);
            if self
                .find_role(call, &context)
                .and_then(|role| self.run_role(&role, "main", context))
                .is_none()
            {
                self.give_up(call);
            }
        }
    }

    pub(super) fn find_role(&self, call: &Node, context: &Context) -> Option<PathBuf> {
        let name = self.fill(
            call.get("role")
                .or(call.get("name"))
                .unwrap_or(call)
                .literal()?,
            context,
        );
        // A role of a collection has the name `namespace.collection.role`.
        let name = name
            .splitn(3, '.')
            .nth(2)
            .filter(|last| !last.contains('/'))
            .unwrap_or(name.trim_start_matches("./"));
        let folders = self
            .folder
            .ancestors()
            .flat_map(|folder| [folder.join("roles"), folder.to_owned()]);
        folders.map(|folder| folder.join(name)).find(|role| {
            ["tasks", "meta", "defaults"]
                .iter()
                .any(|part| self.files.below(&role.join(part)).next().is_some())
        })
    }

    fn load_role_variables(&mut self, role: &Path) -> Variables {
        let mut variables = Variables::default();
        for (name, level) in [
            ("defaults/main", Level::RoleDefault),
            ("vars/main", Level::Role),
        ] {
            for path in self.files.named(&role.join(name)) {
                variables.add_file(level, self.files.yaml(path));
            }
        }
        self.role_variables.extend(&variables);
        variables
    }

    pub(super) fn run_role(
        &mut self,
        role: &Path,
        tasks: &str,
        mut context: Context,
    ) -> Option<()> {
        self.within(&role.join(tasks), |runner| {
            context.variables.extend(&runner.load_role_variables(role));
            context.folders.push(role.to_owned());
            for path in runner.files.named(&role.join("meta/main")) {
                let meta = runner.files.yaml(path)?;
                runner.run_listed_roles(meta.list("dependencies"), &context);
            }
            for path in runner.files.named(&role.join("tasks").join(tasks)) {
                runner.run_file(path, context.clone())?;
            }
            for path in runner.files.named(&role.join("handlers/main")) {
                let handlers = runner.files.yaml(path)?;
                runner.handlers.extend(
                    handlers
                        .items()
                        .iter()
                        .map(|task| (Rc::clone(task), context.clone())),
                );
            }
            Some(())
        })
    }

    /// Records something that was not followed, and so can change the cluster and define variables.
    pub(super) fn give_up(&mut self, node: &Node) {
        self.play.unfollowed.push(node.span);
        self.role_variables.is_open = true;
    }
}
