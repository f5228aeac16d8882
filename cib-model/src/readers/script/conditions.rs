//! Decides whether a command runs, from the tests and jumps before it.

use super::Run;
use crate::readers::document::Invocation;
use crate::readers::draft::SpannedText;
use crate::readers::shell::{Jump, Truth};

/// The jumps that could skip the first change. They skip the whole script, but a later one leaves it half applied.
#[derive(Default)]
pub(super) struct InitialJumps {
    exits: Option<Vec<Jump>>,
    /// The jumps out of a function or loop.
    others: Option<Vec<Jump>>,
}

impl InitialJumps {
    pub(super) fn may_skip(&self, invocation: &Invocation) -> bool {
        let (exits, others) = split_jumps(invocation);
        if invocation.surroundings.exit_trap.is_some() {
            return !exits.is_empty() || !others.is_empty();
        }
        self.exits.as_ref().is_some_and(|initial| *initial != exits)
            || self
                .others
                .as_ref()
                .is_some_and(|initial| *initial != others)
    }

    /// Records the jumps of a command that has run, if it has made the first change.
    pub(super) fn record(&mut self, invocation: &Invocation, run: &Run<'_>) {
        let (exits, others) = split_jumps(invocation);
        // A change to a copy does not count for an `exit`, which skips the push too.
        if !run.steps.is_empty() {
            self.exits.get_or_insert(exits);
        }
        if !run.steps.is_empty() || run.is_changed {
            self.others.get_or_insert(others);
        }
    }
}

fn split_jumps(invocation: &Invocation) -> (Vec<Jump>, Vec<Jump>) {
    let jumps = invocation.surroundings.jumps.iter().copied();
    jumps.partition(|jump| jump.leaves_script)
}

impl Run<'_> {
    /// Returns whether all tests around a command let it run, or `None` if that is not known.
    pub(super) fn passes_tests(&self, invocation: &Invocation) -> Option<bool> {
        let mut all = Some(true);
        for truth in &invocation.surroundings.conditions {
            let passes = match *truth {
                Truth::Known(value) => Some(value),
                Truth::Test { number, succeeds } => {
                    self.tests.get(&number).map(|it| *it == succeeds)
                }
            };
            match passes {
                Some(false) => return passes,
                None => all = None,
                Some(true) => {}
            }
        }
        all
    }

    /// Records the result of a test for the existence of an object, such as `pcs resource config ID`.
    pub(super) fn record_test(&mut self, invocation: &Invocation) {
        let Some(number) = invocation.test.filter(|_| !self.files.is_edited()) else {
            return;
        };

        let words: Vec<_> = invocation.words.iter().map(SpannedText::text).collect();
        let exists = match (invocation.name(), words.get(1..).unwrap_or_default()) {
            (_, [.., id]) if id.contains(['$', '*', ':']) || id.starts_with('-') => None,
            ("pcs", [kind @ ("resource" | "stonith"), "config" | "status", id]) => {
                let mut store = self.store().into_owned();
                let is_device = store
                    .resource(id)
                    .map(|it| it.text("class") == Some("stonith"));
                // The releases of pcs differ for a tag, and for the other kind of resource.
                match is_device {
                    Some(is_device) => (is_device == (*kind == "stonith")).then_some(true),
                    None => store.object(id).is_none().then_some(false),
                }
            }
            ("crm", ["configure", "show", id]) if !matches!(*id, "xml" | "changed") => {
                let mut store = self.store().into_owned();
                let is_node = store.check_node(&invocation.words[3]).is_ok();
                (!is_node).then(|| store.object(id).is_some())
            }
            _ => None,
        };
        self.tests.extend(exists.map(|exists| (number, exists)));
    }
}
