//! Turns the values of nvsets into properties, in one spelling.

use super::{Builder, Object, ObjectKind, PropertyKind, Secrecy, Value};
use crate::cib::AttributeSet;
use crate::cluster::effective::EffectiveValues;
use crate::facts::{self, OptionKind};
use crate::secrets::has_secret;
use crate::value::{Boolean, Duration, Role, Scalar as _, Score, Timeout};

/// Separates the values that several sets give to one name: `eth0 if #uname eq a, else eth1`.
pub(crate) const ALTERNATIVE_SEPARATOR: &str = ", else ";

impl<'c> Builder<'_, 'c> {
    pub(super) fn add_sets(
        &self,
        object: &mut Object,
        kind: PropertyKind,
        sets: impl IntoIterator<Item = &'c AttributeSet<'c>>,
    ) {
        let sets: Vec<_> = sets.into_iter().collect();
        if !sets.is_empty() {
            self.add_values(object, kind, self.cluster.effective_values([sets], None));
        }
    }

    /// Adds one property for each name. Values that depend on rules read `10 if #uname eq a, else 20`.
    pub(super) fn add_values(
        &self,
        object: &mut Object,
        kind: PropertyKind,
        values: EffectiveValues<'c>,
    ) {
        // Pacemaker compares agent parameters and node attributes as text.
        let is_typed = kind == PropertyKind::Meta || object.kind.is_options();
        for (name, alternatives) in values {
            let name = if is_typed { current_name(name) } else { name };
            let texts = alternatives.iter().map(|alternative| {
                let value = alternative.setting.value.as_str();
                let value = if is_typed {
                    normalize(object.kind, name, value)
                } else {
                    value.to_owned()
                };
                match alternative.rules {
                    [] => value,
                    rules => format!("{value} if {}", self.cluster.describe_rules(rules)),
                }
            });
            let text = texts.collect::<Vec<_>>().join(ALTERNATIVE_SEPARATOR);
            let mut settings = alternatives.iter().map(|it| it.setting);
            let value = Value {
                span: alternatives
                    .first()
                    .map_or(object.span, |it| it.setting.value.span()),
                secrecy: Secrecy::Known(
                    settings
                        .clone()
                        .any(|it| has_secret(name, it.value.as_str()) || it.is_hidden()),
                ),
                is_default: false,
                detail: None,
                is_conditional: alternatives.iter().any(|it| !it.rules.is_empty()),
                is_masked: settings.any(|it| it.is_hidden() && it.value.as_str() != "lrm://"),
                text,
            };
            object.properties.insert((kind, name.to_owned()), value);
        }
    }
}

/// Returns the name that replaced an old meta-attribute with the same meaning.
pub(crate) fn current_name(name: &str) -> &str {
    match name {
        "master-max" => "promoted-max",
        "master-node-max" => "promoted-node-max",
        _ => name,
    }
}

/// Returns the usual spelling of an option or meta-attribute: `true` for `yes`, `60s` for `1min`.
pub(crate) fn normalize(object: ObjectKind, name: &str, value: &str) -> String {
    let kind = match name {
        "target-role" | "role" => return normalize_role(value),
        "interval" => Some(OptionKind::Duration),
        "timeout" | "start-delay" => Some(OptionKind::Timeout),
        "enabled" | "record-pending" => Some(OptionKind::Boolean),
        _ if object == ObjectKind::Options => facts::cluster_option(name).map(|it| it.kind),
        _ => facts::meta_attribute(name).map(|it| it.value),
    };
    let normalized = match kind {
        Some(OptionKind::Boolean) => Boolean::read(value).ok().map(|it| it.to_string()),
        Some(OptionKind::Duration) => Duration::read(value).ok().map(|it| it.to_string()),
        Some(OptionKind::Timeout) => Timeout::read(value).ok().map(|it| it.to_string()),
        Some(OptionKind::Score) => Some(normalize_score(value)),
        _ => None,
    };
    normalized.unwrap_or_else(|| value.to_owned())
}

pub(crate) fn normalize_score(value: &str) -> String {
    Score::read(value).map_or_else(|_| value.to_owned(), |score| score.to_string())
}

/// Returns the name of the property for an operation, such as `monitor role=Promoted`.
pub(crate) fn operation_key(action: &str, role: Option<&str>) -> String {
    match role.map(normalize_role) {
        Some(role) if role != "Started" => format!("{action} role={role}"),
        _ => action.to_owned(),
    }
}

pub(super) fn normalize_role(value: &str) -> String {
    let name = match Role::read(value) {
        Ok(Role::Promoted) => "Promoted",
        Ok(Role::Unpromoted) => "Unpromoted",
        Ok(Role::Started) => "Started",
        Ok(Role::Stopped) => "Stopped",
        Err(_) => value,
    };
    name.to_owned()
}
