//! Applies a script of crm and pcs commands to an existing configuration.
//!
//! The readers for the lint are tolerant, because they do not know the rest of the cluster. Here the configuration is
//! known, and a missed change would give a wrong result. So each command is applied to a copy, which is kept only if
//! the command is understood completely and passes the [`integrity`] check. Other cluster commands are refused, and
//! so are the programs with one of the [`hazards`]. The remaining programs are listed as [`unfollowed`].

mod base;
mod cibadmin;
mod conditions;
mod copies;
mod crm;
mod files;
mod hazards;
mod integrity;
mod labels;
mod moves;
mod operations;
mod pcs;
mod programs;
mod reading;
#[cfg_attr(
    not(feature = "simulation"),
    expect(dead_code, reason = "only that feature reads it")
)]
mod steps;
#[cfg_attr(
    not(feature = "simulation"),
    expect(dead_code, reason = "only the diff reads them")
)]
pub(crate) mod stops;
#[cfg(test)]
mod tests;
mod unfollowed;

use std::borrow::Cow;
use std::collections::BTreeSet;

use conditions::InitialJumps;
use files::Files;
pub(super) use moves::Locate;
#[cfg(feature = "simulation")]
pub(crate) use moves::Places;
use reading::Script;
pub(crate) use steps::Step;
#[cfg(feature = "simulation")]
pub(crate) use steps::{Cleanup, MAX_STEPS, Operation};
pub use unfollowed::{Unfollowed, UnfollowedReason};

use super::calls::{CallText, Program};
use super::document::Invocation;
use super::draft::{Element, SpannedText, values, writer};
use super::store::Store;
use super::store::refusal::{self, Outcome, refuse};
use crate::cib::Parsed;
use crate::facts;
use crate::facts::command_forms::ToolReleases;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::text::{Language, SourceFile, Span, SyntaxError};

/// The value that stands for a secret in a variable.
pub(crate) const UNKNOWN_SECRET: &str = "secret-from-a-variable";

const SECRET: &str = "a password in a variable is assumed to be a new one";
const DEFAULTS: &str = "the script is assumed to get no arguments and no variables, so `${NAME:-DEFAULT}` is the default";

/// The result of a script.
pub(super) struct Applied {
    /// The `<cib>` or `<configuration>` element.
    pub(super) root: Element,
    pub(super) steps: Vec<Step>,
    pub(super) assumptions: Vec<&'static str>,
    pub(super) unread: Vec<SyntaxError>,
    pub(super) unfollowed: Vec<Unfollowed>,
    pub(super) statements: Vec<Span>,
    pub(super) language: Language,
}

/// What is known about where a script runs.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Environment<'e> {
    pub(crate) tools: Option<ToolReleases>,
    pub(crate) local_node: Option<&'e str>,
    /// Whether the commands are those of a plan, whose result only counts if none is refused. They then change one
    /// store in place, and are checked together, which takes linear time.
    pub(crate) is_plan: bool,
}

/// Applies a script. Returns `None` if the text is not a script.
pub(super) fn apply(
    script: &SourceFile,
    base: &Parsed<'_>,
    environment: Environment<'_>,
    locate: Locate<'_>,
) -> Option<Applied> {
    let Script {
        text: all,
        statements,
        errors,
        is_shell,
    } = Script::read(script)?;
    let first = statements.iter().find_map(Invocation::program);
    let crm_level = if is_shell {
        None
    } else {
        Some(crm::level_of_file(&all)?)
    };
    let (root, configuration) = base::read(base);
    let mut run = Run {
        configuration: configuration
            .clone()
            .unwrap_or_else(|| Element::new("configuration", Span::NONE)),
        batch: configuration
            .clone()
            .filter(|_| environment.is_plan)
            .map(Store::of),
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
        unfollowed: Vec::new(),
        committed: Element::new("configuration", Span::NONE),
        program: "crm".to_owned(),
        command: Vec::new(),
        remote_host: None,
        copy: None,
        exported_copy: None,
        tests: HashMap::default(),
    };
    if configuration.is_none() {
        let span = statements.first().map_or(Span::new(0, 0), |it| it.span);
        let problem = "the old configuration is only a fragment";
        let help = "use the whole output of `cibadmin --query`";
        run.unread.extend(refuse::<()>(span, problem, help).err());
    } else if let Some(level) = crm_level {
        crm::run_input(&all, level, &mut run);
    } else {
        run.unread = errors;
        run.invoke_all(&statements);
    }
    if let Some(store) = run.batch.take() {
        let outcome = run.accept(store, Span::new(0, 0));
        run.report(outcome);
    }
    run.unread.extend(run.files.finish().err());
    run.commit(statements.last().map_or(Span::NONE, |it| it.span));
    run.unread.stable_sort_by_key(|error| error.span);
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
        unfollowed: run.unfollowed,
        statements: statements.into_iter().collect(),
        language: match first {
            Some(Program::Pcs) => Language::Pcs,
            _ => Language::Crm,
        },
    })
}

/// Returns whether a file has shell commands, as opposed to a configuration or a file of crm commands.
pub(super) fn is_shell_script(script: &SourceFile) -> bool {
    Script::read(script).is_some_and(|script| script.is_shell)
}

/// Returns whether a file has shell commands, of which one calls pcs, crm or a tool of Pacemaker.
pub(super) fn calls_cluster_tool(script: &SourceFile) -> bool {
    Script::read(script).is_some_and(|script| script.calls_cluster_tool())
}

/// The state of a script between two commands.
struct Run<'l> {
    /// The `<cib>` element without its children, if the base has one.
    root: Option<Element>,
    configuration: Element,
    /// For a plan, the configuration after the commands so far.
    batch: Option<Store>,
    /// The configuration of the cluster, if [`is_changed`](Self::is_changed).
    committed: Element,
    /// The changes to the status so far.
    status: Element,
    environment: Environment<'l>,
    locate: Locate<'l>,
    /// The name of the current program.
    program: String,
    /// The words of the current command, or of the current line of crm's input.
    command: Vec<SpannedText>,
    /// The node after the `ssh` that runs the current command.
    remote_host: Option<SpannedText>,
    /// The copy of the CIB on which the current command works.
    copy: Option<SpannedText>,
    /// The copy that `export CIB_shadow=NAME` has selected.
    exported_copy: Option<SpannedText>,
    /// Whether the tests with these numbers have succeeded.
    tests: HashMap<usize, bool>,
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
    unfollowed: Vec<Unfollowed>,
}

impl Run<'_> {
    fn invoke_all(&mut self, invocations: &[Invocation]) {
        let mut initial_jumps = InitialJumps::default();
        let mut end = None;
        for invocation in invocations {
            let surroundings = &invocation.surroundings;
            // After `exit`, only the traps that were set before it run.
            if end.is_some_and(|end| surroundings.exit_trap.is_none_or(|trap| trap > end)) {
                continue;
            }

            end = end.or(invocation.is_last.then_some(invocation.span));
            self.name_program(invocation);
            self.assumptions
                .extend(surroundings.uses_default.then_some(DEFAULTS));
            let reason = match self.passes_tests(invocation) {
                _ if surroundings.is_error_handler => UnfollowedReason::ErrorHandler,
                Some(false) => UnfollowedReason::FalseCondition,
                passes => {
                    self.is_conditional = surroundings.is_conditional
                        || passes.is_none()
                        || initial_jumps.may_skip(invocation);
                    self.run(invocation);
                    initial_jumps.record(invocation, self);
                    continue;
                }
            };
            if !programs::is_harmless(invocation) {
                self.add_unfollowed(invocation.name_span(), reason);
            }
        }
    }

    fn run(&mut self, invocation: &Invocation) {
        let surroundings = &invocation.surroundings;
        let span = invocation.name_span();
        self.record_test(invocation);
        let local = self.environment.local_node;
        let local = local.map(|node| SpannedText::replaced(node, span));
        self.host = surroundings.host.clone().or(local);
        self.command.clone_from(&invocation.written_words);
        self.remote_host.clone_from(&surroundings.host);
        let outcome = self.invoke(invocation.clone());
        let outcome = self.excuse(invocation, outcome);
        self.report(outcome);
        self.commit(span);
    }

    fn invoke(&mut self, mut invocation: Invocation) -> Outcome {
        invocation.error.take().map_or(Ok(()), Err)?;
        invocation
            .output
            .iter()
            .try_for_each(|file| self.files.overwrite(file))?;
        if let Some(outcome) = self.export_copy(&invocation) {
            return outcome;
        }

        self.select_copy(&mut invocation)?;
        self.name_program(&invocation);
        let Some(program) = invocation.program() else {
            return programs::run(&invocation, self);
        };

        if let (Some(tools), None) = (self.environment.tools, &invocation.rewritten_tool) {
            let is_device = |id: &str| {
                Some(self.store().to_mut().resource(id)?.text("class") == Some("stonith"))
            };
            CallText::new(program, invocation.arguments())
                .rejected_by(tools, is_device)
                .pop()
                .map_or(Ok(()), Err)?;
        }
        if replace_secret_variables(&mut invocation.words) {
            self.assumptions.push(SECRET);
        }
        match program {
            Program::Pcs => pcs::run(&invocation, self),
            Program::Crm => crm::run(&invocation, self),
        }
    }

    /// Returns the configuration, in which objects can be looked up.
    fn store(&self) -> Cow<'_, Store> {
        match &self.batch {
            Some(store) => Cow::Borrowed(store),
            None => Cow::Owned(Store::of(self.configuration.clone())),
        }
    }

    /// Applies the edit of the command that has these words, or leaves the configuration unchanged.
    fn change(
        &mut self,
        words: &[SpannedText],
        edit: impl FnOnce(&mut Store) -> Outcome,
    ) -> Outcome {
        self.check_certain(words)?;
        if let Some(store) = &mut self.batch {
            return edit(store);
        }
        let mut store = self.store().into_owned();
        edit(&mut store)?;
        self.accept(store, refusal::command_span(words))
    }

    /// Makes a store the configuration, if it is consistent.
    fn accept(&mut self, store: Store, span: Span) -> Outcome {
        let mut new = store.into_configuration(Span::NONE);
        writer::assign_ids(&mut new);
        integrity::check(&self.configuration, &new, span)?;
        let old = std::mem::replace(&mut self.configuration, new);
        if !std::mem::replace(&mut self.is_changed, true) {
            self.committed = old;
        }
        Ok(())
    }

    /// Refuses a command that may not run, or whose values are not known.
    fn check_certain(&self, words: &[SpannedText]) -> Outcome {
        if self.is_conditional {
            return refusal::conditional(refusal::command_span(words));
        }
        let word = words.iter().find(|word| is_placeholder(word));
        word.map_or(Ok(()), |word| refusal::unknown_value(word.span()))
    }
}

/// Replaces the variable in `password=$PASSWORD` or `set password $PASSWORD`, and returns whether there was one.
fn replace_secret_variables(words: &mut [SpannedText]) -> bool {
    let mut is_replaced = false;
    for at in 2..words.len() {
        let (mut word, name, value) = match words[at].split_once('=') {
            Some((name, value)) => (words[at].slice(0..name.text().len() + 1), name, value),
            None if words[at - 2].text() == "set" => (
                SpannedText::default(),
                words[at - 1].clone(),
                words[at].clone(),
            ),
            None => continue,
        };
        if facts::is_secret(name.text()) && value.text().starts_with('$') {
            word.push(&SpannedText::replaced(UNKNOWN_SECRET, value.span()));
            (words[at], is_replaced) = (word, true);
        }
    }
    is_replaced
}

fn is_placeholder(word: &SpannedText) -> bool {
    const CRM_KEYWORDS: [&str; 3] = ["$id", "$id-ref", "$role"];
    let is_unknown =
        |text: &str| values::is_unknown(text) || text.contains("$@") || text.contains("$*");
    match word.split_once('=') {
        Some((name, value)) => {
            (is_unknown(name.text()) && !CRM_KEYWORDS.contains(&name.text()))
                || is_unknown(value.text())
                || value.text().starts_with("****")
                || values::nvpair_value(&value).text() != value.text()
        }
        None => is_unknown(word.text()),
    }
}
