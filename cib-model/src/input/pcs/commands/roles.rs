//! Roles as pcs writes them into the configuration, whatever the case of their letters in a command.

use crate::input::draft::Phrase;
use crate::input::pcs::config::operand::Operand;
use crate::input::pcs::pairs::Pair;

const ROLES: [&str; 6] = [
    "Started",
    "Stopped",
    "Promoted",
    "Unpromoted",
    "Master",
    "Slave",
];

/// The role that a word means.
fn role(written: &Phrase) -> Phrase {
    let mut roles = ROLES.into_iter();
    let meant = roles.find(|role| role.eq_ignore_ascii_case(written.text()));
    match meant {
        Some(role) if role != written.text() => Phrase::instead(role, written.place()),
        _ => written.clone(),
    }
}

/// A resource with the role before its name.
pub(super) fn with_role(resource: Operand) -> Operand {
    Operand {
        detail: resource.detail.as_ref().map(role),
        ..resource
    }
}

/// Pairs of which one may be a role.
pub(super) fn in_pairs(pairs: &[Pair]) -> Vec<Pair> {
    let pairs = pairs.iter().map(|(name, value)| {
        let value = if name.text() == "role" {
            role(value)
        } else {
            value.clone()
        };
        (name.clone(), value)
    });
    pairs.collect()
}
