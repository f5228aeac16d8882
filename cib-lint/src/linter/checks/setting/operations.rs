//! Finds the operations that a setting such as `operations.monitor.interval` is about.

use std::cmp::Ordering;

use cib_model::resolved::{Object, ValueType};
use cib_model::text::quote_value;
use cib_model::value::{Role, Scalar as _};

use super::{Reading, Setting};

/// Returns the setting in each matching operation of a resource, or one reading without a value if there is none.
pub(super) fn read<'c>(setting: &Setting, resource: &'c Object<'c>) -> Vec<Reading<'c>> {
    let operations: Vec<_> = resource
        .parts
        .iter()
        .filter(|it| matches(setting, it) && can_run(it, resource))
        .collect();
    let in_role = setting.role.map(|it| format!(" for the role `{it:?}`"));
    let [action, id] = [&*setting.name, resource.id].map(quote_value);
    let label = format!(
        "the {action} operation of {id}{}",
        in_role.unwrap_or_default()
    );
    if operations.is_empty() {
        return vec![Reading {
            lacks_operation: true,
            gap: resource
                .lacks_parts
                .then_some("may be in a part that the input lacks"),
            ..Reading::new(label, Vec::new(), resource.span)
        }];
    }

    let mut readings = Vec::new();
    for &operation in &operations {
        let mut reading = match setting.field.as_deref() {
            None => Reading::of(label.clone(), &operation.definition, "name", operation.span),
            // A deep check with a long interval does not make the resource less often monitored.
            Some("interval") if operations.iter().any(|it| is_more_frequent(it, operation)) => {
                continue;
            }
            Some(field) => {
                let is_parameter = ValueType::of_operation(field).is_none()
                    && !operation.params.get(field).is_empty();
                let values = if is_parameter {
                    &operation.params
                } else {
                    &operation.meta
                };
                Reading::of(
                    format!("{} of {label}", quote_value(field)),
                    values,
                    field,
                    operation.span,
                )
            }
        };
        if option(operation, "enabled").is_none() {
            (reading.values, reading.gap) = (Vec::new(), Some("may be disabled"));
        }
        readings.push(reading);
    }
    readings
}

/// Returns whether an operation has the action and role of the setting, and is neither disabled nor a probe.
fn matches(setting: &Setting, operation: &Object<'_>) -> bool {
    let is_off =
        option(operation, "enabled").is_some_and(|it| ValueType::Boolean.equals(it, "false"));
    // As in Pacemaker, an invalid interval is zero.
    let is_zero = |interval| ValueType::Duration.compare(interval, "0") != Some(Ordering::Greater);
    let is_probe = setting.name == "monitor" && option(operation, "interval").is_some_and(is_zero);
    let role = role(operation);
    let has_role = setting.role.map_or(role != Role::Stopped, |it| it == role);
    let mut names = operation.definition.get("name").iter();
    names.any(|it| it.text == setting.name) && has_role && !is_off && !is_probe
}

/// Returns false for an operation of a role that only promotable clones have, on another resource.
fn can_run(operation: &Object<'_>, resource: &Object<'_>) -> bool {
    let needs_promotable = matches!(
        option(operation, "role").map(Role::read),
        Some(Ok(Role::Promoted | Role::Unpromoted))
    );
    !needs_promotable
        || resource.meta.is_partial()
        || option(resource, "promotable").is_some_and(|it| ValueType::Boolean.equals(it, "true"))
}

fn is_more_frequent(one: &Object<'_>, other: &Object<'_>) -> bool {
    let intervals = option(one, "interval").zip(option(other, "interval"));
    let order = intervals.and_then(|(one, other)| ValueType::Duration.compare(one, other));
    role(one) == role(other) && order == Some(Ordering::Less)
}

fn role(operation: &Object<'_>) -> Role {
    match option(operation, "role").map(Role::read) {
        Some(Ok(role)) if role != Role::Started => role,
        _ => Role::Unpromoted,
    }
}

/// Returns an option of an operation, unless it is unset or unknown.
fn option<'o>(operation: &'o Object<'_>, name: &str) -> Option<&'o str> {
    let value = operation.meta.get(name).first()?;
    value.is_known.then_some(&value.text)
}
