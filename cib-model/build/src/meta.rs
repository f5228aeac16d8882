//! Generates the tables of resource meta-attributes from `facts/meta_attributes.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::{ValueSince, enum_values_code, variant_name, version_code};
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MetaAttributes {
    of_operations: Vec<String>,
    meta: Vec<Meta>,
    former: Vec<FormerName>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Meta {
    name: String,
    read_by: String,
    kinds: Vec<String>,
    #[serde(rename = "type")]
    value: String,
    default: Option<String>,
    #[serde(default)]
    default_of: BTreeMap<String, String>,
    invalid: Option<String>,
    #[serde(default)]
    values: Vec<String>,
    #[serde(default)]
    values_since: Vec<ValueSince>,
    #[serde(default)]
    any_case: bool,
    since: Option<String>,
    removed: Option<String>,
    needs: Option<String>,
    #[serde(default)]
    by_cluster: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FormerName {
    name: String,
    to: String,
}

/// Appends the meta-attribute tables to `code`.
pub(super) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let mut table = read_table::<MetaAttributes>("meta_attributes.toml")?;
    table.meta.sort_by(|a, b| a.name.cmp(&b.name));
    writeln!(code, "static META_ATTRIBUTES: &[MetaAttribute] = &[")?;
    for meta in table.meta {
        let since = meta.since.as_deref().unwrap_or("0.6.0");
        let values = enum_values_code(&meta.values, &meta.values_since, since)?;
        let kinds = meta.kinds.iter().fold(String::new(), |code, kind| {
            code + "MetaKind::" + &variant_name(kind) + ", "
        });
        let defaults = meta.default_of.iter();
        let defaults = defaults.fold(String::new(), |code, (kind, value)| {
            code + &format!("(MetaKind::{}, {value:?}), ", variant_name(kind))
        });
        let removed = match &meta.removed {
            Some(release) => format!("Some({})", version_code(release)?),
            None => "None".to_owned(),
        };
        writeln!(
            code,
            "    MetaAttribute {{ name: {:?}, read_by: ReadBy::{}, kinds: &[{kinds}], value: OptionKind::{}, default: {:?}, defaults: &[{defaults}], invalid: {:?}, values: &[{values}], any_case: {}, since: {}, removed: {removed}, needs: {:?}, by_cluster: {} }},",
            meta.name,
            variant_name(&meta.read_by),
            variant_name(&meta.value),
            meta.default,
            meta.invalid,
            meta.any_case,
            version_code(since)?,
            meta.needs,
            meta.by_cluster,
        )?;
    }
    writeln!(
        code,
        "];\nstatic FORMER_META_ATTRIBUTES: &[(&str, &str)] = &["
    )?;
    for former in table.former {
        writeln!(code, "    ({:?}, {:?}),", former.name, former.to)?;
    }
    writeln!(
        code,
        "];\nstatic OPTIONS_OF_OPERATIONS: &[&str] = &{:?};",
        table.of_operations
    )?;
    Ok(())
}
