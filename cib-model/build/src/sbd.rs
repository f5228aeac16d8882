//! Compiles `facts/sbd.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Sbd {
    only_for_start: Vec<String>,
    same_on_all_nodes: Vec<String>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let table: Sbd = read_table("sbd.toml")?;
    for (name, settings) in [
        ("SBD_ONLY_FOR_START", table.only_for_start),
        ("SBD_SAME_ON_ALL_NODES", table.same_on_all_nodes),
    ] {
        writeln!(code, "static {name}: &[&str] = &{settings:?};")?;
    }
    Ok(())
}
