//! Collects the problems in the variables, and the parts of the file that an excerpt may show.

use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;
use crate::text::{Span, SyntaxError};

/// A scalar that the role reads, with the name that tells whether it is a secret.
#[derive(Debug, Clone)]
pub(crate) struct NamedValue {
    pub(crate) name: String,
    pub(crate) text: String,
    pub(crate) span: Span,
}

#[derive(Debug, Clone, Default)]
pub(in crate::readers) struct Diagnostics {
    /// The mistakes that make the play fail.
    pub(in crate::readers) errors: Vec<SyntaxError>,
    /// The parts that cannot be checked.
    pub(in crate::readers) unchecked: Vec<SyntaxError>,
    /// The keys and values that the role ignores without a message.
    pub(in crate::readers) ignored: Vec<SyntaxError>,
    /// The keys and values that were read. An excerpt shows nothing else.
    pub(in crate::readers) shown: Vec<Span>,
    pub(in crate::readers) values: Vec<NamedValue>,
    /// The words in the file's Jinja expressions that could be variables of the role.
    referenced: HashSet<String>,
}

impl Diagnostics {
    pub(super) fn new(text: &str) -> Self {
        let expressions = text
            .split("{{")
            .skip(1)
            .filter_map(|rest| rest.split("}}").next());
        let words = expressions
            .flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && c != '_'))
            .filter(|word| word.contains("cluster"));
        Self {
            referenced: words.map(str::to_owned).collect(),
            ..Self::default()
        }
    }

    /// Returns whether a Jinja expression in the file uses a variable.
    pub(super) fn is_referenced(&self, variable: &str) -> bool {
        self.referenced.contains(variable)
    }

    pub(super) fn fail(&mut self, span: Span, problem: &str, help: impl Into<String>) {
        let message = format!("{problem}: the role fails");
        self.errors.push(SyntaxError::new(span, message, help));
    }

    pub(super) fn skip(&mut self, span: Span, message: String, help: impl Into<String>) {
        self.unchecked.push(SyntaxError::new(span, message, help));
    }

    pub(super) fn ignore(&mut self, span: Span, what: &str, help: impl Into<String>) {
        let message = format!("the role ignores {what}");
        self.ignored.push(SyntaxError::new(span, message, help));
    }

    /// Sorts the problems, and removes those that an alias has repeated.
    pub(super) fn finish(&mut self) {
        for list in [&mut self.errors, &mut self.unchecked, &mut self.ignored] {
            list.stable_sort_by(|a, b| (a.span, &a.message).cmp(&(b.span, &b.message)));
            list.dedup_by(|a, b| a.span == b.span && a.message == b.message);
        }
    }
}
