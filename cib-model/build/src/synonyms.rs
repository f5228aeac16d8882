//! Generates the table from `facts/fence_synonyms.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use crate::table::read_table;

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let groups: BTreeMap<String, Vec<String>> = read_table("fence_synonyms.toml")?;
    writeln!(code, "static FENCE_SYNONYMS: &[&[&str]] = &[")?;
    for names in groups.values() {
        writeln!(code, "&{names:?},")?;
    }
    Ok(writeln!(code, "];")?)
}
