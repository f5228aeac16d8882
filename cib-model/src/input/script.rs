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
mod statements;
mod steps;
#[cfg(test)]
mod tests;
mod tools;

use files::Files;
pub(super) use moves::Locate;
pub(crate) use moves::Places;
use statements::{Kind, Statement};
pub(crate) use steps::{Cleanup, MAX_STEPS, Operation, Step};

use super::calls::Program;
use super::detect::FileKind;
use super::draft::{Element, SpannedText, values, writer};
use super::store::Store;
use super::store::refusal::{self, Outcome, refuse};
use super::{paste, shell};
use crate::cib::Parsed;
use crate::text::{Language, SourceFile, Span, SyntaxError};

/// The result of a script.
pub(super) struct Applied {
    /// The `<cib>` or `<configuration>` element.
    pub(super) root: Element,
    pub(super) steps: Vec<Step<Element>>,
    pub(super) assumptions: Vec<&'static str>,
    pub(super) unread: Vec<SyntaxError>,
    pub(super) statements: Vec<Span>,
    pub(super) language: Language,
}

/// Applies a script. Returns `None` if the text is not a script.
pub(super) fn apply(
    script: &SourceFile,
    base: &Parsed<'_>,
    locate: Locate<'_, Element>,
) -> Option<Applied> {
    let all = script_text(script)?;
    let statements = statements::statements(&all);
    let first = statements
        .iter()
        .find_map(|statement| match statement.kind {
            Kind::Call(program) => Some(program),
            _ => None,
        });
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
        for statement in &statements {
            run.statement(statement);
        }
    }
    run.commit(statements.last().map_or(Span::NONE, |it| it.span));
    let outcome = run.files.finish();
    run.report(outcome);
    run.unread.sort_by_key(|error| error.span);
    Some(Applied {
        root: match run.root {
            Some(cib) => base::assemble(cib, run.configuration, Element::new("status", Span::NONE)),
            None => run.configuration,
        },
        steps: run.steps,
        assumptions: run.assumptions,
        unread: run.unread,
        statements: statements.iter().map(|it| it.span).collect(),
        language: match first {
            Some(Program::Pcs) => Language::Pcs,
            _ => Language::Crm,
        },
    })
}

/// Returns whether a file is a shell script, as opposed to a configuration or a file of crm commands.
pub(super) fn is_shell_script(script: &SourceFile) -> bool {
    script_text(script).is_some_and(|text| is_shell(&text, &statements::statements(&text)))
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

fn is_shell(text: &SpannedText, statements: &[Statement]) -> bool {
    shell::has_shebang(text.text())
        || statements.iter().any(Statement::names_a_tool)
            && !statements.iter().any(Statement::is_output)
}

/// The state of a script between two commands.
struct Run<'l> {
    /// The `<cib>` element without its children, if the base has one.
    root: Option<Element>,
    configuration: Element,
    /// The changes to the status so far.
    status: Element,
    locate: Locate<'l, Element>,
    /// Whether the current command may not run.
    is_conditional: bool,
    /// The node on which the current command runs, if that is known.
    host: Option<SpannedText>,
    /// Whether the configuration has changes that have not reached the cluster.
    is_changed: bool,
    steps: Vec<Step<Element>>,
    assumptions: Vec<&'static str>,
    files: Files,
    unread: Vec<SyntaxError>,
}

impl Run<'_> {
    fn statement(&mut self, statement: &Statement) {
        (self.is_conditional, self.host) = (statement.is_conditional, statement.host.clone());
        let outcome = match &statement.kind {
            Kind::Harmless => match &statement.words[..] {
                [name, .., from, to] if matches!(name.text(), "cp" | "mv") => {
                    self.files.copy(from, to)
                }
                _ => Ok(()),
            },
            Kind::Invalid(error) => Err(error.clone()),
            Kind::Unknown => match (
                cibadmin::parse(&statement.words),
                tools::rewrite(&statement.words),
            ) {
                (Some((is_deletion, xml)), _) => self
                    .files
                    .change(None, statement.name_span())
                    .and_then(|()| {
                        self.change(&statement.words, |store| {
                            cibadmin::apply(store, is_deletion, xml)
                        })
                    }),
                (_, Some(words)) => {
                    let mut call = statement.clone();
                    call.kind =
                        Kind::Call(Program::from_name(words[0].text()).unwrap_or(Program::Crm));
                    call.words = words;
                    return self.statement(&call);
                }
                (None, None) => refuse(
                    statement.name_span(),
                    "it may change the configuration, and is not a plain call of `pcs` or `crm`",
                    "write the change as a `pcs` or `crm` command on its own line, or remove the line",
                ),
            },
            Kind::Call(Program::Pcs) => pcs::run(statement, self),
            Kind::Call(Program::Crm) => crm::run(statement, self),
        };
        self.report(outcome);
        if !self.files.is_edited() {
            self.commit(statement.name_span());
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
