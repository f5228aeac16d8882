//! Helpers shared by the TOML tables of a specification.

use std::collections::BTreeMap;
use std::ops::Range;

use cib_model::Span;
use toml::Spanned;

use crate::diagnostic::error::{Error, Problem};
use crate::spec::guest::Monitor;
use crate::spec::hypervisor::parameters::check_value;
use crate::spec::time;

/// The monitor settings of one table, which override those of the enclosing table.
pub(in crate::spec) struct MonitorOverride {
    pub(in crate::spec) interval: Option<Spanned<String>>,
    pub(in crate::spec) timeout: Option<Spanned<String>>,
}

impl MonitorOverride {
    pub(in crate::spec) fn apply_to(self, above: &Monitor) -> Result<Monitor, Error> {
        let interval = validate_optional_value(self.interval.as_ref(), time::check_interval)?;
        let timeout = validate_optional_value(self.timeout.as_ref(), time::check_timeout)?;
        Ok(Monitor {
            interval: interval.unwrap_or_else(|| above.interval.clone()),
            timeout: timeout.unwrap_or_else(|| above.timeout.clone()),
        })
    }
}

/// Validates a `parameters` table. An error points at the offending name or value.
pub(in crate::spec) fn validate_parameters(
    agent: &str,
    table: &BTreeMap<Spanned<String>, Spanned<String>>,
    check_name: impl Fn(&str) -> Result<(), Problem>,
) -> Result<Vec<(String, String)>, Error> {
    let mut parameters = Vec::new();
    for (name, value) in table {
        let at = |place: &Spanned<String>| Some(span_from_range(&place.span()));
        let checked = check_name(name.get_ref());
        checked.map_err(|problem| problem.in_spec(at(name)))?;
        let checked = check_value(agent, name.get_ref(), value.get_ref());
        checked.map_err(|problem| problem.in_spec(at(value)))?;
        parameters.push((name.get_ref().clone(), value.get_ref().clone()));
    }
    Ok(parameters)
}

/// Validates an optional value with `check`, and attaches its span to any error.
pub(in crate::spec) fn validate_optional_value(
    value: Option<&Spanned<String>>,
    check: impl FnOnce(&str) -> Result<(), Problem>,
) -> Result<Option<String>, Error> {
    let Some(value) = value else { return Ok(None) };
    check(value.get_ref())
        .map_err(|problem| problem.in_spec(Some(span_from_range(&value.span()))))?;
    Ok(Some(value.get_ref().clone()))
}

pub(in crate::spec) fn span_from_range(range: &Range<usize>) -> Span {
    let offset = |at: usize| u32::try_from(at).unwrap_or(u32::MAX - 1);
    Span::new(offset(range.start), offset(range.end))
}
