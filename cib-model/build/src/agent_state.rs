//! Compiles `facts/agent_state.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use crate::table::read_table;

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let lists: BTreeMap<String, Vec<String>> = read_table("agent_state.toml")?;
    for (name, patterns) in lists {
        writeln!(code, "#[cfg(feature = \"simulation\")]")?;
        writeln!(
            code,
            "pub(crate) const STATE_{}: &[&str] = &{patterns:?};",
            name.to_uppercase()
        )?;
    }
    Ok(())
}
