//! Parses the output of systemctl that shows which units start at boot.

use super::unit::{has_type, template_of, unit_name};
use super::word::{self, Word};
use crate::text::SourceFile;

const STATES: [&str; 11] = [
    "alias",
    "disabled",
    "enabled",
    "enabled-runtime",
    "generated",
    "indirect",
    "linked",
    "masked",
    "masked-runtime",
    "static",
    "transient",
];

/// The state of a unit file on one node.
#[derive(Debug)]
#[non_exhaustive]
pub struct UnitState<'c> {
    /// The name of the unit, such as `drbd.service`.
    pub unit: String,
    /// The state, such as `enabled`, `disabled` or `masked`.
    pub state: Word<'c>,
}

impl<'c> UnitState<'c> {
    /// Parses the output of `systemctl list-unit-files` and `status`, and that of `is-enabled` below its command.
    pub fn parse_all(source: &'c SourceFile) -> Vec<Self> {
        let mut states = Vec::new();
        let mut queried = "".split_whitespace();
        for line in word::lines(source) {
            if let Some(command) = word::command(line.text) {
                queried = command
                    .split_once("is-enabled ")
                    .unwrap_or_default()
                    .1
                    .split_whitespace();
            } else if let Some(state) = Self::parse(line) {
                states.push(state);
            } else if let Some(unit) = queried.next().filter(|_| STATES.contains(&line.text)) {
                states.push(Self {
                    unit: unit_name(unit),
                    state: line,
                });
            }
        }
        states
    }

    /// Returns whether systemd refuses to start the unit with this name.
    pub fn masks(&self, name: &str) -> bool {
        self.state.text.starts_with("masked")
            && (self.unit == name || template_of(name).as_ref() == Some(&self.unit))
    }

    /// Parses `drbd.service enabled` or `Loaded: loaded (/lib/systemd/system/drbd.service; enabled)`.
    fn parse(line: Word<'c>) -> Option<Self> {
        let fields = line.part(line.text.trim_start_matches("Loaded: loaded ("));
        let mut fields = fields.split(|c| c.is_whitespace() || matches!(c, ';' | ')'));
        let unit = fields.next()?.text.rsplit('/').next()?;
        let state = fields.next()?;
        (has_type(unit) && STATES.contains(&state.text)).then(|| Self {
            unit: unit.to_owned(),
            state,
        })
    }
}

/// Returns whether a text with this first line lists the states of units.
pub(super) fn recognises(source: &SourceFile, first: Word<'_>) -> bool {
    let starts_well = first.text.starts_with("UNIT FILE")
        || STATES.contains(&first.text)
        || first.text.split_whitespace().take(2).any(has_type);
    starts_well && !UnitState::parse_all(source).is_empty()
}
