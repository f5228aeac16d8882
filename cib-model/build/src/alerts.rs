//! Compiles `facts/alerts.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Alerts {
    options: Vec<String>,
    writable: Vec<String>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let Alerts { options, writable } = read_table("alerts.toml")?;
    writeln!(code, "static ALERT_OPTIONS: &[&str] = &{options:?};")?;
    writeln!(code, "static WRITABLE_FOLDERS: &[&str] = &{writable:?};")?;
    Ok(())
}
