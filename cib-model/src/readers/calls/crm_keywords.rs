//! Classifies crm lines by their first word.

use crate::readers::calls::{Effect, is_configure};
use crate::text::suggest;

/// Commands that define or modify a configuration object.
pub(in crate::readers) const DEFINING: [&str; 30] = [
    "acl_group",
    "acl_target",
    "alert",
    "bundle",
    "clone",
    "collocation",
    "colocation",
    "fencing-topology",
    "fencing_topology",
    "group",
    "location",
    "master",
    "monitor",
    "ms",
    "node",
    "op_defaults",
    "order",
    "primitive",
    "property",
    "resource",
    "role",
    "rsc_defaults",
    "rsc_template",
    "rsc_ticket",
    "tag",
    "user",
    "xml",
    // These modify existing objects.
    "modgroup",
    "rename",
    "set",
];

/// Commands that contain no definition, or that switch to another crm level. See also [`is_indirect_change`].
const ACTING: [&str; 35] = [
    "assist",
    "back",
    "bye",
    "cd",
    "cib",
    "cibstatus",
    "commit",
    "configure",
    "default-timeouts",
    "default_timeouts",
    "edit",
    "end",
    "exit",
    "get-property",
    "get_property",
    "graph",
    "help",
    "history",
    "load",
    "ls",
    "ptest",
    "quit",
    "ra",
    "refresh",
    "rsctest",
    "save",
    "schema",
    "show",
    "simulate",
    "up",
    "upgrade",
    "validate-all",
    "validate_all",
    "verify",
    "wait",
];

/// Commands that delete definitions.
const REMOVING: [&str; 3] = ["delete", "erase", "rm"];

/// Keywords that can start a continuation line, but never a command.
const CONTINUING: [&str; 21] = [
    "and",
    "attributes",
    "description",
    "docker",
    "meta",
    "network",
    "op",
    "op_meta",
    "op_params",
    "operations",
    "or",
    "params",
    "podman",
    "port-mapping",
    "rkt",
    "rule",
    "select",
    "storage",
    "storage-mapping",
    "to",
    "utilization",
];

/// The kind of a crm line, according to its first word.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum LineKind {
    Defining,
    Removing,
    Acting,
    /// The line continues the previous command.
    Continuing,
    Unknown,
}

impl LineKind {
    pub(in crate::readers) fn classify(line: &str) -> Self {
        let mut words = line.split_whitespace();
        let first = words.next().unwrap_or_default();
        let is_in = |words: &[&str]| words.iter().any(|word| word.eq_ignore_ascii_case(first));
        // Sentences can begin with these words too, so callers have to check the rest of the line.
        if is_in(&DEFINING) {
            Self::Defining
        } else if is_in(&REMOVING) {
            Self::Removing
        } else if is_in(&ACTING) {
            Self::Acting
        } else if is_in(&CONTINUING) || is_pair(first) || is_score(first) {
            Self::Continuing
        } else {
            Self::Unknown
        }
    }
}

/// Returns whether a line makes a change that it does not show, as `load update site.crm` does.
pub(in crate::readers) fn is_indirect_change(line: &str) -> bool {
    let words = line
        .split_whitespace()
        .skip_while(|word| is_configure(word));
    match words.take(3).collect::<Vec<_>>()[..] {
        ["load", "xml" | "replace" | "update" | "push", _]
        | ["assist", "template" | "weak-bond" | "weak_bond", _] => true,
        // `lvm.conf` has `filter = [...]`.
        ["filter", program, ..] => program.starts_with(['"', '\'', '/', '.']),
        _ => false,
    }
}

/// Classifies a subcommand of `crm configure`.
pub(crate) fn subcommand_effect(command: &str) -> Effect {
    match LineKind::classify(command) {
        LineKind::Defining | LineKind::Removing => Effect::Changes,
        LineKind::Acting => Effect::Reads,
        LineKind::Continuing | LineKind::Unknown => Effect::Unknown {
            has_known_subcommand: true,
            suggestion: suggest(command, DEFINING.into_iter()),
        },
    }
}

pub(in crate::readers) fn begins_with_pair(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(is_pair)
}

/// Returns whether a word has the form `name=value` or `$id=x`.
fn is_pair(word: &str) -> bool {
    let name = word.split_once('=').map(|(name, _)| name);
    name.is_some_and(|name| {
        let name = name.trim_start_matches('$');
        let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | ':');
        !name.is_empty() && name.chars().all(is_part)
    })
}

fn is_score(word: &str) -> bool {
    matches!(word, "inf:" | "-inf:" | "INFINITY:" | "-INFINITY:")
}
