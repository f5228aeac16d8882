//! Records the commands of a script that its result does not include.

use super::Run;
use super::stops::{StopCommand, Switch};
use crate::readers::document::Invocation;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::base_name;
use crate::readers::store::refusal::{self, Outcome};
use crate::text::Span;
use crate::text::syntax_error::ErrorKind;

const MISSING: &str =
    "a command for an object that does not exist is skipped, where the script ignores its failure";

/// A command that is not followed.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Unfollowed {
    /// The name of the program.
    pub program: String,
    /// The span of that name, or of the word that was refused.
    pub span: Span,
    /// The reason why the command is not followed.
    pub reason: UnfollowedReason,
    /// Whether the user has accepted that.
    pub is_accepted: bool,
    /// The details of a command that stops something.
    pub(crate) stop: Option<StopCommand>,
}

/// The reason why a command is not followed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum UnfollowedReason {
    /// It neither changes the CIB nor stops a node.
    OtherProgram,
    /// It runs only after an error or a signal.
    ErrorHandler,
    /// It is in a branch that is not taken.
    FalseCondition,
    /// It cannot be applied, which is an error unless the user accepts it.
    Refused,
    /// Like [`Refused`](Self::Refused), because a name seems to be misspelt.
    Misspelt,
}

impl Run<'_> {
    /// Records the name that the script has for the current program.
    pub(super) fn name_program(&mut self, invocation: &Invocation) {
        let tool = invocation.rewritten_tool.as_ref();
        let name = tool.map_or(invocation.name(), base_name);
        // An assignment or a substitution can contain a secret.
        let end = name
            .find(['=', '(', '`'])
            .map_or(name.len(), |at| at.max(1));
        name[..end].clone_into(&mut self.program);
    }

    /// Records that the current command does not concern the cluster's configuration.
    pub(super) fn skip(&mut self, span: Span) {
        self.add_unfollowed(span, UnfollowedReason::OtherProgram);
    }

    /// Like [`skip`](Self::skip), for a program that may stop what a resource manages.
    pub(super) fn skip_program(&mut self, invocation: &Invocation) {
        self.skip(invocation.name_span());
        let Some(Switch {
            kind,
            stops,
            starts,
        }) = Switch::of(invocation)
        else {
            return;
        };

        if stops && let Some(call) = self.unfollowed.last_mut() {
            call.stop = Some(StopCommand {
                kind,
                arguments: invocation
                    .arguments()
                    .iter()
                    .map(|word| word.text().to_owned())
                    .collect(),
                host: self.host.as_ref().map(|host| host.text().to_owned()),
                earlier_steps: self.steps.len(),
                is_undone: false,
            });
        }

        if starts {
            let earlier = self
                .unfollowed
                .iter_mut()
                .rev()
                .filter_map(|call| call.stop.as_mut());

            for stop in earlier
                .filter(|stop| stop.kind == kind)
                .take_while(|stop| !stop.is_undone)
            {
                stop.is_undone = true;
            }
        }
    }

    pub(super) fn add_unfollowed(&mut self, span: Span, reason: UnfollowedReason) {
        self.unfollowed.push(Unfollowed {
            program: self.program.clone(),
            span,
            reason,
            is_accepted: false,
            stop: None,
        });
    }

    pub(super) fn report(&mut self, outcome: Outcome) {
        if let Err(mut error) = outcome {
            refusal::name_program(&mut error, &self.program);
            let reason = if error.kind == ErrorKind::MisspeltName {
                UnfollowedReason::Misspelt
            } else {
                UnfollowedReason::Refused
            };
            self.add_unfollowed(error.span, reason);
            self.unread.push(error);
        }
    }

    /// Accepts the failure of `pcs constraint remove ID || true`, if there is no such object.
    pub(super) fn excuse(&mut self, invocation: &Invocation, outcome: Outcome) -> Outcome {
        let texts = invocation.words.iter().map(SpannedText::text);
        // With several objects, the tool may change the others.
        let verb = texts.filter(|word| !word.starts_with('-')).rev().nth(1);
        let is_removal = verb.is_some_and(|it| is_listed("clear cleanup delete remove rm", it));
        match outcome {
            Err(error)
                if invocation.surroundings.ignores_failure
                    && is_removal
                    && matches!(
                        error.kind,
                        ErrorKind::MissingObject | ErrorKind::MisspeltName
                    ) =>
            {
                self.assumptions.push(MISSING);
                Ok(())
            }
            outcome => outcome,
        }
    }
}
