//! Names the setting that a check is about, and reads its values from the model.

mod operations;

use cib_model::Span;
use cib_model::input::FileId;
use cib_model::internal::{GENERATED_COROSYNC, sbd_values};
use cib_model::resolved::{Object, Value, Values, corosync_values};
use cib_model::text::quote_value;
use cib_model::value::Role;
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
    Sbd,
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
            Section::Corosync | Section::Sbd => "setting",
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
        let name = self.name.as_str();
        let model = input.model;
        let Some(object) = object else {
            let (values, place) = match self.section {
                Section::Corosync => return self.read_corosync(input),
                Section::Sbd => return self.read_sbd(input),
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
            Section::Operations => operations::read(self, object),
            Section::Params => vec![read(&object.params)],
            Section::Meta => vec![read(&object.meta)],
            _ => {
                // A constraint can have the attribute in its sets or rules instead.
                let has_name = |values: &&Values<'_>| !values.get(name).is_empty();
                let parts: Vec<_> = object
                    .parts
                    .iter()
                    .map(|it| &it.definition)
                    .filter(has_name)
                    .map(read)
                    .collect();
                if parts.is_empty() || has_name(&&object.definition) {
                    vec![read(&object.definition)]
                } else {
                    parts
                }
            }
        }
    }

    fn read_sbd<'c>(&self, input: &Input<'c>) -> Vec<Reading<'c>> {
        let label = quote_value(&self.name);
        if input.hosts.sbd.is_empty() {
            let gap = Some("is in `/etc/sysconfig/sbd`, which is not among the files");
            return vec![Reading {
                gap,
                ..Reading::new(label, Vec::new(), Span::NONE)
            }];
        }
        input
            .hosts
            .sbd
            .iter()
            .map(|config| Reading {
                file: config.file,
                ..Reading::of(label.clone(), &sbd_values(config), &self.name, config.start)
            })
            .collect()
    }

    fn read_corosync<'c>(&'c self, input: &Input<'c>) -> Vec<Reading<'c>> {
        let label = quote_value(&self.name);
        let mut readings = Vec::new();
        for conf in &input.companions.corosync {
            for (span, values) in corosync_values(conf, &self.name) {
                let mut reading = Reading::of(label.clone(), &values, &self.name, span);
                reading.file = conf.file;
                // pcs writes the file, which adds settings such as `two_node`.
                if conf.file == GENERATED_COROSYNC {
                    reading.values.retain(Value::is_configured);
                    reading.gap = Some("may be set when pcs creates `corosync.conf`");
                }
                readings.push(reading);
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
}
