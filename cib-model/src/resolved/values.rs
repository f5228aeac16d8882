//! Effective values by name, each with its origin.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::ValueType;
use crate::cib::query::setting::is_hidden;
use crate::cib::{Attr, AttributeSet};
use crate::cluster::Cluster;
use crate::cluster::effective::EffectiveValues;
use crate::cluster::rules::evaluate::{Environment, Subject};
use crate::text::Span;
use crate::text::sort::StableSort as _;
use crate::value::placeholder::{self, HIDDEN};

/// The place that a value comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Origin<'c> {
    /// The object itself sets the value.
    Own,
    /// The template with this id.
    Template(&'c str),
    /// The group, clone or bundle with this id.
    Parent(&'c str),
    /// The section with this name: `rsc_defaults` or `op_defaults`.
    Defaults(&'static str),
    /// The default of Pacemaker or corosync.
    Pacemaker,
    /// The default in the metadata of the agent.
    Agent,
}

/// A value that can take effect.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Value<'c> {
    /// The name as written, which can be an old name.
    pub name: &'c str,
    /// The value as written. It can be a secret.
    pub text: Cow<'c, str>,
    /// False if the text is masked or has a placeholder, or if it is a default that cannot be determined.
    pub is_known: bool,
    /// The type that the value is read as.
    pub kind: ValueType,
    /// The place that the value comes from.
    pub origin: Origin<'c>,
    /// The span of the text. For a default, [`Span::NONE`], or the span of the invalid value that it replaces.
    pub span: Span,
    /// The rule under which the value applies, if that depends on the time or the node.
    pub rule: Option<String>,
}

impl<'c> Value<'c> {
    /// Creates a text value that always applies.
    pub(crate) fn new(
        name: &'c str,
        text: impl Into<Cow<'c, str>>,
        origin: Origin<'c>,
        span: Span,
    ) -> Self {
        let text = text.into();
        Self {
            name,
            is_known: !is_hidden(&text) && !placeholder::is_unknown(&text),
            text,
            kind: ValueType::Text,
            origin,
            span,
            rule: None,
        }
    }

    /// Creates a built-in default. `None` if it cannot be determined.
    pub(super) fn default(name: &'c str, text: Option<impl Into<Cow<'c, str>>>) -> Self {
        let is_known = text.is_some();
        let text = text.map_or_default(Into::into);
        Self {
            is_known,
            ..Self::new(name, text, Origin::Pacemaker, Span::NONE)
        }
    }

    /// Returns whether the value is a 0 that switches a limit off, so that it is above any other value.
    pub fn is_unlimited(&self) -> bool {
        matches!(
            self.name,
            "migration-threshold"
                | "failure-timeout"
                | "cluster-recheck-interval"
                | "shutdown-lock-limit"
                | "node-pending-timeout"
        ) && self.kind.equals(&self.text, "0")
    }

    /// Returns whether the configuration sets the value, unlike a built-in default.
    pub fn is_configured(&self) -> bool {
        !matches!(self.origin, Origin::Pacemaker | Origin::Agent)
    }
}

/// The values that can take effect for each name, in order of precedence. Only the last one can be without a rule.
#[derive(Debug, Default)]
pub struct Values<'c> {
    pub(super) by_name: BTreeMap<&'c str, Vec<Value<'c>>>,
    pub(super) is_partial: bool,
}

impl<'c> Values<'c> {
    /// Returns the values for a name. Empty if it is not set and has no default.
    pub fn get(&self, name: &str) -> &[Value<'c>] {
        self.by_name.get(name).map_or(&[], Vec::as_slice)
    }

    /// Iterates over the names in alphabetical order, each with at least one value.
    pub fn entries(&self) -> impl Iterator<Item = (&'c str, &[Value<'c>])> {
        self.by_name
            .iter()
            .map(|(name, values)| (*name, &values[..]))
    }

    /// Returns whether the input may lack some values. There are no built-in defaults then.
    pub fn is_partial(&self) -> bool {
        self.is_partial
    }

    /// Adds a value with the lowest precedence, unless another one always overrides it.
    pub(super) fn add(&mut self, name: &'c str, value: Value<'c>) {
        if self.is_partial && !value.is_configured() {
            return;
        }
        let values = self
            .by_name
            .entry(name)
            .or_insert_with(|| Vec::with_capacity(1));
        if values.last().is_none_or(|last| last.rule.is_some()) {
            values.push(value);
        }
    }

    pub(super) fn add_attribute<T>(
        &mut self,
        name: &'static str,
        attribute: Option<&'c Attr<'c, T>>,
        origin: Origin<'c>,
    ) {
        if let Some(attribute) = attribute {
            self.add(
                name,
                Value::new(name, attribute.as_str(), origin, attribute.visible_span()),
            );
        }
    }

    pub(super) fn add_default(&mut self, name: &'c str, text: impl Into<Cow<'c, str>>) {
        self.add(name, Value::default(name, Some(text)));
    }

    pub(super) fn add_sets(
        &mut self,
        cluster: &'c Cluster<'c>,
        sets: Vec<&'c AttributeSet<'c>>,
        origin: Origin<'c>,
        subject: Subject<'_, 'c>,
    ) {
        self.add_alternatives(
            cluster,
            cluster.effective_values([sets], None),
            origin,
            subject,
        );
    }

    /// Adds the values of one scope. Rules about the agent or the operation are evaluated for `subject`.
    pub(super) fn add_alternatives(
        &mut self,
        cluster: &'c Cluster<'c>,
        values: EffectiveValues<'c>,
        origin: Origin<'c>,
        subject: Subject<'_, 'c>,
    ) {
        let environment = Environment {
            clock: None,
            subject,
        };

        for alternative in values.into_values().flatten() {
            let setting = alternative.setting;
            let rules = alternative.rules;
            let results: Vec<_> = rules
                .iter()
                .map(|rule| {
                    cluster
                        .evaluate(cluster.resolved_rule(rule), environment)
                        .ok()
                })
                .collect();
            let applies = rules.is_empty() || results.contains(&Some(true));
            if setting.is_unset() || (!applies && !results.contains(&None)) {
                continue;
            }

            let mut value = Value::new(
                setting.name,
                setting.value.as_str(),
                origin,
                setting.value.visible_span(),
            );
            if (value.is_known && setting.is_hidden()) || placeholder::is_masked(&value.text) {
                (value.text, value.is_known) = (HIDDEN.into(), false);
            }
            value.rule = (!applies).then(|| cluster.describe_rules(rules));
            self.add(setting.name, value);
        }
    }

    /// Lists the values of a renamed setting under both names. The new name has precedence, unless it has only a default.
    pub(super) fn join(&mut self, old: &'c str, new: &'c str) {
        let mut values: Vec<_> = [new, old]
            .map(|name| self.by_name.remove(name))
            .into_iter()
            .flatten()
            .flatten()
            .collect();
        values.stable_sort_by_key(|value| !value.is_configured());
        for value in values {
            self.add(old, value.clone());
            self.add(new, value);
        }
    }

    pub(super) fn with_types(mut self, kind_of: impl Fn(&str) -> Option<ValueType>) -> Self {
        for value in self.by_name.values_mut().flatten() {
            value.kind = kind_of(value.name).unwrap_or(ValueType::Text);
        }
        self
    }

    /// Replaces each invalid value with the default that Pacemaker uses instead, which `fallback` returns.
    pub(super) fn replace_invalid<T: ToString>(
        &mut self,
        fallback: impl Fn(&Value<'c>) -> Option<T>,
    ) {
        for value in self.by_name.values_mut().flatten().filter(|it| it.is_known) {
            if let Some(text) = fallback(value) {
                (value.text, value.origin) = (text.to_string().into(), Origin::Pacemaker);
            }
        }
    }
}
