//! Finds the conditions under which an Ansible task or a Salt state runs.

use std::fmt::Write as _;
use std::rc::Rc;

use super::Condition;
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

/// The effects of the earlier tasks of a playbook on later ones.
#[derive(Default)]
pub(super) struct TaskConditions {
    /// For each variable: the offset of the latest task that sets it.
    assignments: HashMap<String, u32>,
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
                "when" | "delegate_to" => conditions.extend(tests),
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
                "register" => self.assignments.extend([assignment(value)]),
                "set_fact" => self
                    .assignments
                    .extend(value.entries().iter().map(|it| assignment(&it.key))),
                _ => {}
            }
        }
    }

    /// Returns the condition for an expression, which becomes another one when a task sets one of its variables.
    fn named(&self, expression: &str) -> Condition {
        let mut name = expression.trim().to_owned();
        let words = expression.split(|c: char| !c.is_alphanumeric() && c != '_');
        for offset in words.filter_map(|it| self.assignments.get(it)) {
            write!(name, " @{offset}").ok();
        }
        Condition::Named(name)
    }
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
