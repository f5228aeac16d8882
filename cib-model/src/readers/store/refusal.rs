//! The errors for commands that cannot be applied. They quote ids, but never values, which may be secret.

use crate::readers::draft::SpannedText;
use crate::text::syntax_error::ErrorKind;
use crate::text::{Span, SyntaxError, quote_value, suggest};

pub(in crate::readers) type Outcome<T = ()> = Result<T, SyntaxError>;

/// The help for a command whose result only the real tool can compute.
pub(in crate::readers) const USE_A_COPY: &str = "run the commands on a copy of the CIB (`pcs -f FILE`, `CIB_file=FILE crm`), and compare that file";

const CHECK_SCRIPT: &str = "check that the script is meant for this configuration";
const PREFIX: &str = "cannot apply this command";

pub(in crate::readers) fn refuse<T>(span: Span, problem: &str, help: &str) -> Outcome<T> {
    Err(SyntaxError::new(span, format!("{PREFIX}: {problem}"), help))
}

/// Adds the name of the program to the message of a refusal.
pub(in crate::readers) fn name_program(error: &mut SyntaxError, program: &str) {
    if let Some(problem) = error.message.strip_prefix(PREFIX) {
        error.message = format!("cannot follow {}{problem}", quote_value(program));
    }
}

/// Returns the span of the first two words of a command.
pub(in crate::readers) fn command_span(words: &[SpannedText]) -> Span {
    let mut start = SpannedText::default();
    words.iter().take(2).for_each(|word| start.push(word));
    start.span()
}

pub(in crate::readers) fn unsupported<T>(span: Span) -> Outcome<T> {
    refuse(
        span,
        "it is unknown or not supported in this form",
        USE_A_COPY,
    )
}

pub(in crate::readers) fn conditional<T>(span: Span) -> Outcome<T> {
    let problem = "it runs in a condition or loop, or after a conditional `exit` or `return`";
    refuse(
        span,
        problem,
        "list the commands that will run, one on each line",
    )
}

pub(in crate::readers) fn acts_on_cluster<T>(span: Span) -> Outcome<T> {
    let problem = "it acts on the running cluster, not on the configuration";
    refuse(
        span,
        problem,
        "remove the command from the script, and review it separately",
    )
}

pub(in crate::readers) fn unknown_value<T>(span: Span) -> Outcome<T> {
    refuse(
        span,
        "it contains a variable or placeholder",
        "review a copy of the script with an example in its place, such as `NODE=node1` for `NODE=$1` or `NODE=$(hostname)`",
    )
}

pub(in crate::readers) fn changes_nodes<T>(span: Span) -> Outcome<T> {
    refuse(
        span,
        "it adds or removes a node",
        "add or remove its `<node>` in a copy of the CIB, make the other changes there too, and compare that file",
    )
}

pub(in crate::readers) fn no_node<T>(span: Span) -> Outcome<T> {
    refuse(
        span,
        "it names no node",
        "add the name of the node, or write `ssh NODE` before the command",
    )
}

/// Reports a pcs command that finds nothing to change.
pub(in crate::readers) fn changes_nothing<T>(span: Span) -> Outcome<T> {
    let problem = "pcs refuses it, because it does not fit the configuration or is already done";
    refuse(span, problem, CHECK_SCRIPT).map_err(|error| error.with_kind(ErrorKind::MissingObject))
}

/// Reports an id that names no object of this kind: "resource", "member of the group".
pub(in crate::readers) fn missing<T>(kind: &str, id: &SpannedText) -> Outcome<T> {
    missing_among(kind, id, std::iter::empty())
}

/// Like [`missing`], and suggests a similar one of the `known` names.
pub(in crate::readers) fn missing_among<'k, T>(
    kind: &str,
    id: &SpannedText,
    known: impl Iterator<Item = &'k str>,
) -> Outcome<T> {
    let name = id.text().split('=').next().unwrap_or_default();
    let problem = format!("there is no {kind} {}", quote_value(name));

    let (cause, help) = match suggest(name, known).map(quote_value) {
        Some(similar) => (
            ErrorKind::MisspeltName,
            format!("did you mean {similar}? If not, {CHECK_SCRIPT}"),
        ),
        None => (
            ErrorKind::MissingObject,
            format!("correct the name, or {CHECK_SCRIPT}"),
        ),
    };
    refuse(id.span(), &problem, &help).map_err(|error| error.with_kind(cause))
}
