//! The `[[allow]]` tables of a settings file.

use cib_model::value::DateTime;
use serde::Deserialize;
use toml::value::Datetime;
use toml::{Spanned, Value};

use super::files::SettingsFile;
use super::{SettingsError, pattern, selector, span};
use crate::linter::Config;
use crate::linter::allow::{Allow, Expiry};
use crate::linter::checks::Check;
use crate::linter::selector::{OWN, RuleSelector};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AllowTable {
    rule: Spanned<String>,
    subject: Option<Spanned<String>>,
    reason: Spanned<String>,
    expires: Option<Spanned<Value>>,
}

impl SettingsFile {
    /// Validates all entries, so that one run names every reason that is missing after `init`.
    pub(super) fn add_allows(
        &self,
        config: &mut Config,
        is_inherited: bool,
    ) -> Result<(), SettingsError> {
        let mut errors = Vec::new();
        for table in &self.keys.allow {
            let allow = self.allow(table, &config.checks).map(|allow| Allow {
                // Only an entry with a place is reported as unused, and another cluster may need an inherited one.
                place: allow.place.filter(|_| !is_inherited),
                ..allow
            });
            let expiry = table.expires.as_ref().map(|date| self.expiry(date));
            match (allow, expiry) {
                (Ok(allow), None) => config.allows.push(allow),
                (Ok(allow), Some(Ok(expiry))) => config.expiring_allows.push((allow, expiry)),
                (Err(error), _) | (_, Some(Err(error))) => errors.push(error),
            }
        }

        if errors.len() > 1 {
            let lines: Vec<_> = errors.into_iter().map(|error| error.0).collect();
            return Err(SettingsError(format!(
                "{} `[[allow]]` entries are invalid:\n  {}",
                lines.len(),
                lines.join("\n  ")
            )));
        }
        errors.pop().map_or(Ok(()), Err)
    }

    fn allow(&self, table: &AllowTable, checks: &[Check]) -> Result<Allow, SettingsError> {
        let rule = match self.value(&table.rule, |name| selector(name, checks))? {
            RuleSelector::Rule(rule) if rule.id != OWN => rule,
            _ => {
                let message = "name one rule; `ignore` is for categories and areas";
                return Err(self.invalid(&table.rule, message));
            }
        };
        let Some(subject) = &table.subject else {
            let message = "this `[[allow]]` has no `subject`: add the id of the resource, constraint, node or option in the finding, or `*` for all";
            return Err(self.invalid(&table.rule, message));
        };

        let subject = self.value(subject, pattern)?;
        let reason = table.reason.get_ref().trim();
        if reason.is_empty() {
            let message = format!("add the reason for accepting `{}` for `{subject}`", rule.id);
            return Err(self.invalid(&table.reason, &message));
        }

        Ok(Allow {
            rule,
            subject,
            reason: reason.to_owned(),
            place: Some(span(&table.rule.span())),
        })
    }

    /// Reads a date such as `2027-03-31`, with or without quotes.
    fn expiry(&self, value: &Spanned<Value>) -> Result<Expiry, SettingsError> {
        let written = match value.get_ref() {
            Value::Datetime(date) => Some(*date),
            Value::String(text) => text.trim().parse().ok(),
            _ => None,
        };
        let Some(Datetime {
            date: Some(date),
            time: None,
            ..
        }) = written
        else {
            let message =
                "write the last day as year, month and day, such as `expires = 2027-03-31`";
            return Err(self.invalid(value, message));
        };
        let day = DateTime::utc(date.year.into(), date.month, date.day);
        Ok(Expiry::on_day_of(day))
    }
}
