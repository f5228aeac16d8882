//! Finds the commands of a file: a script, or a runbook with code blocks or prompts.

use std::path::Path;

use super::crm;
use super::stops::Switch;
use crate::input::detect::FileKind;
use crate::readers::calls::crm_keywords::subcommand_effect;
use crate::readers::calls::{Effect, mentions_program};
use crate::readers::document::{self, Format, Invocation, Runbook};
use crate::readers::draft::SpannedText;
use crate::readers::store::refusal::refuse;
use crate::readers::{crmsh, paste, pcs, shell};
use crate::text::{SourceFile, SyntaxError};

pub(super) struct Script {
    /// The commands, without the prose, prompts and output of a runbook.
    pub(super) text: SpannedText,
    pub(super) statements: Vec<Invocation>,
    pub(super) errors: Vec<SyntaxError>,
    /// Whether the text is for a shell. Otherwise it is a configuration, or the input of crm.
    pub(super) is_shell: bool,
}

impl Script {
    pub(super) fn read(source: &SourceFile) -> Option<Self> {
        let text = script_text(source)?;
        if let Some(runbook) = Format::of(source).and_then(|format| Runbook::read(&text, format))
            && let Some(script) = Self::of_runbook(&runbook)
        {
            return Some(script);
        }

        let (mut statements, mut errors) = document::invocations(&text);
        let is_shell = is_shell(source.name(), &text, &statements);
        if is_shell && Format::of(source) == Some(Format::Yaml) {
            statements.clear();
            errors = vec![SyntaxError::new(
                text.slice(0..0).span(),
                "a playbook cannot be applied to a configuration",
                "copy its crm or pcs commands into a script, and pass that",
            )];
        }
        Some(Self {
            text,
            statements,
            errors,
            is_shell,
        })
    }

    /// Returns whether the script calls pcs, crm or a tool of Pacemaker.
    pub(super) fn calls_cluster_tool(&self) -> bool {
        self.is_shell && self.statements.iter().any(is_tool_call)
    }

    /// Returns `None` if no command acts on the cluster, as in a pasted `pcs config` with its output.
    fn of_runbook(runbook: &Runbook) -> Option<Self> {
        let text = paste::join_lines(&runbook.commands);
        let (mut statements, mut errors) = document::invocations(&text);
        for statement in &mut statements {
            statement.surroundings.is_error_handler |= runbook.is_rollback(statement.span);
        }

        // "Then run `pcs node standby a`" is a step, but "Never run `pcs cluster kill`" is none.
        let mut has_steps = statements.iter().any(acts_on_cluster);
        for code in &runbook.inline_code {
            if !runbook.is_rollback(code.span())
                && document::invocations(code).0.iter().any(acts_on_cluster)
            {
                let help =
                    "put it on a line of its own if it is a step, or else remove its backticks";
                errors.extend(refuse::<()>(code.span(), "it is part of a sentence", help).err());
                has_steps = true;
            }
        }

        // crm's own input, such as `primitive vip IPaddr2`, would pass as an unknown program.
        for statement in statements
            .iter()
            .filter(|statement| is_configuration(statement))
        {
            let help = "write `crm configure` before a definition, or a prompt before the command that prints it";
            errors
                .extend(refuse::<()>(statement.name_span(), "it is no shell command", help).err());
        }

        has_steps.then_some(Self {
            text,
            statements,
            errors,
            is_shell: true,
        })
    }
}

/// Returns whether this is a call of a cluster tool. A sentence such as "pcs is not installed" is none.
fn is_tool_call(invocation: &Invocation) -> bool {
    match invocation.effect() {
        None => false,
        Some(Effect::Unknown {
            has_known_subcommand,
            ..
        }) => has_known_subcommand,
        Some(_) if invocation.program().is_some() => true,
        // Pacemaker's tools take only options.
        Some(_) => {
            let first = invocation.arguments().first();
            first.is_none_or(|word| word.text().starts_with('-'))
        }
    }
}

fn acts_on_cluster(invocation: &Invocation) -> bool {
    let is_change = invocation
        .effect()
        .is_some_and(|effect| effect != Effect::Reads);
    !invocation.arguments().is_empty()
        && (is_change || Switch::of(invocation).is_some_and(|switch| switch.stops))
}

/// Returns whether a line is XML, a definition of crm, or the output of pcs.
fn is_configuration(invocation: &Invocation) -> bool {
    let line = SpannedText::join(&invocation.words);
    let line = line.text();
    invocation.program().is_none()
        && (line.starts_with('<') || crmsh::is_definition(line) || pcs::is_output_line(line))
}

/// Returns the text without its byte order mark, or `None` for XML and for related files such as `corosync.conf`.
fn script_text(script: &SourceFile) -> Option<SpannedText> {
    if script.content().starts_with('<') || FileKind::of(script).is_some() {
        return None;
    }
    let text = script.text();
    let start = text.len() - text.trim_start_matches('\u{feff}').len();
    Some(paste::join_lines(paste::lines(&SpannedText::verbatim(
        &text[start..],
        start,
    ))))
}

fn is_shell(name: &str, text: &SpannedText, invocations: &[Invocation]) -> bool {
    if shell::has_shebang(text.text()) {
        return true;
    }
    let mut has_tool = false;
    for invocation in invocations {
        if is_configuration(invocation) {
            return false;
        }

        let line = SpannedText::join(&invocation.words);
        let line = line.text();
        // A definition such as `primitive crm Dummy` only uses the name as an id.
        has_tool |= subcommand_effect(line) != Effect::Changes
            && (mentions_program(line) || invocation.name() == "systemctl");
    }
    let has_extension = Path::new(name).extension().is_some_and(|it| it == "sh");
    has_tool || (has_extension && !invocations.is_empty() && crm::level_of_file(text).is_none())
}
