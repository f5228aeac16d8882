//! Classifies calls of `crm` and `pcs` by what they do to the CIB.
//!
//! Sources: `pcs/cli/routing/` of pcs 0.11.5 and `crmsh/ui_*.py` of crmsh 4.4, and commands of other releases that guides use.

use super::Program;
use crate::input::crmsh;
use crate::text::suggest;

/// What a call does to the configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    /// It only shows something, changes something other than the CIB, or restores a default.
    Nothing,
    /// It makes a change that a reader applies.
    Changes,
    /// It makes a change that no reader applies.
    Unsupported,
    /// It loads a configuration from a file or an editor.
    Loads,
    /// It reads commands from standard input.
    ReadsInput,
    /// It has an unknown subcommand.
    Unknown {
        /// Whether the first subcommand is known, so that the text is probably a call.
        has_subject: bool,
        /// The known subcommand that the unknown one resembles.
        meant: Option<&'static str>,
    },
}

/// A first subcommand, and its own subcommands by their effect, separated by spaces.
struct Subject {
    name: &'static str,
    changes: &'static str,
    unsupported: &'static str,
    /// `*` stands for all other subcommands.
    nothing: &'static str,
}

const fn subject(
    name: &'static str,
    changes: &'static str,
    unsupported: &'static str,
    nothing: &'static str,
) -> Subject {
    Subject {
        name,
        changes,
        unsupported,
        nothing,
    }
}

const PCS: [Subject; 10] = [
    subject(
        "resource",
        "create update meta utilization op defaults clone promotable master group ungroup unclone bundle disable enable \
         unmanage manage delete remove ban move-with-constraint clear",
        "move relocate safe-disable",
        "describe standards providers agents restart debug-start debug-stop debug-promote debug-demote debug-monitor \
         failcount cleanup refresh relations",
    ),
    subject(
        "stonith",
        "create update meta op defaults level disable enable delete remove",
        "update-scsi-devices",
        "describe failcount fence cleanup refresh confirm sbd history",
    ),
    subject(
        "constraint",
        "location colocation order ticket rule delete remove",
        "",
        "ref",
    ),
    subject("property", "set unset", "", "defaults describe"),
    subject("tag", "create update delete remove", "", ""),
    subject("alert", "create update delete remove", "recipient", ""),
    subject("acl", "", "enable disable role user group permission", ""),
    subject(
        "node",
        "",
        "standby maintenance attribute utilization",
        "unstandby unmaintenance",
    ),
    subject("cluster", "", "standby", "*"),
    subject("config", "", "", "*"),
];
const PCS_OTHERS: &str = "status pcsd quorum qdevice booth host client dr help";

const CRM: [Subject; 3] = [
    subject(
        "resource",
        "",
        "stop promote demote unmanage move migrate ban maintenance param meta utilization secret",
        "start restart manage clear unmove unban unmigrate cleanup refresh reprobe scores locate operations constraints \
         failcount trace untrace",
    ),
    subject(
        "node",
        "",
        "standby maintenance delete attribute utilization",
        "online ready fence clearstate print server status-attr status_attr",
    ),
    subject("maintenance", "", "on", "off action"),
];
const CRM_OTHERS: &str = "status cluster cib cibstatus corosync history options ra report script site verify sbd help \
                          cd ls up end back quit bye exit";

/// Subcommands that only show something, at any level.
const QUERIES: &str = "show config list status help verify get dry-run";
/// Subcommands that show the current values if nothing follows them.
const LISTING: &str = "defaults op level location order colocation ticket relocate";

impl Effect {
    /// Classifies the text after the name of the program.
    pub(crate) fn of(program: Program, arguments: &str) -> Self {
        let mut options = arguments.split_whitespace();
        if options.any(|word| matches!(word, "-h" | "--help" | "--version")) {
            return Self::Nothing;
        }
        let words: Vec<_> = operands(program, arguments).take(8).collect();
        match program {
            Program::Pcs => pcs(&words),
            Program::Crm => crm(&words, arguments),
        }
    }
}

/// Returns the words that are neither options nor their values, without quotes and list punctuation.
pub(crate) fn operands(program: Program, arguments: &str) -> impl Iterator<Item = &str> {
    let with_value = match program {
        Program::Crm => "-f --file -c --cib -D --display -H --history -o --opt",
        Program::Pcs => "-f -u -p --corosync_conf --request-timeout --output-format --name",
    };
    let is_punctuation = |c: char| "\"'`,[]\\*".contains(c);
    let (mut is_value, mut in_placeholder) = (false, false);
    let words = arguments.split(|c: char| c.is_whitespace() || c == ',');
    let words = words.map(move |word| word.trim_matches(is_punctuation));
    words.filter(|word| !word.is_empty()).filter(move |word| {
        let is_operand = !is_value && !word.starts_with('-');
        // The value can be `{{ file }}` or `$(mktemp -u)`.
        in_placeholder = is_value && (in_placeholder || word.contains("{{") || word.contains("$("));
        in_placeholder &= !word.contains("}}") && !word.contains(')');
        is_value = in_placeholder || has(with_value, word);
        is_operand
    })
}

/// Returns the offset after `configure` in the arguments of `crm`. crm accepts abbreviations, such as `conf`.
pub(crate) fn crm_level(arguments: &str) -> Option<usize> {
    let level = operands(Program::Crm, arguments)
        .next()
        .filter(|it| is_configure(it))?;
    Some(level.as_ptr().addr() - arguments.as_ptr().addr() + level.len())
}

fn is_configure(word: &str) -> bool {
    word.len() >= "con".len() && "configure".starts_with(word)
}

fn pcs(words: &[&str]) -> Effect {
    match words {
        [] => Effect::Nothing,
        // The variable holds options: `pcs "$@" resource ...`.
        [options, rest @ ..]
            if options.starts_with('$') && rest.first().is_some_and(|it| is_pcs_subject(it)) =>
        {
            pcs(rest)
        }
        ["alert", "recipient", "add", ..] => Effect::Changes,
        ["property", pair, ..] if pair.contains('=') => Effect::Changes,
        ["cluster", "cib-push" | "edit", ..]
        | ["config", "restore", ..]
        | ["config", "checkpoint", "restore", ..] => Effect::Loads,
        ["stonith", "sbd", "disable", ..]
        | ["cluster", "node", "add-remote" | "add-guest", ..]
        | ["constraint", "rule", "add", ..]
        | ["resource", "bundle", "reset", ..]
        | ["resource", "ban" | "move-with-constraint", _] => Effect::Unsupported,
        _ => by_table(&PCS, PCS_OTHERS, words),
    }
}

fn is_pcs_subject(word: &str) -> bool {
    PCS.iter().any(|it| it.name == word) || has(PCS_OTHERS, word)
}

fn crm(words: &[&str], arguments: &str) -> Effect {
    let mut all = arguments.split_whitespace();
    let is_input = arguments.contains("<<") || arguments.trim_end().ends_with(" -");
    let has_file = !is_input && all.any(|it| has("-f --file", it) || it.starts_with('<'));
    let words = &words[..words
        .iter()
        .position(|it| it.starts_with('<'))
        .unwrap_or(words.len())];
    let command = match words {
        [] => &[][..],
        [level, command @ ..] if is_configure(level) => command,
        _ => return by_table(&CRM, CRM_OTHERS, words),
    };
    match command {
        [] if has_file => Effect::Loads,
        [] => Effect::ReadsInput,
        ["load", ..] if is_input => Effect::ReadsInput,
        ["load" | "edit" | "filter", ..] => Effect::Loads,
        [verb, ..] => crmsh::effect_of(verb),
    }
}

fn by_table(table: &'static [Subject], others: &'static str, words: &[&str]) -> Effect {
    let [name, rest @ ..] = words else {
        return Effect::Nothing;
    };
    let Some(subject) = table.iter().find(|it| it.name == *name) else {
        if has(others, name) {
            return Effect::Nothing;
        }
        let known = table.iter().map(|it| it.name).chain(["configure"]);
        return Effect::Unknown {
            has_subject: false,
            meant: suggest(name, known),
        };
    };
    let [verb, rest @ ..] = rest else {
        return Effect::Nothing;
    };
    if has(QUERIES, verb) || has(subject.nothing, verb) || is_query(verb, rest) {
        Effect::Nothing
    } else if has(subject.changes, verb) {
        Effect::Changes
    } else if has(subject.unsupported, verb) {
        Effect::Unsupported
    } else if subject.nothing == "*" {
        Effect::Nothing
    } else {
        let known = [
            subject.changes,
            subject.unsupported,
            subject.nothing,
            QUERIES,
        ];
        let meant = suggest(verb, known.into_iter().flat_map(str::split_whitespace));
        Effect::Unknown {
            has_subject: true,
            meant,
        }
    }
}

/// Returns whether a subcommand that can make changes only shows something with these arguments.
fn is_query(verb: &str, rest: &[&str]) -> bool {
    match (verb, rest) {
        ("op", ["defaults", rest @ ..]) | ("defaults", ["set", rest @ ..]) if !rest.is_empty() => {
            rest.iter().all(|it| *it == "set") || rest.iter().take(2).any(|it| has(QUERIES, it))
        }
        ("op", ["defaults"])
        | ("defaults", ["set"])
        | ("group", ["list", ..])
        | ("param" | "meta" | "secret" | "attribute" | "utilization", [_, "show" | "check", _])
        | ("attribute" | "utilization", [] | [_]) => true,
        (_, [query, ..]) => has(LISTING, verb) && has(QUERIES, query),
        (_, []) => has(LISTING, verb),
    }
}

fn has(words: &str, word: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}
