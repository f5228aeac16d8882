//! Redacts secrets in errors, which callers of the library may log.

use cib_model::secrets::Secrets;

use super::{Error, Problem};

impl Error {
    /// Masks the secrets in the names and values that the problem quotes from a configuration.
    pub(crate) fn redact(mut self, secrets: &Secrets<'_>) -> Self {
        let hide = |value: &mut String| secrets.hide_in_value(value);
        match &mut self.problem {
            Problem::Unread {
                value, help: words, ..
            }
            | Problem::NotSaid {
                id: value,
                reason: words,
            } => {
                hide(value);
                secrets.hide_in_message(words);
            }
            Problem::Unfenceable {
                node: name,
                reason,
                help,
            }
            | Problem::DoubtfulTarget {
                device: name,
                reason,
                help,
            } => {
                hide(name);
                secrets.hide_in_message(reason);
                secrets.hide_in_message(help);
            }
            Problem::Xml(words) | Problem::Corosync(words) => secrets.hide_in_message(words),
            Problem::Version { value, .. }
            | Problem::OptionOverridden { value, .. }
            | Problem::FencingTimeout { value, .. }
            | Problem::Invalid { id: value, .. }
            | Problem::OtherLayout { id: value, .. }
            | Problem::LevelForMany { level: value, .. }
            | Problem::StillNamed { device: value, .. }
            | Problem::NotWhole(value)
            | Problem::StillOnline(value)
            | Problem::ConditionalOptions(value)
            | Problem::Overridden(value) => hide(value),
            Problem::DomainMissing {
                node,
                domain,
                device,
            } => [node, domain, device].into_iter().for_each(hide),
            Problem::Foreign { id, adoptable, .. } => {
                adoptable.iter_mut().chain([id]).for_each(hide);
            }
            Problem::NobodyMayRun {
                device, constraint, ..
            } => constraint.iter_mut().chain([device]).for_each(hide),
            Problem::NoSuchNode { known, .. } | Problem::NotInNodelist { known, .. } => {
                known.iter_mut().for_each(hide);
            }
            _ => {}
        }
        self
    }
}
