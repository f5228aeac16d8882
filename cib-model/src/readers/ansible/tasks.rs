//! Recognizes the module of a task, and the tasks that call the role.

use crate::readers::draft::values::is_listed;
use crate::readers::yaml::{Entry, Node};

/// Returns the arguments of the task's module, if it has one of these names.
pub(in crate::readers) fn module<'t>(task: &'t Node, names: &str) -> Option<&'t Node> {
    let mut entries = task.entries().iter();
    let entry = entries.find(|entry| is_listed(names, short_name(entry)))?;
    Some(&entry.value)
}

pub(in crate::readers) fn short_name(entry: &Entry) -> &str {
    let name = entry.key.as_str().trim_start_matches("ansible.builtin.");
    name.trim_start_matches("ansible.legacy.")
}

/// Returns whether a task or an entry of `roles` calls the role.
pub(super) fn calls_role(step: &Node) -> bool {
    let include = module(step, "include_role import_role");
    let name = include.and_then(|it| it.get("name"));
    // An entry of `roles` can have `name` instead of `role`. Unlike a task, it has no module.
    let mut keys = step.entries().iter().map(|entry| entry.key.as_str());
    let is_entry = keys.all(|key| {
        key.starts_with("ha_cluster") || matches!(key, "name" | "vars" | "when" | "tags" | "become")
    });
    let name = name
        .or_else(|| step.get("role"))
        .or(step.get("name").filter(|_| is_entry))
        .unwrap_or(step)
        .as_str();
    is_role_name(name)
}

/// Returns whether a name is that of the role, which has a prefix in its packages.
pub(in crate::readers) fn is_role_name(name: &str) -> bool {
    name.rsplit(['.', '/']).next() == Some("ha_cluster")
}
