//! Classifies calls of `crm` and `pcs` by what they do to the CIB.
//!
//! Sources: `pcs/cli/routing/` of pcs 0.11.5 and 0.12.3, `crmsh/ui_*.py` of crmsh 4.4, and commands of other releases that appear
//! in guides.

use super::Program;
use super::{crm_keywords, pcs_levels};
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::text::suggest;

/// The effect of a crm or pcs call on the configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    /// The call is read-only.
    Reads,
    /// The call acts on the running cluster or on other files than the CIB, or it restores a default.
    Acts,
    /// The call makes a change that the crm or pcs reader applies.
    Changes,
    /// The call makes a change that the readers do not support.
    Unsupported,
    /// The call loads a configuration from a file or an editor.
    Loads,
    /// The call reads commands from standard input.
    ReadsInput,
    /// The call has an unknown subcommand.
    Unknown {
        /// Whether the top-level subcommand is known, which makes it likely that the text is a real call.
        has_known_subcommand: bool,
        /// The known subcommand that is closest to the unknown one.
        suggestion: Option<&'static str>,
    },
}

/// A top-level subcommand such as `resource`, with space-separated lists of its own subcommands, grouped by effect.
struct Subcommand {
    name: &'static str,
    changes: &'static str,
    unsupported: &'static str,
    /// Subcommands that [act](Effect::Acts). `*` matches all that are not listed elsewhere.
    acts: &'static str,
}

const fn subcommand(
    name: &'static str,
    changes: &'static str,
    unsupported: &'static str,
    acts: &'static str,
) -> Subcommand {
    Subcommand {
        name,
        changes,
        unsupported,
        acts,
    }
}

const PCS: [Subcommand; 11] = [
    subcommand(
        "resource",
        "create update meta utilization op defaults clone promotable master group ungroup unclone bundle disable enable \
         unmanage manage delete remove ban move-with-constraint clear",
        "move relocate safe-disable",
        "restart debug-start debug-stop debug-promote debug-demote debug-monitor \
         failcount cleanup refresh description",
    ),
    subcommand(
        "stonith",
        "create update meta op defaults level disable enable delete remove",
        "update-scsi-devices",
        "failcount fence cleanup refresh confirm sbd history description",
    ),
    subcommand(
        "constraint",
        "location colocation order ticket rule delete remove",
        "",
        "",
    ),
    subcommand("property", "set unset", "", ""),
    subcommand("tag", "create update delete remove", "", ""),
    subcommand("alert", "create update delete remove", "recipient", ""),
    subcommand("acl", "", "enable disable role user group permission", ""),
    subcommand(
        "node",
        "",
        "standby maintenance attribute utilization",
        "unstandby unmaintenance",
    ),
    subcommand("cluster", "", "standby", "*"),
    subcommand("config", "", "", "*"),
    subcommand("cib", "", "", "element"),
];
const PCS_OTHERS: &str = "status pcsd quorum qdevice booth host client dr help";
/// The subcommands of `pcs cluster node` that change a node in a way that the readers do not apply.
const UNSUPPORTED_NODE_CHANGES: &str = "add-guest add-remote delete-guest delete-remote remove-guest remove-remote rename-cib rename-corosync";

const CRM: [Subcommand; 3] = [
    subcommand(
        "resource",
        "",
        "stop promote demote unmanage move migrate ban maintenance param meta utilization secret",
        "start restart manage clear unmove unban unmigrate cleanup refresh reprobe \
         failcount trace untrace",
    ),
    subcommand(
        "node",
        "",
        "standby maintenance delete attribute utilization",
        "online ready fence clearstate status-attr status_attr",
    ),
    subcommand("maintenance", "", "on", "off action"),
];
const CRM_OTHERS: &str = "status cluster cib cibstatus corosync history options ra report script site verify sbd help \
                          cd ls up end back quit bye exit";

/// Subcommands that are read-only at any level.
const QUERIES: &str = "show config list status help verify get dry-run describe standards providers agents relations ref scores locate operations \
    constraints print server wait_for_startup";
/// Subcommands that list the current values when they have no arguments.
const LISTING: &str =
    "defaults op level location order colocation ticket relocate failcount history sbd checkpoint";

impl Effect {
    /// Classifies a call by the arguments after the program name.
    pub(crate) fn classify(program: Program, arguments: &str) -> Self {
        let mut options = arguments.split_whitespace();
        if options.any(|word| matches!(word, "-h" | "--help" | "--simulate" | "--version")) {
            return Self::Reads;
        }
        let words: Vec<_> = operands(program, arguments).take(8).collect();
        match program {
            // pcs 0.9 sets node attributes this way.
            Program::Pcs if words.first() == Some(&"property") && arguments.contains(" --node") => {
                Self::Unsupported
            }
            Program::Pcs => pcs_effect(&words),
            Program::Crm => crm_effect(&words, arguments),
        }
    }
}

/// Returns the positional arguments of a call, without quotes and list punctuation. Skips options and their values.
pub(crate) fn operands(program: Program, arguments: &str) -> impl Iterator<Item = &str> {
    let is_punctuation = |c: char| "\"'`,[]\\*".contains(c);
    let mut is_value = false;
    let mut in_placeholder = false;
    let words = arguments.split(|c: char| c.is_whitespace() || c == ',');
    let words = words.map(move |word| word.trim_matches(is_punctuation));
    words.filter(|word| !word.is_empty()).filter(move |word| {
        let is_operand = !is_value && !word.starts_with('-');
        // An option value can span several words: `{{ file }}`, `$(mktemp -u)`.
        in_placeholder = is_value && (in_placeholder || word.contains("{{") || word.contains("$("));
        in_placeholder &= !word.contains("}}") && !word.contains(')');
        is_value = in_placeholder || program.takes_value(word);
        is_operand
    })
}

/// Returns whether a call hands a resource or node back to the cluster. Guides often define a resource as stopped or in
/// maintenance, and end that state a few steps later.
pub(crate) fn is_reset(program: Program, arguments: &[SpannedText]) -> bool {
    match (program, &positional(arguments)[..]) {
        (Program::Crm, ["resource", "maintenance", _, state]) => is_listed("off false", state),
        (Program::Crm, ["resource", verb, _, ..]) => {
            is_listed("start manage clear unmove unmigrate unban", verb)
        }
        (Program::Crm, ["node", verb, _, ..]) => is_listed("online ready", verb),
        (Program::Pcs, ["node" | "cluster", verb, nodes @ ..]) => {
            is_listed("unstandby unmaintenance", verb)
                && (!nodes.is_empty() || arguments.iter().any(|word| word.text() == "--all"))
        }
        _ => false,
    }
}

/// Returns whether the readers apply a call that is otherwise [`Effect::Unsupported`], provided that it certainly runs.
/// In a guide, these are the steps of a test.
pub(crate) fn is_edit(program: Program, arguments: &[SpannedText]) -> bool {
    match (program, &positional(arguments)[..]) {
        (Program::Crm, ["resource", verb, _, ..]) => is_listed(
            "stop unmanage move migrate ban maintenance param meta utilization",
            verb,
        ),
        (Program::Pcs, ["cluster", "standby", _, ..]) => true,
        (_, ["node", verb, _, ..]) => is_listed("standby maintenance attribute utilization", verb),
        _ => false,
    }
}

fn positional(arguments: &[SpannedText]) -> Vec<&str> {
    let words = arguments.iter().map(SpannedText::text);
    words.filter(|it| !it.starts_with('-')).collect()
}

/// Returns whether a word names the level `configure`. crm accepts abbreviations, such as `conf`.
pub(crate) fn is_configure(word: &str) -> bool {
    word.len() >= "con".len() && "configure".starts_with(word)
}

fn pcs_effect(words: &[&str]) -> Effect {
    if let Some(unknown) = pcs_levels::unknown_subcommand(words) {
        return unknown;
    }

    match words {
        []
        | ["cluster", "cib" | "corosync" | "pcsd-status", ..]
        | ["config", "backup", ..]
        | ["property", "defaults", ..] => Effect::Reads,
        // A leading shell variable contains options: `pcs "$@" resource ...`.
        [options, rest @ ..]
            if options.starts_with(['$', '{'])
                && rest.first().is_some_and(|it| is_pcs_subcommand(it)) =>
        {
            pcs_effect(rest)
        }
        ["alert", "recipient", "add", ..] | ["node", "attribute" | "utilization", _, _, ..] => {
            Effect::Changes
        }
        ["property", pair, ..] if pair.contains('=') => Effect::Changes,
        ["cluster", "cib-push" | "edit", ..]
        | ["config", "restore", ..]
        | ["config", "checkpoint", "restore", ..] => Effect::Loads,
        ["cluster", "node", verb, ..] if is_listed(UNSUPPORTED_NODE_CHANGES, verb) => {
            Effect::Unsupported
        }
        ["stonith", "sbd", "disable", ..]
        | ["cluster", "remote-node", ..]
        | ["constraint", "rule", "add", ..]
        | ["resource", "bundle", "reset", ..]
        | ["resource", "ban" | "move-with-constraint", _] => Effect::Unsupported,
        _ => look_up_effect(&PCS, PCS_OTHERS, words),
    }
}

fn is_pcs_subcommand(word: &str) -> bool {
    PCS.iter().any(|it| it.name == word) || is_listed(PCS_OTHERS, word)
}

fn crm_effect(words: &[&str], arguments: &str) -> Effect {
    let mut all = arguments.split_whitespace();
    let is_input = arguments.contains("<<") || arguments.trim_end().ends_with(" -");
    let has_file = !is_input && all.any(|it| is_listed("-f --file", it) || it.starts_with('<'));
    let words = &words[..words
        .iter()
        .position(|it| it.starts_with('<'))
        .unwrap_or(words.len())];
    let command = match words {
        [] => &[][..],
        [level, command @ ..] if is_configure(level) => command,
        _ => return look_up_effect(&CRM, CRM_OTHERS, words),
    };
    match command {
        [] if has_file => Effect::Loads,
        [] => Effect::ReadsInput,
        ["load", ..] if is_input => Effect::ReadsInput,
        ["load" | "edit" | "filter", ..] => Effect::Loads,
        ["assist", _, _, ..] => Effect::Unsupported,
        ["upgrade" | "rsctest" | "default-timeouts", ..] | ["schema", _] => Effect::Acts,
        [verb, ..] => crm_keywords::subcommand_effect(verb),
    }
}

fn look_up_effect(table: &'static [Subcommand], others: &'static str, words: &[&str]) -> Effect {
    let [name, rest @ ..] = words else {
        return Effect::Reads;
    };
    let Some(subcommand) = table.iter().find(|it| it.name == *name) else {
        if is_listed(others, name) {
            let is_read_only = is_listed("status help history ra report verify cd", name)
                || rest.is_empty()
                || rest.iter().take(2).any(|it| is_listed(QUERIES, it));
            return if is_read_only {
                Effect::Reads
            } else {
                Effect::Acts
            };
        }

        let known = table.iter().map(|it| it.name).chain(["configure"]);
        return Effect::Unknown {
            has_known_subcommand: false,
            // `pcs configure` is no misspelling.
            suggestion: suggest(name, known).filter(|similar| similar != name),
        };
    };
    let [verb, rest @ ..] = rest else {
        return Effect::Reads;
    };

    if is_listed(QUERIES, verb) || is_query(verb, rest) {
        Effect::Reads
    } else if is_listed(subcommand.acts, verb) {
        Effect::Acts
    } else if is_listed(subcommand.changes, verb) {
        Effect::Changes
    } else if is_listed(subcommand.unsupported, verb) {
        Effect::Unsupported
    } else if subcommand.acts == "*" {
        Effect::Acts
    } else {
        let known = [
            subcommand.changes,
            subcommand.unsupported,
            subcommand.acts,
            QUERIES,
        ];
        let suggestion = suggest(verb, known.into_iter().flat_map(str::split_whitespace))
            // A command that sets something does not mean `get`.
            .filter(|_| *verb != "set");
        Effect::Unknown {
            has_known_subcommand: true,
            suggestion,
        }
    }
}

/// Returns whether a subcommand that can make changes is read-only with these arguments.
fn is_query(verb: &str, rest: &[&str]) -> bool {
    match (verb, rest) {
        ("op", ["defaults", rest @ ..]) | ("defaults", ["set", rest @ ..]) if !rest.is_empty() => {
            rest.iter().all(|it| *it == "set")
                || rest.iter().take(2).any(|it| is_listed(QUERIES, it))
        }
        ("op", ["defaults"])
        | ("defaults", ["set"])
        | ("group", ["list", ..])
        | ("failcount" | "status-attr", [_, "show", ..])
        | ("param" | "meta" | "secret" | "attribute" | "utilization", [_, "show" | "check", _])
        | ("attribute" | "utilization", [] | [_]) => true,
        (_, [query, ..]) => is_listed(LISTING, verb) && is_listed(QUERIES, query),
        (_, []) => is_listed(LISTING, verb),
    }
}
