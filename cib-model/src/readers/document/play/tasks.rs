//! Visits tasks: their loops and conditions, the files that they include, and the variables that they set.

use std::path::Path;
use std::rc::Rc;

use minijinja::Value;
use minijinja::value::ValueKind;

use super::cluster_tasks::flat_text;
use super::doubt::Doubt;
use super::expressions::only_expression;
use super::includes::included_name;
use super::roles::role_name;
use super::runner::{Context, Runner};
use super::substitution::Substitution;
use super::unknown_parts::dictionary_items;
use super::variables::{Binding, Level, Variables};
use crate::readers::ansible::module;
use crate::readers::draft::SpannedText;
use crate::readers::yaml::{Entry, Node};

const MAX_ITEMS: usize = 1000;

pub(super) fn is_loop(entry: &Entry) -> bool {
    entry.key.as_str() == "loop" || entry.key.as_str().starts_with("with_")
}

impl Runner<'_> {
    pub(super) fn run_file(&mut self, path: &Path, mut context: Context) -> Option<()> {
        context.folders.push(path.parent()?.to_owned());
        self.within(path, |runner| {
            match runner.files.yaml(path) {
                Ok(tasks) => runner.run_tasks(tasks.items(), &context),
                Err(cause) => {
                    runner.add_unread(&context.hosts, Doubt::new(path.display(), cause));
                    return None;
                }
            }
            Some(())
        })
    }

    pub(super) fn run_tasks(&mut self, tasks: &[Rc<Node>], outer: &Context) {
        for task in tasks {
            if self.expressions.is_exhausted() {
                return;
            }

            let mut context = outer.clone();
            let is_include = module(task, "include include_tasks include_role").is_some();
            let level = if is_include {
                Level::IncludeParameter
            } else {
                Level::Task
            };
            context.variables.add_own(level, task);
            if task.given("run_once").is_some() && context.hosts.len() > 1 {
                // The tasks of an include do not inherit the keyword.
                if !is_include {
                    context.shares_facts_with.clone_from(&context.hosts);
                }
                context.hosts.truncate(1);
            }
            match task.entries().iter().find(|entry| is_loop(entry)) {
                Some(list) if !context.hosts.is_empty() => self.run_loop(task, list, &context),
                list => self.run_task(task, context, list),
            }
            if let Some(name) = task.get("register") {
                self.register(name.as_str());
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
            self.expressions.take_doubts();
            let items = if has_commands {
                None
            } else {
                self.loop_items(list, &self.variables(host, outer))
            };
            context.doubts.append(&mut self.expressions.take_doubts());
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
        if all.len() > MAX_ITEMS {
            self.expressions
                .doubt(&Doubt::limit(MAX_ITEMS, "items in a loop"));
            return None;
        }
        Some(all)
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
                self.give_up(file, file.get("file").unwrap_or(file));
            }
        } else if let Some(call) = module(task, "import_role include_role") {
            if !self.call_system_role(call, &context)
                && self.include_role(task, call, context).is_none()
            {
                self.give_up(call, role_name(call));
            }
        } else if !self.set_variables(task, &context) {
            self.notify(task, &context);
            self.add_task(task, &context, list);
        }
    }

    fn include_tasks(&mut self, file: &Node, context: &Context) -> Option<()> {
        let name = included_name(file)?;
        let Some(path) = self.find_file(name, "tasks", context) else {
            self.doubt_included_facts(name, context);
            return None;
        };

        self.run_file(path, context.clone())?;
        // For `fence_{{ kind }}.yml`, the files for other kinds are idle.
        if let Some((start, _)) = name.text().rsplit('/').next()?.split_once("{{") {
            for other in self.repository.below(path.parent()?) {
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
                    .or_insert_with(|| context.unknown_conditions.clone());
            }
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
        all.extend(&context.role);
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
}
