//! Finds the conditions under which an Ansible task or a Salt state runs.

use std::fmt::Write as _;
use std::rc::Rc;

use super::Condition;
use super::play::conditions::is_decided_by;
use crate::readers::yaml::{Node, Value};
use crate::text::hash::HashMap;

/// The arguments with which a Salt state may not run. Some have variants, such as `onchanges_any`.
const SALT_TESTS: [&str; 7] = [
    "onlyif",
    "unless",
    "creates",
    "onchanges",
    "onfail",
    "prereq",
    "watch",
];
/// The parameters with which a command runs only if a file is missing, or exists.
const FILE_TESTS: [&str; 2] = ["creates", "removes"];
/// The prefixes of the variables that describe the host.
const HOST_VARIABLES: [&str; 3] = ["ansible_", "inventory_hostname", "group_names"];

/// The effects of the earlier tasks of a playbook on later ones.
#[derive(Default)]
pub(super) struct TaskConditions {
    /// For each variable: the offset of the latest task that sets it.
    assignments: HashMap<String, u32>,
    /// For each registered result: the conditions of its task that variables decide.
    results: HashMap<String, Vec<Condition>>,
    /// The offset of the latest task that can end the play.
    early_end: Option<u32>,
}

impl TaskConditions {
    /// Returns the conditions of the next task, block or play.
    pub(super) fn enter(&mut self, task: &Node) -> Vec<Condition> {
        self.early_end
            .take_if(|_| task.get("hosts").is_some() && task.get("tasks").is_some());
        let mut conditions = Vec::from_iter(self.early_end.map(Condition::Branch));
        let start = task.span.start();

        for entry in task.entries() {
            let key = entry.key.as_str();
            let value = &entry.value;
            let tests = value.literals().map(|it| self.named(it.text()));
            let is_loop = key == "loop" || key.starts_with("with_");
            match key {
                "when" => conditions.extend(value.literals().map(|it| self.of_when(it.text()))),
                "delegate_to" => conditions.extend(tests),
                "hosts" if value.literals().all(|it| it.text() != "all") => {
                    conditions.extend(
                        value
                            .literals()
                            .map(|group| Condition::Hosts(group.text().to_owned())),
                    );
                }
                "tags" if value.literals().any(|it| it.text().contains("never")) => {
                    conditions.extend(tests);
                }
                "check_mode" if value.is_truthy() => conditions.push(self.named(key)),
                _ if is_loop && matches!(&value.value, Value::List(items) if items.is_empty()) => {
                    conditions.push(Condition::Branch(start));
                }
                // A list that comes from a variable or a lookup can be empty.
                _ if is_loop && (value.literal().is_some() || key == "with_fileglob") => {
                    conditions.extend(tests);
                }
                _ if has_file_test(value) => conditions.push(Condition::Branch(start)),
                _ => {}
            }
        }

        self.record_effects(task);
        conditions
    }

    fn record_effects(&mut self, task: &Node) {
        let start = task.span.start();
        let assignment = |name: &Node| (name.as_str().to_owned(), start);
        for entry in task.entries() {
            let value = &entry.value;
            match entry.key.as_str().trim_start_matches("ansible.builtin.") {
                "meta" if value.as_str().starts_with("end_") => self.early_end = Some(start),
                "register" => {
                    let needs = self.conditions_on_variables(task);
                    self.results.insert(value.as_str().to_owned(), needs);
                    self.assignments.extend([assignment(value)]);
                }
                "set_fact" => {
                    for fact in value.entries() {
                        self.results.remove(fact.key.as_str());
                        self.assignments.extend([assignment(&fact.key)]);
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns the items of a task's `when` that variables decide, including those behind the results that it tests.
    fn conditions_on_variables(&self, task: &Node) -> Vec<Condition> {
        let mut conditions = Vec::new();
        for expression in task.get("when").into_iter().flat_map(Node::literals) {
            match self.of_when(expression.text()) {
                Condition::RunTime { needs, .. } => add_new(&mut conditions, &needs),
                other => add_new(&mut conditions, &[other]),
            }
        }
        conditions
    }

    /// Returns the condition for an item of `when`.
    fn of_when(&self, expression: &str) -> Condition {
        let is_set_at_run_time = |name: &String| {
            self.results.contains_key(name) || HOST_VARIABLES.iter().any(|it| name.starts_with(it))
        };
        if !is_decided_by(expression, &|test| {
            variables(test).iter().any(is_set_at_run_time)
        }) {
            return self.named(expression);
        }

        let mut needs = Vec::new();
        for name in variables(expression) {
            add_new(
                &mut needs,
                self.results.get(&name).map_or(&[], Vec::as_slice),
            );
        }
        Condition::RunTime {
            code: self.name_of(expression),
            needs,
        }
    }

    fn named(&self, expression: &str) -> Condition {
        Condition::Named(self.name_of(expression))
    }

    /// Returns the name of an expression, which becomes another one when a task sets one of its variables.
    fn name_of(&self, expression: &str) -> String {
        // `cloud == "aws"` and `cloud=='aws'` are one condition, and so are `lab` and `lab | bool`.
        let compact: String = expression.split_whitespace().collect();
        let mut name = compact.replace('"', "'").replace("|bool", "");
        let words = expression.split(|c: char| !c.is_alphanumeric() && c != '_');
        for offset in words.filter_map(|it| self.assignments.get(it)) {
            write!(name, " @{offset}").ok();
        }
        name
    }
}

/// Appends the conditions that the list lacks, up to a limit that keeps a long chain of results linear.
fn add_new(conditions: &mut Vec<Condition>, more: &[Condition]) {
    const MAX_CONDITIONS: usize = 32;
    for condition in more {
        if conditions.len() < MAX_CONDITIONS && !conditions.contains(condition) {
            conditions.push(condition.clone());
        }
    }
}

/// Returns the words of an expression that can be variables, without strings, attributes and indexes.
///
/// `hostvars[inventory_hostname].lab.size` has `hostvars` and `lab`.
fn variables(expression: &str) -> Vec<String> {
    let mut code = String::new();
    let (mut quote, mut depth) = (None, 0);
    for c in expression.chars() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (None, '"' | '\'') => quote = Some(c),
            (None, '[') => depth += 1,
            (None, ']') => depth -= 1,
            _ => {}
        }
        let is_in_path = quote.is_none() && depth == 0 && (c.is_alphanumeric() || "_.".contains(c));
        code.push(if is_in_path { c } else { ' ' });
    }
    let paths = code.split_whitespace();
    let names = paths.filter_map(|path| path.split('.').find(|name| !name.is_empty()));
    names.map(str::to_owned).collect()
}

/// Returns whether the arguments of a module, as a mapping or in free form, have `creates` or `removes`.
fn has_file_test(arguments: &Node) -> bool {
    let words = arguments
        .literal()
        .into_iter()
        .flat_map(|it| it.text().split_whitespace());
    let mut pairs = words.filter_map(|it| it.split_once('='));
    pairs.any(|(name, _)| FILE_TESTS.contains(&name))
        || FILE_TESTS.iter().any(|it| arguments.get(it).is_some())
}

/// Returns whether a list has the arguments of a Salt state that may not run.
pub(super) fn has_salt_test(items: &[Rc<Node>]) -> bool {
    let keys = items
        .iter()
        .flat_map(|it| it.entries())
        .map(|it| it.key.as_str());
    let mut names = keys.map(|it| it.trim_end_matches("_any").trim_end_matches("_all"));
    items.iter().all(|it| it.entries().len() <= 1) && names.any(|it| SALT_TESTS.contains(&it))
}
