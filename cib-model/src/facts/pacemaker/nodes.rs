//! Node attributes with a special meaning in Pacemaker.

use crate::facts::{HEALTH_AGENTS, SPECIAL_ATTRIBUTES};

/// A node attribute with a special meaning in Pacemaker, such as `standby`.
#[derive(Debug)]
pub struct SpecialAttribute {
    /// The attribute name, or a prefix of such names.
    pub name: &'static str,
    pub(in crate::facts) is_prefix: bool,
    /// The category, which determines the attribute's writer and value type.
    pub kind: SpecialAttributeKind,
    /// The effect of setting the attribute by hand. Empty if administrators are meant to set it.
    pub effect: &'static str,
    pub(in crate::facts) idle: &'static [&'static str],
}

/// The category of a special node attribute, by its writer and value type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpecialAttributeKind {
    /// A boolean that administrators set.
    Switch,
    /// A node health value that health agents set: `red`, `yellow`, `green` or a score.
    Health,
    /// An internal value that the cluster maintains.
    Kept,
}

impl SpecialAttribute {
    /// Returns whether the attribute has no effect with this value.
    pub fn is_idle(&self, value: &str) -> bool {
        self.idle
            .iter()
            .any(|idle| idle.eq_ignore_ascii_case(value))
    }
}

/// Returns the node attribute with this name if it has a special meaning in Pacemaker.
pub fn special_attribute(name: &str) -> Option<&'static SpecialAttribute> {
    SPECIAL_ATTRIBUTES
        .iter()
        .find(|known| name == known.name || (known.is_prefix && name.starts_with(known.name)))
}

/// Returns whether an `ocf:pacemaker` agent reports node health.
pub fn is_health_agent(name: &str) -> bool {
    HEALTH_AGENTS.contains(&name)
}
