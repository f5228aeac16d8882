//! Resolves resource operations and their defaults as Pacemaker does.

use super::DEFAULT_TIMEOUT;
use crate::cib::{Attr, Cib, Operation, Setting};
use crate::cluster::index::references::References;
use crate::cluster::settings::{LayeredSets, SettingsByName};
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::text::Span;
use crate::text::hash::HashSet;
use crate::value::{Duration, Scalar as _, Timeout};

/// The value of an operation option such as `timeout`, with its span.
#[derive(Debug, Clone, Copy)]
pub struct OperationValue<'c> {
    /// The value as written.
    pub text: &'c str,
    /// The span of the value.
    pub span: Span,
    /// Whether the value is in a set with a rule, and so may not apply.
    pub conditional: bool,
}

impl<'c> OperationValue<'c> {
    fn from_attribute<T>(attr: Option<&'c Attr<'c, T>>) -> Option<Self> {
        attr.map(|attr| Self {
            text: attr.as_str(),
            span: attr.span(),
            conditional: false,
        })
    }

    fn from_setting(setting: Setting<'c>) -> Option<Self> {
        (!setting.is_hidden()).then(|| Self {
            text: setting.value.as_str(),
            span: setting.value.span(),
            conditional: setting.conditional,
        })
    }
}

/// Collects the operation defaults from `op_defaults`.
pub(crate) fn collect_op_defaults<'c>(
    cib: &'c Cib<'c>,
    references: &References<'c>,
) -> SettingsByName<'c> {
    let configuration = cib.configuration.iter();
    let sections = configuration.filter_map(|it| it.op_defaults.as_ref());
    let sets = sections.flat_map(|section| &section.meta_attributes);
    SettingsByName::new(&LayeredSets::new(sets, None, references), references)
}

/// # Operations: options and defaults
impl<'c> Cluster<'c> {
    /// Returns every primitive paired with each of its operations. A template's operation appears once for each
    /// primitive that inherits it.
    pub fn operations_of_all(
        &self,
    ) -> impl Iterator<Item = (&ResolvedPrimitive<'c>, &'c Operation<'c>)> {
        self.primitives().iter().flat_map(|primitive| {
            let operations = self.operations(primitive).into_iter();
            operations.map(move |operation| (primitive, operation))
        })
    }

    /// Returns an operation with `on-fail="block"`, whose failure leaves the resource blocked. `stop` is ignored,
    /// because blocking is normal and safer there.
    pub fn blocking_operation(&self, of: &ResolvedPrimitive<'c>) -> Option<&'c Operation<'c>> {
        let is =
            |attr: &Option<Attr<'_>>, text| attr.as_ref().is_some_and(|it| it.as_str() == text);
        let mut operations = self.operations(of).into_iter();
        operations.find(|operation| is(&operation.on_fail, "block") && !is(&operation.name, "stop"))
    }

    /// Returns each distinct operation once, with the first primitive that has it.
    pub fn operations_in_use(
        &self,
    ) -> impl Iterator<Item = (&ResolvedPrimitive<'c>, &'c Operation<'c>)> {
        let all = self.operations_in_use.iter();
        all.filter_map(|(at, operation)| Some((self.primitives.get(*at)?, *operation)))
    }

    pub(in crate::cluster) fn find_operations_in_use(&self) -> Vec<(usize, &'c Operation<'c>)> {
        let mut seen = HashSet::default();
        let mut found = Vec::new();
        for (at, primitive) in self.primitives().iter().enumerate() {
            let operations = self.operations(primitive).into_iter();
            let new = operations.filter(|operation| seen.insert(std::ptr::from_ref(*operation)));
            found.extend(new.map(|operation| (at, operation)));
        }
        found
    }

    /// Returns an option of the operation itself: its attribute, or else its meta-attribute. Ignores `op_defaults` and
    /// hidden values.
    pub fn operation_value(&self, of: &'c Operation<'c>, name: &str) -> Option<OperationValue<'c>> {
        let own = match name {
            "timeout" => OperationValue::from_attribute(of.timeout.as_ref()),
            "start-delay" => OperationValue::from_attribute(of.start_delay.as_ref()),
            "interval-origin" => OperationValue::from_attribute(of.interval_origin.as_ref()),
            "on-fail" => OperationValue::from_attribute(of.on_fail.as_ref()),
            _ => None,
        };
        own.or_else(|| {
            let sets = LayeredSets::new(&of.meta_attributes, None, &self.references);
            OperationValue::from_setting(sets.get(name, &self.references)?)
        })
    }

    /// Returns a monitor's `OCF_CHECK_LEVEL`, unless it is conditional or hidden.
    pub fn monitor_depth(&self, of: &'c Operation<'c>) -> Option<&'c str> {
        let sets = LayeredSets::new(&of.instance_attributes, None, &self.references);
        let level = sets.get("OCF_CHECK_LEVEL", &self.references)?;
        (!level.conditional && !level.is_hidden()).then_some(level.value.as_str())
    }

    /// Returns the timeout of operations that set none, with its `op_defaults` setting if there is one. `None` if that
    /// setting is conditional or hidden.
    pub fn default_timeout(&self) -> Option<(Duration, Option<Setting<'c>>)> {
        let Some(setting) = self.default_operation_meta("timeout") else {
            return Some((DEFAULT_TIMEOUT, None));
        };
        if setting.conditional || setting.is_hidden() {
            return None;
        }
        let timeout = Timeout::read(setting.value.as_str());
        Some((timeout.unwrap_or(DEFAULT_TIMEOUT), Some(setting)))
    }

    /// Returns the default value of an operation option from `op_defaults`.
    pub fn default_operation_meta(&self, name: &str) -> Option<Setting<'c>> {
        self.operation_defaults.get(name)
    }

    /// Returns an option from `op_defaults` as an [`OperationValue`], unless it is hidden.
    pub fn operation_default(&self, name: &str) -> Option<OperationValue<'c>> {
        OperationValue::from_setting(self.default_operation_meta(name)?)
    }

    /// Returns the timeout of an action that does not recur, and the span of its setting unless it is Pacemaker's default. Returns
    /// `None` if it depends on a rule.
    pub(crate) fn action_timeout(
        &self,
        of: &ResolvedPrimitive<'c>,
        action: &str,
    ) -> Option<(Duration, Option<Span>)> {
        let operation = self
            .operations(of)
            .into_iter()
            .find(|it| it.action() == action);
        let Some(own) = operation.and_then(|it| self.operation_value(it, "timeout")) else {
            return self
                .default_timeout()
                .map(|(timeout, setting)| (timeout, setting.map(|it| it.value.span())));
        };
        let timeout = Timeout::read(own.text).ok().filter(|_| !own.conditional)?;
        Some((timeout, Some(own.span)))
    }
}
