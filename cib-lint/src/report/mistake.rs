//! What exactly is wrong with the subject of a finding, as values that can be compared and saved.

use std::collections::BTreeMap;

use cib_model::internal::Site;
use cib_model::secrets::Secrets;
use cib_model::value::DateTime;
use cib_rules::internal::Faults;
use foldhash::HashMap;
use serde::{Deserialize, Serialize};

use super::period::Period;
use crate::text::stable_hash;

/// The maximum number of characters of a value that are compared.
const MAX_VALUE_CHARS: usize = 1000;

/// The new id of each renamed object, by its old one.
pub(crate) type Renames = HashMap<String, String>;

/// The data that tells a finding from others of its rule about the same object.
#[derive(Debug, Clone, Default)]
pub(crate) struct Mistake {
    /// The name of a subject whose id is arbitrary, such as `db monitor` for an operation.
    pub(crate) element: Option<String>,
    /// The wrong value, and what the rule declares, each with its degree.
    pub(crate) faults: Vec<(String, u64)>,
    /// Whether the faults describe the whole mistake. Outside a CIB, the fingerprint stands for the wrong value.
    pub(crate) is_complete: bool,
    pub(crate) period: Period,
}

/// A [`Mistake`] in a JSON report. Its texts are hashed.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct SavedMistake {
    #[serde(skip_serializing_if = "Option::is_none")]
    element: Option<String>,
    faults: BTreeMap<String, u64>,
    /// The end of the period. Its start, and the windows of a recurring rule, may have passed when the report is read.
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<i64>,
}

impl Mistake {
    pub(crate) fn new(declared: Faults) -> Self {
        Self {
            faults: declared.items,
            is_complete: declared.replace_value,
            ..Self::default()
        }
    }

    /// Adds the value that the finding points at, unless the rule has declared all faults.
    pub(crate) fn add_value(&mut self, site: &Site) {
        if !self.is_complete {
            for text in site.operands.iter().chain([&site.value]) {
                self.faults
                    .push((text.chars().take(MAX_VALUE_CHARS).collect(), 0));
            }
        }
        self.is_complete = true;
    }

    /// Masks secrets, because a hash would reveal a short password. Also drops their length, and the layout of lists.
    pub(crate) fn redact(&mut self, secrets: &Secrets<'_>) {
        for text in self.texts_mut() {
            secrets.hide_in_value(text);
            let words = text.split(|c: char| c.is_whitespace() || matches!(c, '*' | ','));
            *text = words
                .filter(|word| !word.is_empty())
                .collect::<Vec<_>>()
                .join(" ");
        }
    }

    /// Returns whether the other mistake has no further fault, none of a higher degree, and applies at no further time.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        let has = |(name, degree): &(String, u64)| {
            self.faults
                .iter()
                .any(|(own, own_degree)| own == name && own_degree >= degree)
        };
        self.period.covers(&other.period) && other.faults.iter().all(has)
    }

    /// Gives objects their new ids.
    pub(crate) fn rename(&mut self, renames: &Renames) {
        // A value can merely equal an id, as the agent `nginx` of the resource `nginx` does. So the old faults stay.
        let mut old = self.faults.clone();
        for text in self.texts_mut() {
            let words = text
                .split(' ')
                .map(|word| renames.get(word).map_or(word, String::as_str));
            *text = words.collect::<Vec<_>>().join(" ");
        }
        self.faults.append(&mut old);
    }

    /// Returns the form that can be compared with a saved mistake.
    pub(crate) fn hashed(mut self) -> Self {
        for text in self.texts_mut() {
            *text = format!("{:016x}", stable_hash::hash(text.split(' ')));
        }
        self
    }

    pub(crate) fn to_saved(&self) -> SavedMistake {
        let hashed = self.clone().hashed();
        SavedMistake {
            element: hashed.element,
            faults: hashed.faults.into_iter().collect(),
            until: self.period.end().map(DateTime::epoch_seconds),
        }
    }

    fn texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let faults = self.faults.iter_mut().map(|(name, _)| name);
        faults.chain(&mut self.element)
    }
}

impl From<SavedMistake> for Mistake {
    fn from(saved: SavedMistake) -> Self {
        let end = saved.until.map(DateTime::from_epoch_seconds);
        Self {
            element: saved.element,
            faults: saved.faults.into_iter().collect(),
            is_complete: false,
            period: end.map_or_default(Period::until),
        }
    }
}
