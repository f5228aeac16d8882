//! Lists each setting of the facts with its values.

use std::fmt;

use cib_model::facts::{self, EnumValue, MetaKind, OptionKind};
use cib_tests::pacemaker_release;

/// The part of the configuration that gets a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    Options,
    ResourceDefaults,
    OperationDefaults,
    /// The meta-attributes of `app`.
    Primitive,
    /// The meta-attributes of its group, clone or bundle.
    Parent,
    /// The attributes of its operation with this action.
    Operation(&'static str),
}

pub(super) struct Edit {
    pub(super) scope: Scope,
    pub(super) name: &'static str,
    pub(super) value: &'static str,
}

impl Edit {
    pub(super) fn new(scope: Scope, name: &'static str, value: &'static str) -> Self {
        Self { scope, name, value }
    }
}

impl fmt::Display for Edit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={} in {:?}", self.name, self.value, self.scope)
    }
}

pub(super) fn all() -> Vec<Edit> {
    let release = pacemaker_release();
    let mut edits = Vec::new();
    let mut add = |scope, name, values: &[&'static str]| {
        edits.extend(values.iter().map(|value| Edit::new(scope, name, value)));
    };

    for option in facts::cluster_options()
        .iter()
        .filter(|it| !it.by_cluster && it.is_known_to(release))
    {
        let mut values = values(option.name, option.kind, option.values);
        values.retain(|value| option.default_in(release) != Some(value));
        add(Scope::Options, option.name, &values);
    }

    for meta in facts::meta_attributes()
        .iter()
        .filter(|it| !it.by_cluster && it.is_read_by(release))
    {
        let values = values(meta.name, meta.value, meta.values);
        for (scope, kinds) in [
            (Scope::Primitive, &[MetaKind::Primitive][..]),
            (
                Scope::Parent,
                &[MetaKind::Group, MetaKind::Clone, MetaKind::Bundle],
            ),
            (Scope::ResourceDefaults, &[MetaKind::Defaults]),
        ] {
            if kinds.iter().any(|kind| meta.kinds.contains(kind)) {
                add(scope, meta.name, &values);
            }
        }
    }

    for option in facts::operation_options() {
        let values = match option.name {
            "on-fail" => facts::on_fail_values()
                .iter()
                .map(|value| value.name)
                .collect(),
            "name" => vec!["status"],
            "role" => vec!["Stopped", "Started"],
            "enabled" | "record-pending" => vec!["false"],
            "interval-origin" => vec!["02:00"],
            _ => vec!["90s"],
        };
        for action in facts::actions()
            .iter()
            .filter(|it| option.name == "on-fail" || it.name == "monitor")
        {
            add(Scope::Operation(action.name), option.name, &values);
        }
        if !option.only_attribute {
            add(Scope::OperationDefaults, option.name, &values);
        }
    }
    edits
}

fn values(name: &str, kind: OptionKind, allowed: &[EnumValue]) -> Vec<&'static str> {
    match (kind, name) {
        (OptionKind::Enum, _) => allowed.iter().map(|value| value.name).collect(),
        (OptionKind::Boolean, _) => vec!["true", "false"],
        (OptionKind::Score, _) => vec!["0", "1", "INFINITY"],
        (OptionKind::Integer | OptionKind::NonnegativeInteger, _) => vec!["0", "1", "2"],
        (OptionKind::Duration | OptionKind::Timeout, _) => vec!["600s"],
        (OptionKind::Percentage, _) => vec!["50%"],
        (_, "container") => vec!["other"],
        (_, "container-attribute-target") => vec!["host"],
        (_, "provides") => vec!["unfencing"],
        _ => vec!["changed"],
    }
}
