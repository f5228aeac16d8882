//! The objects of a finding that stands for several.

use cib_model::SourceFile;
use cib_model::input::FileId;
use cib_model::internal::StableSort as _;
use cib_model::secrets::Secrets;
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_rules::finding::{Affected, Finding};
use foldhash::HashSet;

use super::location::Location;

const MAX_NAMES: usize = 6;

/// The objects of a finding that stands for several, such as all nodes without a device. Empty for any other finding.
#[derive(Clone, Default)]
pub(crate) struct Objects {
    /// Each object once, without those that an allow accepts. The ids have their secrets redacted.
    pub(crate) affected: Vec<Affected>,
    /// Whether the subject owns the objects, as a resource owns its parameters, instead of being one of them.
    pub(crate) belong_to_subject: bool,
    /// For each object, by its id: where the finding points if the others are accepted. The text of the location is the
    /// message for that case.
    pub(crate) locations: Vec<(String, Location)>,
}

impl Objects {
    /// Takes the objects out of the finding of a rule. `source` is its file.
    pub(crate) fn take_from(
        finding: &mut Finding,
        source: &SourceFile,
        secrets: &Secrets<'_>,
    ) -> Self {
        let subject = &finding.subject;
        let mut affected = std::mem::take(&mut finding.affected);
        let belong_to_subject = !subject.id.is_empty()
            && !affected.is_empty()
            && affected.iter().all(|affected| affected.object != *subject);

        affected.stable_sort_by(|one, other| one.object.id.cmp(&other.object.id));
        affected.dedup_by(|next, kept| {
            let is_same = next.object == kept.object;
            if is_same {
                kept.aliases.append(&mut next.aliases);
            }
            is_same
        });

        let mut locations = Vec::new();
        for affected in &mut affected {
            secrets.hide_in_value(&mut affected.object.id);
            if let Some((span, mut message)) = affected.alone.take().map(|alone| *alone)
                && finding.primary.file == FileId::Cib
            {
                secrets.hide_in_message(&mut message);
                locations.push((
                    affected.object.id.clone(),
                    Location::new(span, message, source),
                ));
            }
        }
        Self {
            affected,
            belong_to_subject,
            locations,
        }
    }

    /// Returns the location of one object, with the message about it alone as its text.
    pub(crate) fn location_of(&self, id: &str) -> Option<&Location> {
        let (_, location) = self.locations.iter().find(|(own, _)| own == id)?;
        Some(location)
    }
}

/// Appends the objects to a message, as in "... (new for `b` and `c`)".
pub(crate) fn with_open_objects(message: &str, label: &str, ids: &[String]) -> String {
    format!("{message} ({label} {})", quoted_names(ids))
}

/// Lists the first few names, in backticks.
pub(crate) fn quoted_names(ids: &[String]) -> String {
    let names = ids.iter().map(|id| quote_value(id));
    if ids.len() <= MAX_NAMES {
        return prose_list(names, "and");
    }
    truncated_list(names, MAX_NAMES)
}

/// Where the fencing did not work before a change.
#[derive(Debug, Clone, Default)]
pub(crate) struct FencingGaps {
    /// Whether any node lacked a working device.
    pub(crate) exist: bool,
    /// Whether all did.
    pub(crate) are_everywhere: bool,
    /// The names of these nodes, and the ids of their devices.
    pub(crate) objects: HashSet<String>,
    /// The nodes for which the files did not show it.
    pub(crate) unknown_nodes: HashSet<String>,
}
