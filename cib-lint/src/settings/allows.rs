//! The `[[allow]]` tables of a settings file.

use cib_model::internal::StableSort as _;
use cib_model::value::DateTime;
use toml::value::Datetime;
use toml::{Spanned, Value};

use super::error::{SettingsError, span};
use super::files::SettingsFile;
use super::keys::AllowTable;
use super::values::{pattern, selector};
use crate::linter::Config;
use crate::linter::allow::{Allow, Expiry};
use crate::linter::checks::Check;
use crate::linter::selector::{OWN, RuleSelector};

impl SettingsFile {
    /// Validates all entries, so that one run names every reason that is missing after `init`.
    pub(super) fn add_allows(
        &self,
        config: &mut Config,
        is_inherited: bool,
    ) -> Result<(), SettingsError> {
        let mut errors = Vec::new();
        for table in &self.keys.allow {
            match self.allow(table, &config.checks) {
                Ok(allow) => config.allows.push(Allow {
                    // Only an entry with a place is reported as unused, and another cluster may need an inherited one.
                    place: allow.place.filter(|_| !is_inherited),
                    ..allow
                }),
                Err(error) => errors.push(error),
            }
        }
        // If two entries cover a finding, the permanent one gives the reason.
        config
            .allows
            .stable_sort_by_key(|allow| allow.expires.is_some());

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
            expires: table
                .expires
                .as_ref()
                .map(|date| self.expiry(date))
                .transpose()?,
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
