//! Generates the tables of deprecated and removed names from `facts/upgrade_*.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::{optional_version_code, variant_name, version_code};
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UpgradeMeta {
    meta: Vec<OldMeta>,
    resource: ResourceNames,
    operation: OperationOptions,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OldMeta {
    name: String,
    of: String,
    to: Option<String>,
    deprecated: String,
    removed: Option<String>,
    instead: Option<String>,
    removal: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ResourceNames {
    isolation: Vec<String>,
    failure_stickiness: Vec<String>,
    default_value: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OperationOptions {
    options: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UpgradeNames {
    option: Vec<Retired>,
    option_value: Vec<Retired>,
    fence_parameter: Vec<Retired>,
    agent_class: Vec<Retired>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Retired {
    name: String,
    #[serde(default)]
    values: Vec<String>,
    value_prefix: Option<String>,
    to: Option<String>,
    section: Option<String>,
    new_value: Option<String>,
    deprecated: Option<String>,
    removed: Option<String>,
    schema: Option<String>,
    instead: Option<String>,
    removal: Option<String>,
    #[serde(default)]
    by_cluster: bool,
}

/// Appends the tables of deprecated and removed names to `code`.
pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    write_old_meta(code)?;
    write_retired_names(code)
}

fn write_old_meta(code: &mut String) -> Result<(), Box<dyn Error>> {
    let upgrade = read_table::<UpgradeMeta>("upgrade_meta.toml")?;
    writeln!(code, "static OLD_META: &[OldMeta] = &[")?;
    for row in upgrade.meta {
        writeln!(
            code,
            "    OldMeta {{ name: {:?}, of: MetaOf::{}, to: {:?}, deprecated: {}, removed: {}, instead: {} }},",
            row.name,
            variant_name(&row.of),
            row.to,
            version_code(&row.deprecated)?,
            optional_version_code(row.removed.as_deref())?,
            instead_code(row.instead.as_deref(), row.removal.as_deref())?,
        )?;
    }
    writeln!(code, "];")?;
    for (name, words) in [
        ("ISOLATION", upgrade.resource.isolation),
        ("FAILURE_STICKINESS", upgrade.resource.failure_stickiness),
        ("TAKES_DEFAULT", upgrade.resource.default_value),
        ("OPERATION_OPTIONS", upgrade.operation.options),
    ] {
        writeln!(code, "static {name}: &[&str] = &{words:?};")?;
    }
    Ok(())
}

fn write_retired_names(code: &mut String) -> Result<(), Box<dyn Error>> {
    let names = read_table::<UpgradeNames>("upgrade_names.toml")?;
    for (table, rows) in [
        ("RETIRED_OPTIONS", names.option),
        ("RETIRED_OPTION_VALUES", names.option_value),
        ("RETIRED_FENCE_PARAMETERS", names.fence_parameter),
        ("RETIRED_AGENT_CLASSES", names.agent_class),
    ] {
        writeln!(code, "static {table}: &[Retired] = &[")?;
        for row in rows {
            writeln!(
                code,
                "    Retired {{ name: {:?}, values: &{:?}, value_prefix: {:?}, to: {:?}, section: {:?}, new_value: {:?}, deprecated: {}, removed: {}, schema: {}, instead: {}, by_cluster: {} }},",
                row.name,
                row.values,
                row.value_prefix,
                row.to,
                row.section,
                row.new_value,
                optional_version_code(row.deprecated.as_deref())?,
                optional_version_code(row.removed.as_deref())?,
                optional_version_code(row.schema.as_deref())?,
                instead_code(row.instead.as_deref(), row.removal.as_deref())?,
                row.by_cluster,
            )?;
        }
        writeln!(code, "];")?;
    }
    Ok(())
}

fn instead_code(instead: Option<&str>, removal: Option<&str>) -> Result<String, Box<dyn Error>> {
    match (instead, removal) {
        (None, None) => Ok("None".to_owned()),
        (Some(advice), None) => Ok(format!("Some(Instead::Replacement({advice:?}))")),
        (None, Some(advice)) => Ok(format!("Some(Instead::Removal({advice:?}))")),
        (Some(advice), Some(_)) => {
            Err(format!("the entry with {advice:?} also has `removal`").into())
        }
    }
}
