//! Reads an `[[override]]`, which replaces values of the profiles.

use cib_model::facts::{self, Topic};
use cib_model::resolved::Expectation;
use cib_model::text::quote_value;
use cib_rules::ProfileOverride;

use super::entry::{Entry, Mistake};
use super::names::{self, Known};
use super::{condition, requirements};
use crate::linter::checks::setting::Section;

const KEYS: [&str; 9] = [
    "reason",
    "of",
    "options",
    "rsc-defaults",
    "op-defaults",
    "params",
    "meta",
    "operations",
    "corosync",
];

pub(super) fn read(table: Entry<'_>) -> Result<Vec<ProfileOverride>, Mistake> {
    table.reject_other_keys(&KEYS)?;
    let reason = table.required("reason")?.prose()?;
    let of = table.get("of").map(Entry::text).transpose()?;

    let mut overrides = Vec::new();
    for (setting, entry) in requirements::settings(table)? {
        let topic = match setting.section {
            Section::Params => Topic::Parameter,
            Section::Meta => Topic::MetaAttribute,
            Section::Operations => Topic::Operation,
            Section::ResourceDefaults => Topic::ResourceDefault,
            Section::OperationDefaults => Topic::OperationDefault,
            Section::Corosync => Topic::Corosync,
            _ => Topic::Option,
        };
        let mut new = ProfileOverride::new(
            topic,
            setting.name.clone(),
            Expectation::default(),
            reason.clone(),
        );
        (new.field, new.of) = (setting.field.clone(), of.map(str::to_owned));
        let mut rows = facts::advice().iter().filter(|_| setting.role.is_none());
        let Some(row) = rows.find(|row| row.of.iter().chain(&[""]).any(|of| new.covers(row, of)))
        else {
            let of = of.map_or_default(|it| format!(" of {}", quote_value(it)));
            let key = quote_value(&requirements::key(&setting));
            return Err(entry.key_mistake(format!(
                "no profile has a value for {key}{of}; write a `[[check]]` instead"
            )));
        };

        entry
            .is_table()
            .then(|| entry.reject_other_keys(&["is", "one-of", "min", "max"]))
            .transpose()?;
        let known = Known {
            kind: Some(row.kind.into()),
            ..names::look_up(&setting, None).unwrap_or_default()
        };
        new.expectation = condition::read(entry, &known)?.expectation;
        overrides.push(new);
    }

    if overrides.is_empty() {
        return Err(table.mistake("the override names no setting"));
    }
    Ok(overrides)
}
