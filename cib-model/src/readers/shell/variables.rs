//! Finds the variables of a script that have one literal value.

mod flow;

use std::rc::Rc;

use flow::Flow;
pub(super) use flow::assigned_names;

use super::expansion::{may_be_secret, name_length};
use super::nesting::Nesting;
use super::{Command, assigned_name, loops};
use crate::readers::draft::SpannedText;
use crate::text::hash::{HashMap, HashSet};

/// Longer values stay unknown, which bounds the growth of the text.
const MAX_VALUE_LENGTH: usize = 256;

/// The commands of a whole script that set variables.
#[derive(Debug, Default)]
pub(super) struct Assignments {
    counts: HashMap<String, usize>,
    loop_variables: HashSet<String>,
}

impl Assignments {
    /// Records the variables that a command may set. `words` includes its keywords.
    pub(super) fn add(&mut self, words: &[SpannedText]) {
        if let Some([_, variable, ..]) = loops::head(words) {
            self.loop_variables.insert(variable.text().to_owned());
        }

        let mut sets_names = false;
        // The arguments of crm and pcs look like assignments.
        for word in words
            .iter()
            .map(SpannedText::text)
            .take_while(|word| !matches!(*word, "crm" | "pcs" | "echo"))
        {
            let (name, rest) = word.split_at(name_length(word));
            if sets_names || word.contains("((") {
                word.split(|c: char| !c.is_ascii_alphanumeric() && !"_$".contains(c))
                    .for_each(|name| self.count(name));
            } else if rest.starts_with(['=', '[']) || rest.starts_with("+=") {
                self.count(name);
            }
            sets_names |= matches!(
                word,
                "read" | "unset" | "getopts" | "mapfile" | "readarray" | "let" | "eval" | "-v"
            );
        }
    }

    fn count(&mut self, name: &str) {
        *self.counts.entry(name.to_owned()).or_default() += 1;
    }
}

/// The variables whose values are known at the current command.
#[derive(Debug, Clone, Default)]
pub(super) struct Variables {
    /// `None` while the assignments are still being counted.
    assignments: Option<Rc<Assignments>>,
    values: HashMap<String, String>,
    /// The variables that a branch has set, which are known only inside it.
    conditional: Vec<(String, u32)>,
    /// `None` unless a variable can have several values in turn.
    flow: Option<Flow>,
}

impl Variables {
    pub(super) fn new(assignments: Assignments) -> Self {
        Self {
            assignments: Some(Rc::new(assignments)),
            ..Self::default()
        }
    }

    /// Records the assignments of a command, if nothing else can set their variables.
    pub(super) fn assign(&mut self, command: &Command) {
        let is_declaration = matches!(command.name(), "export" | "local" | "readonly" | "declare");
        let words = &command.words[usize::from(is_declaration)..];
        let Some(all) = self.assignments.as_ref().filter(|_| {
            words
                .iter()
                .all(|word| assigned_name(word.text()).is_some())
        }) else {
            return;
        };

        for word in words.iter().map(SpannedText::text) {
            if let Some((name, value)) = word.split_once('=')
                && all.counts.get(name) == Some(&1)
                && !all.loop_variables.contains(name)
            {
                self.values.remove(name);
                if is_literal(value) && !may_be_secret(word) {
                    self.values.insert(name.to_owned(), value.to_owned());
                    self.conditional.extend(
                        command
                            .branches
                            .first()
                            .map(|branch| (name.to_owned(), *branch)),
                    );
                }
            }
        }
    }

    /// Forgets the values that were set in a branch that has ended.
    pub(super) fn leave_branches(&mut self, nesting: &Nesting) {
        while let Some((name, _)) = self
            .conditional
            .pop_if(|(_, branch)| !nesting.is_in(*branch))
        {
            self.forget(&name);
        }
    }

    /// Sets or clears the variable of a loop.
    pub(super) fn bind(&mut self, name: &str, item: Option<&SpannedText>) {
        self.forget(name);
        if let (Some(item), Some(all)) = (item, &self.assignments)
            && (self.flow.is_some() || !all.counts.contains_key(name))
            && !may_be_secret(name)
            && !may_be_secret(item.text())
        {
            self.values.insert(name.to_owned(), item.text().to_owned());
        }
    }
}

pub(super) fn is_literal(value: &str) -> bool {
    (1..=MAX_VALUE_LENGTH).contains(&value.len())
        && !value.contains(['"', '\'', '\\', '(', '$', '`', '\n'])
}
