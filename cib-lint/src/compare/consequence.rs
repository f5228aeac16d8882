//! Creates the lines about what gets worse or better.

use super::{Consequence, Listing, Weight};

/// The maximum number of names in a message.
pub(super) const MAX_NAMES: usize = 6;

pub(super) fn consequence(kind: &'static str, message: String) -> Consequence {
    Consequence {
        kind,
        message,
        rule: None,
        severity: None,
        raised_severity: None,
        subject: None,
        weight: match kind {
            "outage" | "finding" | "fencing" | "node-at-risk" => Weight::Reported,
            _ => Weight::Warning,
        },
        listing: Listing::Alone,
        nodes: Vec::new(),
        rules: Vec::new(),
    }
}
