//! Generates the table of parameters that are valid for every agent of a class, from `facts/agents/any.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CommonParameters {
    parameter: Vec<Parameter>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Parameter {
    name: String,
    #[serde(default)]
    prefix: bool,
    classes: Vec<String>,
    #[serde(default)]
    supplied: bool,
    #[serde(default)]
    values: Vec<String>,
    reason: String,
}

/// Appends the `READ_BY_ANY_AGENT` table to `code`.
pub(super) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    writeln!(
        code,
        "pub(super) static READ_BY_ANY_AGENT: &[ReadByAnyAgent] = &["
    )?;
    for parameter in read_table::<CommonParameters>("agents/any.toml")?.parameter {
        if parameter.reason.is_empty() {
            return Err(format!("{}: no reason", parameter.name).into());
        }
        writeln!(
            code,
            "    ReadByAnyAgent {{ name: {:?}, prefix: {}, classes: &{:?}, supplied: {}, values: &{:?} }},",
            parameter.name,
            parameter.prefix,
            parameter.classes,
            parameter.supplied,
            parameter.values
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
