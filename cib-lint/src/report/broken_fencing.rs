//! Identifies the findings that must be fixed before fencing is enabled.

use cib_rules::Rule;
use cib_rules::internal::{FencingEffect, Meaning, ids};

/// Returns whether a finding shows that fencing would fail, or might switch off the wrong machine.
pub(crate) fn breaks_fencing(rule: &Rule, meaning: Meaning) -> bool {
    meaning.effect != FencingEffect::None && rule.id != ids::FENCING_DISABLED
}
