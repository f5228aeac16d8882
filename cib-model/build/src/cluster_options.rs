//! Generates the table of cluster options from `facts/cluster_options.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::{ValueSince, enum_values_code, variant_name, version_code};
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Options {
    option: Vec<ClusterOption>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ClusterOption {
    name: String,
    read_by: String,
    #[serde(rename = "type")]
    kind: String,
    default: Option<String>,
    #[serde(default)]
    values: Vec<String>,
    #[serde(default)]
    values_since: Vec<ValueSince>,
    #[serde(default)]
    any_case: bool,
    since: String,
    #[serde(default)]
    backported: Vec<String>,
    renamed_to: Option<String>,
    former_default: Option<FormerDefault>,
    min: Option<i64>,
    #[serde(default)]
    by_cluster: bool,
    #[serde(default)]
    internal: bool,
    needs: Option<Needs>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct FormerDefault {
    value: String,
    until: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Needs {
    option: String,
    values: Vec<String>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let mut options = read_table::<Options>("cluster_options.toml")?.option;
    options.sort_by(|a, b| a.name.cmp(&b.name));
    writeln!(code, "static CLUSTER_OPTIONS: &[ClusterOption] = &[")?;
    for option in options {
        let values = enum_values_code(&option.values, &option.values_since, &option.since)?;
        let former_default = match &option.former_default {
            Some(former) => format!(
                "Some(({:?}, {}))",
                former.value,
                version_code(&former.until)?
            ),
            None => "None".to_owned(),
        };
        let needs = match &option.needs {
            Some(needs) => format!(
                "Some(Needs {{ option: {:?}, values: &{:?} }})",
                needs.option, needs.values
            ),
            None => "None".to_owned(),
        };
        let mut backported = String::new();
        for release in &option.backported {
            write!(backported, "{}, ", version_code(release)?)?;
        }
        writeln!(
            code,
            "    ClusterOption {{ name: {:?}, read_by: ReadBy::{}, kind: OptionKind::{}, default: {:?}, values: &[{values}], any_case: {}, since: {}, backported: &[{backported}], renamed_to: {:?}, former_default: {former_default}, min: {:?}, by_cluster: {}, internal: {}, needs: {needs} }},",
            option.name,
            variant_name(&option.read_by),
            variant_name(&option.kind),
            option.default,
            option.any_case,
            version_code(&option.since)?,
            option.renamed_to,
            option.min,
            option.by_cluster,
            option.internal,
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
