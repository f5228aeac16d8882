//! Applies a script of crm and pcs commands to an existing configuration.
//!
//! The readers for the lint are tolerant, because they do not know the rest of the cluster. Here the configuration is
//! known, and a missed change would give a wrong result. So each command is applied to a copy, which is kept only if
//! the command is understood completely and passes the [`integrity`] check. All other commands are reported.

mod base;
mod cibadmin;
mod crm;
mod files;
mod integrity;
mod moves;
mod operations;
mod pcs;
mod programs;
mod steps;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use files::Files;
pub(super) use moves::Locate;
pub(crate) use moves::Places;
pub(crate) use steps::{Cleanup, MAX_STEPS, Operation, Step};

use super::calls::{CallText, Effect, Program, changed_copy, mentions_program};
use super::detect::FileKind;
use super::document::{self, Invocation};
use super::draft::{Element, SpannedText, values, writer};
use super::store::Store;
use super::store::refusal::{self, Outcome, refuse};
use super::{crmsh, paste, shell};
use crate::cib::Parsed;
use crate::facts::command_forms::ToolReleases;
use crate::text::{Language, SourceFile, Span, SyntaxError};

/// The result of a script.
pub(super) struct Applied {
    /// The `<cib>` or `<configuration>` element.
    pub(super) root: Element,
    pub(super) steps: Vec<Step>,
    pub(super) assumptions: Vec<&'static str>,
    pub(super) unread: Vec<SyntaxError>,
    pub(super) statements: Vec<Span>,
    pub(super) language: Language,
}

/// What is known about where a script runs.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Environment<'e> {
    pub(crate) tools: Option<ToolReleases>,
    pub(crate) local_node: Option<&'e str>,
}

/// Applies a script. Returns `None` if the text is not a script.
pub(super) fn apply(
    script: &SourceFile,
    base: &Parsed<'_>,
    environment: Environment<'_>,
    locate: Locate<'_>,
) -> Option<Applied> {
    let all = script_text(script)?;
    let (statements, errors) = document::invocations(&all);
    let first = statements.iter().find_map(Invocation::program);
    let crm_level = if is_shell(&all, &statements) {
        None
    } else {
        Some(crm::level_of_file(&all)?)
    };
    let (root, configuration) = base::read(base);
    let mut run = Run {
        configuration: configuration
            .clone()
            .unwrap_or_else(|| Element::new("configuration", Span::NONE)),
        root,
        status: Element::new("status", Span::NONE),
        environment,
        locate,
        is_conditional: false,
        host: None,
        is_changed: false,
        steps: Vec::new(),
        assumptions: Vec::new(),
        files: Files::default(),
        unread: Vec::new(),
    };
    if configuration.is_none() {
        let span = statements.first().map_or(Span::new(0, 0), |it| it.span);
        let problem = "the old configuration is only a fragment";
        run.report(refuse(
            span,
            problem,
            "use the whole output of `cibadmin --query`",
        ));
    } else if let Some(level) = crm_level {
        crm::run_input(&all, level, &mut run);
    } else {
        run.unread = errors;
        run.invoke_all(&statements);
    }
    run.commit(statements.last().map_or(Span::NONE, |it| it.span));
    let outcome = run.files.finish();
    run.report(outcome);
    run.unread.sort_by_key(|error| error.span);
    run.unread.dedup_by_key(|error| error.span);
    let statements: BTreeSet<_> = statements.iter().map(|it| it.span).collect();
    Some(Applied {
        root: match run.root {
            Some(cib) => base::assemble(cib, run.configuration, Element::new("status", Span::NONE)),
            None => run.configuration,
        },
        steps: run.steps,
        assumptions: run.assumptions,
        unread: run.unread,
        statements: statements.into_iter().collect(),
        language: match first {
            Some(Program::Pcs) => Language::Pcs,
            _ => Language::Crm,
        },
    })
}

/// Returns whether a file is a shell script, as opposed to a configuration or a file of crm commands.
pub(super) fn is_shell_script(script: &SourceFile) -> bool {
    script_text(script).is_some_and(|text| is_shell(&text, &document::invocations(&text).0))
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

fn is_shell(text: &SpannedText, invocations: &[Invocation]) -> bool {
    if shell::has_shebang(text.text()) {
        return true;
    }
    let mut has_tool = false;
    for invocation in invocations {
        let line = SpannedText::join(&invocation.words);
        let line = line.text();
        if invocation.program().is_none()
            && (line.starts_with('<')
                || crmsh::is_definition(line)
                || super::pcs::is_output_line(line))
        {
            return false;
        }
        // A definition such as `primitive crm Dummy` only uses the name as an id.
        has_tool |= crmsh::subcommand_effect(line) != Effect::Changes
            && (mentions_program(line) || invocation.name() == "systemctl");
    }
    has_tool
}

/// The state of a script between two commands.
struct Run<'l> {
    /// The `<cib>` element without its children, if the base has one.
    root: Option<Element>,
    configuration: Element,
    /// The changes to the status so far.
    status: Element,
    environment: Environment<'l>,
    locate: Locate<'l>,
    /// Whether the current command may not run.
    is_conditional: bool,
    /// The node on which the current command runs, if that is known.
    host: Option<SpannedText>,
    /// Whether the configuration has changes that have not reached the cluster.
    is_changed: bool,
    steps: Vec<Step>,
    assumptions: Vec<&'static str>,
    files: Files,
    unread: Vec<SyntaxError>,
}

impl Run<'_> {
    fn invoke_all(&mut self, invocations: &[Invocation]) {
        // A jump before the first change skips the whole script, but a later one leaves it half applied.
        let mut initial_jumps = None;
        let mut end = None;
        for invocation in invocations {
            // After `exit`, only the traps that were set before it run.
            if end.is_some_and(|end| invocation.span > end) {
                continue;
            }
            end = end.or(invocation.is_last.then_some(invocation.span));
            let surroundings = &invocation.surroundings;
            let changes_copy = invocation
                .program()
                .is_some_and(|it| changed_copy(&invocation.words, 0, it).is_some());
            if !programs::is_harmless(invocation) && !changes_copy {
                initial_jumps.get_or_insert(&surroundings.jumps);
            }
            self.is_conditional = surroundings.is_conditional
                || initial_jumps.is_some_and(|it| *it != surroundings.jumps);
            let local = self
                .environment
                .local_node
                .map(|node| SpannedText::replaced(node, invocation.name_span()));
            self.host = surroundings.host.clone().or(local);
            let outcome = self.invoke(invocation);
            self.report(outcome);
            if !self.files.is_edited() {
                self.commit(invocation.name_span());
            }
        }
    }

    fn invoke(&mut self, invocation: &Invocation) -> Outcome {
        invocation.error.clone().map_or(Ok(()), Err)?;
        invocation
            .output
            .iter()
            .try_for_each(|file| self.files.overwrite(file))?;
        let Some(program) = invocation.program() else {
            return programs::run(invocation, self);
        };
        if let Some(tools) = self.environment.tools.filter(|_| !invocation.is_rewritten) {
            let is_device =
                |id: &str| Some(self.store().resource(id)?.text("class") == Some("stonith"));
            CallText::new(program, invocation.arguments())
                .rejected_by(tools, is_device)
                .pop()
                .map_or(Ok(()), Err)?;
        }
        match program {
            Program::Pcs => pcs::run(invocation, self),
            Program::Crm => crm::run(invocation, self),
        }
    }

    fn report(&mut self, outcome: Outcome) {
        self.unread.extend(outcome.err());
    }

    /// Returns a copy of the configuration, in which objects can be looked up.
    fn store(&self) -> Store {
        Store::of(self.configuration.clone())
    }

    /// Applies the edit of the command that has these words, or leaves the configuration unchanged.
    fn change(
        &mut self,
        words: &[SpannedText],
        edit: impl FnOnce(&mut Store) -> Outcome,
    ) -> Outcome {
        self.check_certain(words)?;
        let mut store = self.store();
        edit(&mut store)?;
        let mut new = store.into_configuration(Span::NONE);
        writer::assign_ids(&mut new);
        integrity::check(&self.configuration, &new, refusal::command_span(words))?;
        (self.configuration, self.is_changed) = (new, true);
        Ok(())
    }

    /// Refuses a command that may not run, or whose values are not known.
    fn check_certain(&self, words: &[SpannedText]) -> Outcome {
        if self.is_conditional {
            return refusal::conditional(refusal::command_span(words));
        }
        let problem = "it contains a variable or placeholder";
        let word = words.iter().find(|word| is_placeholder(word));
        word.map_or(Ok(()), |word| {
            refuse(word.span(), problem, "write the value itself")
        })
    }
}

fn is_placeholder(word: &SpannedText) -> bool {
    const CRM_KEYWORDS: [&str; 3] = ["$id", "$id-ref", "$role"];
    let is_unknown =
        |text: &str| values::is_unknown(text) || text.contains("$@") || text.contains("$*");
    match word.split_once('=') {
        Some((name, value)) => {
            is_unknown(name.text()) && !CRM_KEYWORDS.contains(&name.text())
                || is_unknown(value.text())
                || value.text().starts_with("****")
                || values::nvpair_value(&value).text() != value.text()
        }
        None => is_unknown(word.text()),
    }
}
