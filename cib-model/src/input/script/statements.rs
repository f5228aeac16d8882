//! Classifies the commands of a shell script, and finds out which of them always run.

use crate::input::calls::{Effect, Program, changed_copy, is_listed, is_reset};
use crate::input::draft::SpannedText;
use crate::input::shell::{self, Command, Separator};
use crate::input::store::refusal::command_span;
use crate::input::{crmsh, pcs};
use crate::text::{Span, SyntaxError};

/// Programs that cannot change the configuration, and that a script expects to succeed.
const HARMLESS: &str = ": true echo printf sleep set cd pwd date export readonly local umask read logger cat tee cp mv rm \
    mkdir mktemp touch chmod chown ls head tail wc sort cut tr less more exit return break continue";
/// Programs that cannot change the configuration, and whose result can decide what runs next.
const TESTS: &str = "[ [[ test false grep egrep diff cmp ping hostname uname id which crm_mon crm_verify crm_simulate \
    crm_diff cib-lint cs_clusterstate cs_wait_for_idle SAPHanaSR-showAttr journalctl";
/// Pacemaker's own tools, with the options that make a call read-only.
const QUERIES: [(&str, &str); 7] = [
    ("cibadmin", "-Q --query -Ql"),
    (
        "crm_resource",
        "--wait -W --locate -L --list -g --get-parameter",
    ),
    ("crm_attribute", "-G --query"),
    ("crm_standby", "-G --query"),
    (
        "crm_ticket",
        "-l --info -L --details -q --query-xml -G --get-attr",
    ),
    (
        "stonith_admin",
        "-H --history -l --list -L --list-registered",
    ),
    ("systemctl", "status is-active is-enabled"),
];

#[derive(Debug, Clone)]
pub(super) enum Kind {
    Call(Program),
    Harmless,
    Unknown,
    Invalid(SyntaxError),
}

/// A simple command.
#[derive(Debug, Clone)]
pub(super) struct Statement {
    pub(super) kind: Kind,
    /// The program and its arguments, without keywords, wrappers and redirections.
    pub(super) words: Vec<SpannedText>,
    pub(super) span: Span,
    pub(super) is_conditional: bool,
    /// The node after `ssh`.
    pub(super) host: Option<SpannedText>,
    /// The file after `>`.
    pub(super) output: Option<SpannedText>,
    /// The here-document.
    pub(super) input: Option<SpannedText>,
    /// The words, joined with spaces.
    text: String,
}

impl Statement {
    pub(super) fn arguments(&self) -> &[SpannedText] {
        self.words.get(1..).unwrap_or_default()
    }

    pub(super) fn name_span(&self) -> Span {
        match self.kind {
            Kind::Call(_) => command_span(&self.words),
            _ => self.words.first().map_or(self.span, SpannedText::span),
        }
    }

    /// Returns whether the statement calls a tool that can change a configuration, in any form.
    pub(super) fn names_a_tool(&self) -> bool {
        // A definition such as `primitive crm Dummy` only uses the name as an id.
        if crmsh::subcommand_effect(&self.text) == Effect::Changes {
            return false;
        }
        let mut words = self
            .words
            .iter()
            .take(3)
            .filter_map(|it| it.text().split(' ').next());
        words.any(|word| {
            Program::from_name(word).is_some()
                || QUERIES.iter().any(|(name, _)| *name == word)
                    && (word != "systemctl" || self.text.contains(" pacemaker"))
        })
    }

    /// Returns whether the statement is really a line of a printed configuration.
    pub(super) fn is_output(&self) -> bool {
        !matches!(self.kind, Kind::Call(_))
            && (self.text.starts_with('<')
                || crmsh::is_definition(&self.text)
                || pcs::is_output_line(&self.text))
    }
}

/// Returns the statements up to the first `exit` that always runs.
pub(super) fn statements(all: &SpannedText) -> Vec<Statement> {
    let mut statements: Vec<Statement> = Vec::new();
    let (mut is_guarded, mut may_fail) = (false, false);
    // A jump before the first change skips the whole script, but a later one leaves it half applied.
    let mut initial_jumps = None;
    for mut command in shell::commands(all) {
        let text = SpannedText::join(&command.words).text().to_owned();
        let wrappers: Vec<_> = command
            .words
            .drain(..skip_wrappers(&command.words))
            .collect();
        let host = wrappers.iter().skip_while(|it| it.text() != "ssh").nth(1);
        let host = host.map(|login| {
            login
                .split_once('@')
                .map_or_else(|| login.clone(), |(_, host)| host)
        });
        let kind = command
            .error
            .take()
            .map_or_else(|| classify(&command), Kind::Invalid);
        let words = command.words;
        let is_conditional = command.is_nested || is_guarded;
        let name = words.first().map_or("", SpannedText::text);
        if name == "exit" && !is_conditional {
            break;
        }
        let is_change = match kind {
            Kind::Call(program) => {
                (program.effect(&words[1..]) != Effect::Nothing || is_reset(program, &words[1..]))
                    && changed_copy(&words, 0, program).is_none()
            }
            _ => matches!(kind, Kind::Unknown),
        };
        if is_change {
            initial_jumps.get_or_insert_with(|| command.jumps.clone());
        }
        let may_be_skipped = initial_jumps
            .as_ref()
            .is_some_and(|it| *it != command.jumps);
        may_fail |= match kind {
            Kind::Call(program) => {
                program.effect(&words[1..]) == Effect::Nothing && !is_saving(&words)
            }
            _ => !is_listed(HARMLESS, name),
        };
        match command.separator {
            Separator::Or => is_guarded = true,
            Separator::And => is_guarded |= may_fail,
            Separator::Pipe => {}
            Separator::Sequence => (is_guarded, may_fail) = (false, false),
        }
        statements.push(Statement {
            kind,
            words,
            span: command.span.unwrap_or(Span::NONE),
            is_conditional: is_conditional || may_be_skipped,
            host,
            output: command.output,
            input: command.input,
            text,
        });
    }
    statements
}

fn is_saving(words: &[SpannedText]) -> bool {
    words
        .windows(2)
        .any(|it| it[0].text() == "cluster" && it[1].text() == "cib")
}

fn classify(command: &Command) -> Kind {
    let words = &command.words;
    if command.substitutions.iter().any(has_change) {
        return Kind::Unknown;
    }
    let name = words.first().map_or(":", SpannedText::text);
    if let Some(program) = Program::from_name(name).filter(|_| !name.contains('=')) {
        return Kind::Call(program);
    }
    let is_query = |(tool, options): &(&str, &str)| {
        name == *tool && words.iter().any(|it| is_listed(options, it.text()))
    };
    let is_assignment = words.iter().all(|it| it.text().contains('='));
    let is_harmless = is_listed(HARMLESS, name)
        || is_listed(TESTS, name)
        || is_assignment
        || QUERIES.iter().any(is_query);
    // `CIB_file` and `CIB_shadow` redirect all later calls.
    let is_redirecting = |word: &SpannedText| {
        matches!(
            shell::assigned_name(word.text()),
            Some("CIB_file" | "CIB_shadow")
        )
    };
    if is_harmless && !words.iter().any(is_redirecting) {
        Kind::Harmless
    } else {
        Kind::Unknown
    }
}

/// Returns whether the script in `$(...)` calls a tool that changes the configuration.
fn has_change(script: &SpannedText) -> bool {
    shell::commands(script).iter().any(|command| {
        let words = &command.words[skip_wrappers(&command.words)..];
        let Some((name, arguments)) = words.split_first() else {
            return false;
        };
        let writes = |(tool, options): &(&str, &str)| {
            name.text() == *tool && !arguments.iter().any(|it| is_listed(options, it.text()))
        };
        let mut nested = command.substitutions.iter().map(SpannedText::text);
        QUERIES.iter().any(writes)
            || Program::from_name(name.text())
                .is_some_and(|it| it.effect(arguments) != Effect::Nothing)
            || nested.any(|script| {
                ["pcs", "crm", "cibadmin"]
                    .iter()
                    .any(|tool| script.contains(tool))
            })
    })
}

/// Returns the number of words before the program: a `$` prompt, `sudo`, or `ssh HOST`.
fn skip_wrappers(words: &[SpannedText]) -> usize {
    let mut at = 0;
    loop {
        at += match words.get(at).map(SpannedText::text) {
            Some("$" | "sudo" | "time") => 1,
            Some("-n" | "-E" | "-i") if at > 0 => 1,
            Some("ssh") if at + 2 < words.len() => 2,
            _ => return at,
        };
    }
}
