//! Visits tasks: their loops and conditions, the files that they include, and the variables that they set.

use std::path::Path;
use std::rc::Rc;

use minijinja::Value;
use minijinja::value::ValueKind;

use super::expressions::{dictionary_items, only_expression};
use super::inventory::assignment;
use super::runner::{Context, Runner};
use super::substitution::Substitution;
use super::variables::{Binding, Level, Variables};
use crate::input::calls::{is_listed, mentions_program};
use crate::input::draft::SpannedText;
use crate::input::shell::words;
use crate::input::translation::setup::runs_other_script;
use crate::input::yaml::{self, Entry, Node};

const MAX_ITEMS: usize = 1000;
/// The keys of a task that are evaluated here, or only describe it.
const KEYWORDS: &str =
    "name when vars loop_control changed_when failed_when until notify tags debug assert fail";

/// Returns the arguments of the task's module, if it has one of these names.
pub(super) fn module<'t>(task: &'t Node, names: &str) -> Option<&'t Node> {
    Some(
        &task
            .entries()
            .iter()
            .find(|entry| is_listed(names, short_name(entry)))?
            .value,
    )
}

fn short_name(entry: &Entry) -> &str {
    entry.key.as_str().trim_start_matches("ansible.builtin.")
}

fn is_loop(entry: &Entry) -> bool {
    entry.key.as_str() == "loop" || entry.key.as_str().starts_with("with_")
}

impl<'r> Runner<'r> {
    pub(super) fn run_file(&mut self, path: &Path, mut context: Context) -> Option<()> {
        context.folders.push(path.parent()?.to_owned());
        self.within(path, |runner| {
            let tasks = runner.files.yaml(path)?;
            runner.run_tasks(tasks.items(), &context);
            Some(())
        })
    }

    pub(super) fn run_tasks(&mut self, tasks: &[Rc<Node>], outer: &Context) {
        for task in tasks {
            let mut context = outer.clone();
            context.variables.add_own(
                if module(task, "include_tasks include_role").is_some() {
                    Level::Parameter
                } else {
                    Level::Task
                },
                task,
            );
            if task.given("run_once").is_some()
                && module(task, "set_fact include_vars block").is_none()
            {
                context.hosts.truncate(1);
            }
            match task.entries().iter().find(|entry| is_loop(entry)) {
                Some(list) if !context.hosts.is_empty() => self.run_loop(task, list, &context),
                _ => self.run_task(task, context, None),
            }
            if let Some(name) = task.get("register") {
                for own in self.expressions.hosts.values_mut() {
                    own.set(Level::Fact, name.as_str(), Binding::Unknown);
                }
            }
        }
    }

    fn run_loop(&mut self, task: &Node, list: &Entry, outer: &Context) {
        let control = |key| Some(task.get("loop_control")?.get(key)?.as_str());
        let name = control("loop_var").unwrap_or("item");
        // The reader of single playbooks expands a list of commands, so that findings point at the items.
        let has_commands = module(task, "command shell").is_some()
            && !list.value.items().is_empty()
            && list
                .value
                .literals()
                .any(|item| item.text().contains(' ') && only_expression(item.text()).is_none());
        for host in &outer.hosts {
            let mut context = Context {
                hosts: vec![host.clone()],
                ..outer.clone()
            };
            context
                .variables
                .set(Level::Special, name, Binding::Unknown);
            let items = if has_commands {
                None
            } else {
                self.loop_items(list, &self.variables(host, outer))
            };
            let Some(items) = items else {
                let earlier_tasks = self.tasks.len();
                if !has_commands {
                    context.add_condition(list.value.as_str());
                }
                self.run_task(task, context, Some(list));
                if !has_commands && self.tasks.len() > earlier_tasks {
                    self.play.unfollowed.push(list.key.span);
                }
                continue;
            };
            for (index, item) in items.iter().enumerate() {
                let mut context = context.clone();
                context
                    .variables
                    .set(Level::Special, name, Binding::Evaluated(item.clone()));
                context.variables.set(
                    Level::Special,
                    control("index_var").unwrap_or_default(),
                    Binding::Evaluated(index.into()),
                );
                self.run_task(task, context, None);
            }
            if items.is_empty() {
                context.hosts.clear();
                self.run_task(task, context, None);
            }
        }
    }

    fn loop_items(&self, list: &Entry, variables: &Variables) -> Option<Vec<Value>> {
        let items = |value: &Value| match value.kind() {
            ValueKind::Seq | ValueKind::Iterable => Some(
                value
                    .try_iter()
                    .ok()?
                    .take(MAX_ITEMS + 1)
                    .collect::<Vec<_>>(),
            ),
            _ => None,
        };
        let value = self.expressions.value(&list.value, variables)?;
        let all = match list.key.as_str() {
            "loop" | "with_list" => items(&value)?,
            "with_items" => items(&value)?
                .into_iter()
                .flat_map(|item| items(&item).unwrap_or_else(|| vec![item]))
                .collect(),
            "with_dict" => items(&dictionary_items(&value).ok()?)?,
            _ => return None,
        };
        (all.len() <= MAX_ITEMS).then_some(all)
    }

    /// Runs a task for one item. `list` is its loop, if that was not expanded.
    fn run_task(&mut self, task: &Node, mut context: Context, list: Option<&Entry>) {
        if !self.expressions.step() {
            return;
        }
        self.apply_conditions(task, &mut context);
        if let Some(block) = task.get("block") {
            self.run_tasks(block.items(), &context);
            let mut failed = context.clone();
            failed.add_condition(task.span.start().to_string());
            self.run_tasks(task.list("rescue"), &failed);
            self.run_tasks(task.list("always"), &context);
        } else if let Some(file) = module(task, "import_tasks include_tasks include") {
            if self
                .included_file(file, "tasks", &context)
                .and_then(|path| self.run_file(path, context))
                .is_none()
            {
                self.give_up(file);
            }
        } else if let Some(call) = module(task, "import_role include_role") {
            let tasks = call.get("tasks_from").map_or("main", Node::as_str);
            let is_static = !call.has_unknown(Some("name"))
                && module(call, "vars_from defaults_from").is_none();
            if !is_static
                || self
                    .find_role(call, &context)
                    .and_then(|role| self.run_role(&role, tasks, context))
                    .is_none()
            {
                self.give_up(call);
            }
        } else if let Some(file) = module(task, "include_vars") {
            self.include_variables(file, &context);
        } else if let Some(facts) = module(task, "set_fact") {
            self.set_facts(facts, &context);
        } else {
            self.add_task(task, &context, list);
        }
    }

    /// Removes the hosts that skip a task, and records the conditions that are unknown.
    pub(super) fn apply_conditions(&self, task: &Node, context: &mut Context) {
        for condition in task.get("when").into_iter().flat_map(Node::literals) {
            let mut is_known = true;
            for host in std::mem::take(&mut context.hosts) {
                let result = self
                    .expressions
                    .evaluate(condition.text(), &self.variables(&host, context));
                is_known &= result.is_some();
                if result.is_none_or(|value| value.is_true()) {
                    context.hosts.push(host);
                }
            }
            if !is_known {
                context.add_condition(condition.text());
            }
        }
        if task
            .get("tags")
            .into_iter()
            .flat_map(Node::literals)
            .any(|tag| tag.text().contains("never"))
        {
            context.add_condition("never");
        }
    }

    fn variables(&self, host: &str, context: &Context) -> Variables {
        let mut all = self
            .expressions
            .hosts
            .get(host)
            .cloned()
            .unwrap_or_default();
        all.extend(&self.role_variables);
        all.extend(&context.variables);
        all
    }

    /// Fills the variables into a name, unless the hosts have different values.
    pub(super) fn fill(&self, name: &SpannedText, context: &Context) -> String {
        let mut names: Vec<_> = context
            .hosts
            .iter()
            .map(|host| {
                Substitution::new(&self.expressions, &self.variables(host, context)).text(name)
            })
            .collect();
        names.dedup();
        if let [filled] = &names[..] {
            filled
        } else {
            name
        }
        .text()
        .to_owned()
    }

    pub(super) fn find_file(
        &self,
        name: &SpannedText,
        subfolder: &str,
        context: &Context,
    ) -> Option<&'r Path> {
        let name = self.fill(name, context);
        // The search covers these folders anyway.
        let name = ["{{ playbook_dir }}/", "{{ role_path }}/", "./"]
            .iter()
            .fold(&*name, |name, start| name.trim_start_matches(start));
        let mut paths = context
            .folders
            .iter()
            .rev()
            .flat_map(|folder| [folder.join(subfolder).join(name), folder.join(name)]);
        paths.find_map(|path| {
            self.files
                .below(&path)
                .find(|file| file.file_name() == path.file_name())
        })
    }

    fn included_file(
        &self,
        arguments: &Node,
        subfolder: &str,
        context: &Context,
    ) -> Option<&'r Path> {
        self.find_file(
            arguments.get("file").unwrap_or(arguments).literal()?,
            subfolder,
            context,
        )
    }

    fn include_variables(&mut self, file: &Node, context: &Context) {
        let mut variables = Variables::default();
        let path = self.included_file(file, "vars", context);
        if let Some(name) = file.get("name") {
            variables.set(Level::IncludedFile, name.as_str(), Binding::Unknown);
        } else if let (Some(path), [_]) = (path, &context.conditions[..]) {
            variables.add_file(Level::IncludedFile, self.files.yaml(path));
        } else {
            // For a name such as `{{ ansible_os_family }}.yml`, any file can apply.
            let possible: Vec<_> = context
                .folders
                .iter()
                .flat_map(|folder| self.files.below(&folder.join("vars")))
                .filter(|other| path.is_none() && !other.ends_with("main.yml"))
                .chain(path)
                .collect();
            variables.is_open = true;
            for root in possible
                .into_iter()
                .filter_map(|path| self.files.yaml(path))
            {
                for entry in root.entries() {
                    variables.set(Level::IncludedFile, entry.key.as_str(), Binding::Unknown);
                }
            }
        }
        for host in &context.hosts {
            self.expressions
                .hosts
                .entry(host.clone())
                .or_default()
                .extend(&variables);
        }
    }

    fn set_facts(&mut self, facts: &Node, context: &Context) {
        let free_form = facts
            .literal()
            .and_then(|text| words::split(text).ok())
            .unwrap_or_default();
        for entry in free_form
            .iter()
            .filter_map(assignment)
            .chain(facts.entries().iter().cloned())
        {
            for host in &context.hosts {
                let binding = match self
                    .expressions
                    .entry_value(&entry, &self.variables(host, context))
                {
                    Some(value) if context.conditions.len() == 1 => Binding::Evaluated(value),
                    _ => Binding::Unknown,
                };
                self.expressions.hosts.entry(host.clone()).or_default().set(
                    Level::Fact,
                    entry.key.as_str(),
                    binding,
                );
            }
        }
    }

    /// Adds a task for each host, if it concerns the cluster.
    fn add_task(&mut self, task: &Node, context: &Context, list: Option<&Entry>) {
        let is_own = |entry: &&Entry| !is_loop(entry) && !is_listed(KEYWORDS, short_name(entry));
        let own: Vec<_> = task
            .entries()
            .iter()
            .filter(is_own)
            .chain(list)
            .chain(task.entry("loop_control"))
            .cloned()
            .collect();
        if context.hosts.is_empty()
            && concerns_cluster(&own)
            && !self.tasks.iter().any(|added| added.span == task.span)
            && !self.play.idle_tasks.contains(&task.span)
        {
            self.play.idle_tasks.push(task.span);
        }
        for host in &context.hosts {
            let variables = self.variables(host, context);
            let mut substitution = Substitution::new(&self.expressions, &variables);
            let mut variants = Vec::new();
            while substitution.variant < substitution.variants.max(1) {
                variants.push(
                    own.iter()
                        .map(|entry| substitution.entry(entry))
                        .collect::<Vec<_>>(),
                );
                substitution.variant += 1;
            }
            let (is_exact, mut definitions) =
                (substitution.variants == 0, substitution.definitions);
            for (index, entries) in variants.into_iter().enumerate() {
                self.record_setup(task, &entries, context);
                // `register` and `meta` affect the conditions of later tasks.
                let is_relevant = concerns_cluster(&entries);
                if !is_relevant && module(task, "register meta").is_none() {
                    continue;
                }
                let mut context = context.clone();
                if is_relevant {
                    self.play.definitions.append(&mut definitions);
                    self.play.idle_tasks.retain(|idle| *idle != task.span);
                    if !is_exact {
                        context.add_condition(index.to_string());
                        self.play.unfollowed.push(task.span);
                    }
                }
                self.tasks.push(with_conditions(task, entries, &context));
            }
        }
    }

    /// Records whether a task creates the cluster, or does something to it that cannot be seen.
    fn record_setup(&mut self, task: &Node, entries: &[Entry], context: &Context) {
        let text = flat_text(entries);
        let writes_corosync = module(task, "template copy").is_some()
            && text.contains("/corosync/corosync.conf")
            && !text.contains("remote_src");
        if writes_corosync {
            self.play.corosync_hosts = Some(
                context
                    .hosts
                    .iter()
                    .filter(|host| !host.is_empty())
                    .map(|host| SpannedText::replaced(host, task.span))
                    .collect(),
            );
        }
        if (writes_corosync || text.contains("cluster setup") || text.contains("pcs_cluster "))
            && !self.has_setup
        {
            // Nothing can configure a cluster that does not exist yet.
            self.play.unfollowed.clear();
            self.has_setup = true;
        }
        let command = module(task, "shell command raw").is_some();
        let is_variable =
            text.contains("shell {{") || text.contains("command {{") || text.contains("cmd {{");
        if module(task, "script").is_some()
            || (command && (runs_other_script(&text) || (is_variable && !mentions_program(&text))))
        {
            self.play.unfollowed.push(task.span);
        }
    }
}

fn with_conditions(task: &Node, mut entries: Vec<Entry>, context: &Context) -> Rc<Node> {
    let node = |value| {
        Rc::new(Node {
            span: task.span,
            value,
        })
    };
    let (group, unknown) = context.conditions.split_at(1);
    // With an inventory, a delegate is taken to be a node of the same cluster.
    entries.retain(|entry| entry.key.as_str() != "delegate_to" || context.hosts == [""]);
    for (key, conditions) in [("hosts", group), ("when", unknown)] {
        if !conditions.is_empty() {
            entries.push(Entry {
                key: Node::from_text(SpannedText::synthetic(key)),
                value: node(yaml::Value::List(conditions.to_vec())),
                replaces: None,
            });
        }
    }
    node(yaml::Value::Map(entries))
}

fn concerns_cluster(entries: &[Entry]) -> bool {
    let text = flat_text(entries);
    let is_package = entries
        .iter()
        .any(|entry| is_listed("apt dnf package yum zypper", short_name(entry)));
    let has_module = entries.iter().any(|entry| {
        ["pcs_", "pacemaker", "action"]
            .iter()
            .any(|name| entry.key.as_str().contains(name))
    });
    !is_package
        && (has_module
            || mentions_program(&text)
            || [
                "primitive ",
                "property ",
                "resource ",
                "stonith",
                "constraint ",
                "totem",
                "<rsc_",
            ]
            .iter()
            .any(|word| text.contains(word)))
}

/// Returns all keys and values, separated by spaces.
fn flat_text(entries: &[Entry]) -> String {
    let mut text = String::new();
    for Entry { key, value, .. } in entries {
        text.extend(
            key.literals()
                .chain(value.literals())
                .flat_map(|word| [word.text(), " "]),
        );
        text.extend(
            value
                .items()
                .iter()
                .chain([value])
                .map(|item| flat_text(item.entries())),
        );
    }
    text
}
