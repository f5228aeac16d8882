//! Generates the lists from `facts/fence_routes.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use crate::table::read_table;

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let lists: BTreeMap<String, Vec<String>> = read_table("fence_routes.toml")?;
    for (list, names) in lists {
        writeln!(
            code,
            "static ROUTE_{}: &[&str] = &{names:?};",
            list.to_uppercase()
        )?;
    }
    Ok(())
}
