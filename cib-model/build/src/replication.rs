//! Compiles `facts/replication.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Replication {
    constraint_prefix: String,
    drbd_scores: String,
    state: Vec<State>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct State {
    agents: Vec<String>,
    attribute: String,
    broken: Vec<String>,
    unless: Option<String>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let table: Replication = read_table("replication.toml")?;
    writeln!(
        code,
        "const DRBD_CONSTRAINT_PREFIX: &str = {:?};",
        table.constraint_prefix
    )?;
    writeln!(code, "const DRBD_SCORES: &str = {:?};", table.drbd_scores)?;
    writeln!(
        code,
        "static REPLICATION_STATES: &[replication::ReplicationState] = &["
    )?;
    for State {
        agents,
        attribute,
        broken,
        unless,
    } in table.state
    {
        writeln!(
            code,
            "    replication::ReplicationState {{ agents: &{agents:?}, attribute: {attribute:?}, broken: &{broken:?}, unless: {unless:?} }},"
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
