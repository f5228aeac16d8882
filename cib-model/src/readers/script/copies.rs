//! Decides whether a command works on the cluster or on a copy of its CIB, and loads a copy into the cluster.
//!
//! A copy is a file (`pcs -f`, `CIB_file`) or a shadow (`CIB_shadow`). The run keeps only one working configuration:
//!
//! | step of the script | effect on the run |
//! |---|---|
//! | save a copy | `files` records that it equals the cluster |
//! | change the copy | `configuration` changes, and `committed` keeps that of the cluster |
//! | push the copy | `configuration` becomes that of the cluster |
//! | change the cluster instead, or delete the copy | the copy was a trial: `committed` is restored |

use super::{Run, files};
use crate::readers::calls::{Effect, tools};
use crate::readers::document::Invocation;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::shell::is_cib_variable;
use crate::readers::store::refusal::{self, Outcome, refuse, unsupported};
use crate::text::{Span, quote_value};

const TRIAL: &str =
    "the changes to a copy of the CIB are left out, because the script does not push them";

impl Run<'_> {
    /// Applies `export CIB_shadow=NAME` or `unset CIB_shadow`. Returns `None` for any other command.
    pub(super) fn export_copy(&mut self, invocation: &Invocation) -> Option<Outcome> {
        let name = invocation.name();
        let span = invocation.name_span();
        let mut arguments = invocation.arguments().iter();
        let variable = arguments.find(|word| is_cib_variable(word.text()))?;
        if !is_listed("declare export local readonly unset", name) {
            return None;
        }

        // Every later command depends on this one, so it must certainly run, and in the script's own shell.
        if self.is_conditional {
            return Some(refusal::conditional(span));
        }
        if invocation.surroundings.lacks_environment {
            return Some(unsupported(span));
        }

        let copy = match name {
            "export" => named_copy(variable),
            "unset" => Ok(None),
            // The others may or may not export the variable.
            _ => unsupported(span),
        };
        Some(copy.map(|copy| self.exported_copy = copy))
    }

    /// Selects the copy that the environment of a command names, and removes a prefix such as `CIB_file=FILE`.
    pub(super) fn select_copy(&mut self, invocation: &mut Invocation) -> Outcome {
        self.copy.clone_from(&self.exported_copy);
        if is_cib_variable(invocation.name()) {
            let assignment = invocation.words.remove(0);
            self.copy = named_copy(&assignment)?;
            // The prefix has hidden the program, which may be a tool that is read as a call of pcs or crm.
            if let Some(words) = tools::rewrite(&invocation.words, None) {
                let tool = std::mem::replace(&mut invocation.words, words).remove(0);
                invocation.rewritten_tool = Some(tool);
            }
            // A bare assignment, or a second variable.
            if invocation.words.is_empty() || invocation.name().contains('=') {
                return unsupported(assignment.span());
            }
        } else if self.copy.is_some()
            && invocation.surroundings.lacks_environment
            && invocation.effect().is_some_and(|it| it != Effect::Reads)
        {
            return refuse(
                invocation.name_span(),
                "`sudo` and `ssh` may not pass on the variable that selects the copy of the CIB",
                "set the variable directly before the name of the tool",
            );
        }
        Ok(())
    }

    /// Records that the current command changes the selected copy, or else the cluster.
    pub(super) fn record_change(&mut self, span: Span) -> Outcome {
        if self.copy.is_some() {
            self.record_file_use()?;
        } else {
            self.discard_trial();
        }
        self.files.change(self.copy.as_ref(), span)
    }

    /// Takes back the changes to a copy that was only a trial. A later push of it is refused.
    fn discard_trial(&mut self) {
        let had_copy = self.files.discard();
        if had_copy && self.is_changed {
            self.is_changed = false;
            std::mem::swap(&mut self.configuration, &mut self.committed);
            self.assumptions.push(TRIAL);
        }
    }

    /// Deletes a shadow, with the changes that were not committed.
    pub(super) fn delete_shadow(&mut self, shadow: &SpannedText) -> Outcome {
        let has_unpushed_changes = self.files.overwrite(shadow).is_err();
        if has_unpushed_changes {
            self.discard_trial();
        }
        self.files.overwrite(shadow)
    }

    /// Records that the current command uses a file on its node.
    pub(super) fn record_file_use(&mut self) -> Outcome {
        self.files
            .use_on(self.host.as_ref().map_or("", SpannedText::text))
    }

    /// Records a file whose text is in the script.
    pub(super) fn write_file(&mut self, file: &SpannedText, text: &SpannedText) -> Outcome {
        let node = self.host.as_ref().map_or("", SpannedText::text);
        self.files.write(node, file, text)
    }

    /// Returns the text that the script has written to a file.
    pub(super) fn file_text(&self, file: &SpannedText) -> Outcome<SpannedText> {
        let node = self.host.as_ref().map_or("", SpannedText::text);
        self.files.text(node, file)
    }

    /// Records that the current command copies the CIB of the cluster.
    pub(super) fn save(&mut self, copy: &SpannedText) -> Outcome {
        self.record_file_use()?;
        self.files.save(copy)
    }

    /// Loads a copy into the cluster, or only its section `scope`.
    pub(super) fn push(&mut self, copy: &SpannedText, scope: Option<&str>, span: Span) -> Outcome {
        if self.is_conditional {
            return refusal::conditional(span);
        }

        self.record_file_use()?;
        self.files.push(copy)?;
        // A scope pushes one section. Changes to the others would stay in the copy, which the run cannot represent.
        let is_lost = |section: &&Element| {
            scope.is_some_and(|scope| scope != "configuration" && scope != section.tag())
                && self.committed.elements().all(|old| old != *section)
        };
        if let Some(section) = self.configuration.elements().find(is_lost)
            && self.is_changed
        {
            let name = quote_value(section.tag());
            let problem = format!("its scope leaves out the changes to {name}");
            return refuse(span, &problem, "push the whole configuration");
        }

        self.commit(span);
        Ok(())
    }
}

/// Returns the copy that `CIB_file=FILE` or `CIB_shadow=NAME` selects. An empty value selects the cluster.
fn named_copy(assignment: &SpannedText) -> Outcome<Option<SpannedText>> {
    match assignment.split_once('=') {
        Some((_, value)) if value.is_empty() => Ok(None),
        Some((name, file)) if name.text() == "CIB_file" => Ok(Some(file)),
        Some((name, value)) if name.text() == "CIB_shadow" => Ok(Some(files::shadow(&value))),
        _ => unsupported(assignment.span()),
    }
}

/// Applies `crm_shadow`, which saves, commits or deletes a shadow.
pub(super) fn run_crm_shadow(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let span = invocation.name_span();
    let mut is_batch = false;
    let mut is_forced = false;
    let mut words = Vec::new();
    for word in invocation.arguments() {
        match (word.text(), word.split_once('=')) {
            ("-b" | "--batch", _) => is_batch = true,
            ("-f" | "--force", _) => is_forced = true,
            (_, Some((option, name))) => words.extend([option, name]),
            _ => words.push(word.clone()),
        }
    }

    let [verb, name] = &words[..] else {
        return unsupported(span);
    };

    let shadow = files::shadow(name);
    match verb.text() {
        "-c" | "--create" | "-r" | "--reset" if is_batch => run.save(&shadow),
        "-c" | "--create" | "-r" | "--reset" => refuse(
            span,
            "it starts an interactive shell",
            "add `--batch`, then write `export CIB_shadow=NAME`",
        ),
        "-C" | "--commit" if is_forced => run.push(&shadow, None, span),
        "-C" | "--commit" => refuse(span, "the tool refuses to commit", "add `--force`"),
        "-D" | "--delete" => run.delete_shadow(&shadow),
        _ => unsupported(span),
    }
}
