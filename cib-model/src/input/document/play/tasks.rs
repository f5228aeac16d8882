//! Visits tasks: their loops and conditions, the files that they include, and the variables that they set.

use std::path::Path;
use std::rc::Rc;

use minijinja::Value;
use minijinja::value::ValueKind;

use super::cluster_tasks::flat_text;
use super::expressions::{dictionary_items, only_expression};
use super::inventory::assignment;
use super::runner::{Context, Runner};
use super::substitution::Substitution;
use super::variables::{Binding, Level, Variables};
use crate::input::calls::is_listed;
use crate::input::draft::SpannedText;
use crate::input::shell::words;
use crate::input::yaml::{Entry, Node};

const MAX_ITEMS: usize = 1000;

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

pub(super) fn short_name(entry: &Entry) -> &str {
    entry.key.as_str().trim_start_matches("ansible.builtin.")
}

pub(super) fn is_loop(entry: &Entry) -> bool {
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
            if self.include_tasks(file, &context).is_none() && !context.hosts.is_empty() {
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
            self.notify(task, &context);
            self.add_task(task, &context, list);
        }
    }

    fn include_tasks(&mut self, file: &Node, context: &Context) -> Option<()> {
        let path = self.included_file(file, "tasks", context)?;
        self.run_file(path, context.clone())?;
        // For `fence_{{ kind }}.yml`, the files for other kinds are idle.
        let name = file.get("file").unwrap_or(file).literal()?.text();
        if let Some((start, _)) = name.rsplit('/').next()?.split_once("{{") {
            for other in self.files.below(path.parent()?) {
                let is_alternative = other.file_name()?.to_string_lossy().starts_with(start)
                    && other.parent() == path.parent();
                // Beside a playbook, other files need not be tasks.
                if is_alternative
                    && other != path
                    && (!start.is_empty() || path.parent()? != self.folder)
                {
                    self.run_file(
                        other,
                        Context {
                            hosts: Vec::new(),
                            ..context.clone()
                        },
                    );
                }
            }
        }
        Some(())
    }

    /// Records the handlers of a command, which by default always counts as a change.
    fn notify(&mut self, task: &Node, context: &Context) {
        let text = flat_text(task.entries());
        let always_changes = module(task, "command shell").is_some()
            && task
                .get("changed_when")
                .is_none_or(|test| test.as_str() == "True")
            && !text.contains("creates")
            && !text.contains("removes");
        if always_changes && !context.hosts.is_empty() {
            for name in task.get("notify").into_iter().flat_map(Node::literals) {
                self.notified
                    .entry(name.text().to_owned())
                    .or_insert_with(|| context.conditions.clone());
            }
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
            .any(|tag| tag.text().split(',').any(|tag| tag.trim() == "never"))
        {
            context.hosts.clear();
        }
    }

    pub(super) fn variables(&self, host: &str, context: &Context) -> Variables {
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
}
