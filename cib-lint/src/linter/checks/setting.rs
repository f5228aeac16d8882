//! Names the setting that a check is about, and reads its values from the model.

use std::cmp::Ordering;

use cib_model::Span;
use cib_model::input::FileId;
use cib_model::resolved::{Object, Value, ValueType, Values, corosync_values};
use cib_model::text::quote_value;
use cib_model::value::{Role, Scalar as _};
use cib_rules::Subject;

use super::Input;

/// The first part of a setting's key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Section {
    Params,
    Meta,
    Operations,
    Object,
    Options,
    ResourceDefaults,
    OperationDefaults,
    Corosync,
    Count,
}

/// A setting such as `params.ip` or `operations.monitor.interval`.
#[derive(Debug, Clone)]
pub(crate) struct Setting {
    pub(crate) section: Section,
    /// The name of the setting or operation. For `count`, the family of the objects.
    pub(crate) name: String,
    /// The role of an operation. `Started` counts as `Unpromoted`.
    pub(crate) role: Option<Role>,
    /// The option of an operation. `None` is about the operation itself.
    pub(crate) field: Option<String>,
}

/// The values that one occurrence of a setting can have.
pub(super) struct Reading<'c> {
    /// The setting and its object, such as "`ip` of `vip`".
    label: String,
    pub(super) values: Vec<Value<'c>>,
    /// The reason why the setting may have a value that the input does not show.
    pub(super) gap: Option<&'static str>,
    /// Whether the operation that would have the setting is missing.
    pub(super) lacks_operation: bool,
    /// The location for a finding about a value that has none.
    pub(super) span: Span,
    pub(super) file: FileId,
}

impl<'c> Reading<'c> {
    fn new(label: String, values: Vec<Value<'c>>, span: Span) -> Self {
        Self {
            label,
            values,
            gap: None,
            lacks_operation: false,
            span,
            file: FileId::Cib,
        }
    }

    fn of(label: String, values: &Values<'c>, name: &str, span: Span) -> Self {
        Self {
            gap: values
                .is_partial()
                .then_some("may be set in a part that the input lacks"),
            ..Self::new(label, values.get(name).to_vec(), span)
        }
    }

    /// Returns a sentence with the setting as its subject.
    pub(super) fn describe(&self, predicate: &str) -> String {
        format!("{} {predicate}", self.label)
    }
}

impl Setting {
    /// Returns whether each selected object has this setting, and not the cluster.
    pub(crate) fn is_of_object(&self) -> bool {
        matches!(
            self.section,
            Section::Params | Section::Meta | Section::Operations | Section::Object
        )
    }

    /// Returns the subject of a finding about a setting of the cluster.
    pub(super) fn subject(&self) -> Subject {
        let kind = match self.section {
            Section::ResourceDefaults => "rsc_defaults",
            Section::OperationDefaults => "op_defaults",
            Section::Corosync => "setting",
            Section::Count => return Subject::new("cluster", "count"),
            _ => "option",
        };
        Subject::new(kind, &self.name)
    }

    /// Returns every occurrence of the setting in an object or, without one, in the cluster.
    pub(super) fn read<'c>(
        &'c self,
        input: &Input<'c>,
        object: Option<&'c Object<'c>>,
    ) -> Vec<Reading<'c>> {
        let (name, model) = (self.name.as_str(), input.model);
        let Some(object) = object else {
            let (values, place) = match self.section {
                Section::Corosync => return self.read_corosync(input),
                Section::ResourceDefaults => (&model.resource_defaults, " in `rsc_defaults`"),
                Section::OperationDefaults => (&model.operation_defaults, " in `op_defaults`"),
                _ => (&model.options, ""),
            };
            let set = input
                .cluster
                .bootstrap_options()
                .filter(|_| place.is_empty());
            let span = set.map_or(input.cluster.root_tag, |it| it.place.tag);
            return vec![Reading::of(quote_value(name) + place, values, name, span)];
        };
        let label = format!("{} of {}", quote_value(name), quote_value(object.id));
        let read = |values| Reading::of(label.clone(), values, name, object.span);
        match self.section {
            Section::Operations => self.read_operations(object),
            Section::Params => vec![read(&object.params)],
            Section::Meta => vec![read(&object.meta)],
            _ => {
                // A constraint can have the attribute in its sets or rules instead.
                let has_name = |values: &&Values<'_>| !values.get(name).is_empty();
                let parts = object
                    .parts
                    .iter()
                    .map(|it| &it.definition)
                    .filter(has_name);
                let parts: Vec<_> = parts.map(read).collect();
                if parts.is_empty() || has_name(&&object.definition) {
                    vec![read(&object.definition)]
                } else {
                    parts
                }
            }
        }
    }

    fn read_corosync<'c>(&'c self, input: &Input<'c>) -> Vec<Reading<'c>> {
        let (label, mut readings) = (quote_value(&self.name), Vec::new());
        for conf in &input.companions.corosync {
            for (span, values) in corosync_values(&conf.it, &self.name) {
                readings.push(Reading {
                    file: conf.file,
                    ..Reading::of(label.clone(), &values, &self.name, span)
                });
            }
        }
        if readings.is_empty() {
            let gap = Some("is in `corosync.conf`, which is not among the files");
            readings.push(Reading {
                gap,
                ..Reading::new(label, Vec::new(), Span::NONE)
            });
        }
        readings
    }

    fn read_operations<'c>(&self, resource: &'c Object<'c>) -> Vec<Reading<'c>> {
        let option = |operation: &'c Object<'c>, name| {
            operation
                .meta
                .get(name)
                .first()
                .filter(|it| it.is_known)
                .map(|it| &*it.text)
        };
        let role = |operation| match option(operation, "role").map(Role::read) {
            Some(Ok(role)) if role != Role::Started => role,
            _ => Role::Unpromoted,
        };
        let compare_interval = |operation, other: &str| {
            ValueType::Duration.compare(option(operation, "interval")?, other)
        };
        let operations = resource.parts.iter().filter(|&operation| {
            let is_off = option(operation, "enabled")
                .is_some_and(|it| ValueType::Boolean.equals(it, "false"));
            // As in Pacemaker, an invalid interval is zero.
            let is_probe = self.name == "monitor"
                && option(operation, "interval").is_some()
                && compare_interval(operation, "0") != Some(Ordering::Greater);
            operation
                .definition
                .get("name")
                .iter()
                .any(|it| it.text == self.name)
                && self
                    .role
                    .map_or(role(operation) != Role::Stopped, |it| it == role(operation))
                && !is_off
                && !is_probe
        });
        let operations: Vec<_> = operations.collect();
        let in_role = self
            .role
            .map(|it| format!(" for the role `{it:?}`"))
            .unwrap_or_default();
        let label = format!(
            "the {} operation of {}{in_role}",
            quote_value(&self.name),
            quote_value(resource.id)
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
        // A deep check with a long interval does not make the resource less often monitored.
        let has_more_frequent = |operation| {
            let mut others = operations.iter().filter(|it| role(it) == role(operation));
            option(operation, "interval").is_some_and(|own| {
                others.any(|it| compare_interval(it, own) == Some(Ordering::Less))
            })
        };
        let readings = operations
            .iter()
            .filter_map(|&operation| match self.field.as_deref() {
                None => Some(Reading::of(
                    label.clone(),
                    &operation.definition,
                    "name",
                    operation.span,
                )),
                Some("interval") if has_more_frequent(operation) => None,
                Some(field) => {
                    let values = if ValueType::of_operation(field).is_some()
                        || operation.params.get(field).is_empty()
                    {
                        &operation.meta
                    } else {
                        &operation.params
                    };
                    Some(Reading::of(
                        format!("{} of {label}", quote_value(field)),
                        values,
                        field,
                        operation.span,
                    ))
                }
            });
        readings.collect()
    }
}
