//! Recognizes the tasks of a playbook that call the role, or change the cluster without it.

use super::diagnostics::Diagnostics;
use crate::input::yaml::Node;

/// Returns the arguments of a task that uses a built-in module.
pub(super) fn module<'n>(task: &'n Node, name: &str) -> Option<&'n Node> {
    let mut entries = task.entries().iter();
    let entry = entries.find(|it| it.key.as_str().trim_start_matches("ansible.builtin.") == name);
    entry.map(|it| &*it.value)
}

/// Returns whether a task or an entry of `roles` calls the role, which has different names in its packages.
pub(super) fn calls_role(step: &Node) -> bool {
    let include = module(step, "include_role").or_else(|| module(step, "import_role"));
    let name = include.and_then(|it| it.get("name"));
    let name = name.or_else(|| step.get("role")).unwrap_or(step).as_str();
    name.rsplit(['.', '/']).next() == Some("ha_cluster")
}

/// Reports a task that runs one of the cluster's tools, unless it only queries.
pub(super) fn report_command(task: &Node, diagnostics: &mut Diagnostics) {
    const TOOLS: [&str; 5] = ["pcs", "crm", "cibadmin", "crm_attribute", "crm_resource"];
    const QUERIES: [&str; 6] = ["status", "config", "show", "list", "--query", "--version"];
    let Some(arguments) = module(task, "command").or_else(|| module(task, "shell")) else {
        return;
    };
    let script = arguments.get("cmd").or_else(|| arguments.get("argv"));
    let script = script.unwrap_or(arguments);
    let words: Vec<_> = script.items().iter().map(|it| it.as_str()).collect();
    let text = words.join(" ") + script.as_str();
    let changes = text.split(['\n', ';', '&', '|']).any(|command| {
        let is_tool = |word: &str| TOOLS.contains(&word.rsplit('/').next().unwrap_or(word));
        let mut words = command.split_whitespace();
        words.any(is_tool) && !words.any(|word| QUERIES.contains(&word))
    });
    if changes {
        let message = "this task changes the cluster without the role: its change is not checked";
        let help = "check the CIB after the play has run";
        diagnostics.skip(task.span, message.to_owned(), help);
        diagnostics.shown.push(task.span);
        diagnostics.has_commands = true;
    }
}
