//! Compiles `facts/replacements.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Replacements {
    replacement: Vec<Replacement>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Replacement {
    name: String,
    #[serde(rename = "use")]
    meant: String,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let replacements = read_table::<Replacements>("replacements.toml")?.replacement;
    writeln!(code, "static REPLACEMENTS: &[(&str, &str)] = &[")?;
    for replacement in replacements {
        writeln!(
            code,
            "    ({:?}, {:?}),",
            replacement.name, replacement.meant
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
