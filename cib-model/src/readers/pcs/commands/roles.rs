//! Normalizes the capitalization of role names, as pcs does.

use crate::readers::draft::SpannedText;
use crate::readers::pcs::config::operand::Operand;
use crate::readers::pcs::pairs::Pair;

const ROLES: [&str; 6] = [
    "Started",
    "Stopped",
    "Promoted",
    "Unpromoted",
    "Master",
    "Slave",
];

/// Returns whether a word is the name of a role, in any capitalization.
pub(super) fn is_role(word: &str) -> bool {
    ROLES.iter().any(|role| role.eq_ignore_ascii_case(word))
}

/// Returns a role name with its standard capitalization. Other words are returned unchanged.
fn normalize(written: &SpannedText) -> SpannedText {
    let mut roles = ROLES.into_iter();
    let meant = roles.find(|role| role.eq_ignore_ascii_case(written.text()));
    match meant {
        Some(role) if role != written.text() => SpannedText::replaced(role, written.span()),
        _ => written.clone(),
    }
}

/// Normalizes the role of a constraint operand.
pub(super) fn normalize_operand(resource: Operand) -> Operand {
    Operand {
        detail: resource.detail.as_ref().map(normalize),
        ..resource
    }
}

/// Returns the pairs with the value of `role` normalized.
pub(super) fn normalize_pairs(pairs: &[Pair]) -> Vec<Pair> {
    let pairs = pairs.iter().map(|(name, value)| {
        let value = if name.text() == "role" {
            normalize(value)
        } else {
            value.clone()
        };
        (name.clone(), value)
    });
    pairs.collect()
}
