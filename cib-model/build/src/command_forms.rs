//! Compiles `facts/command_forms.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::optional_version_code;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Form {
    removed: Option<String>,
    added: Option<String>,
    pattern: String,
    unless: Option<String>,
    is_device: Option<bool>,
    instead: String,
}

pub(crate) fn generate() -> Result<String, Box<dyn Error>> {
    let mut code = String::from("[");
    for (program, forms) in read_table::<BTreeMap<String, Vec<Form>>>("command_forms.toml")? {
        for form in forms {
            writeln!(
                code,
                "CommandForm {{ program: {program:?}, removed: {}, added: {}, pattern: {:?}, unless: {:?}, is_device: {:?}, instead: {:?} }},",
                optional_version_code(form.removed.as_deref())?,
                optional_version_code(form.added.as_deref())?,
                form.pattern,
                form.unless,
                form.is_device,
                form.instead
            )?;
        }
    }
    Ok(code + "]")
}
