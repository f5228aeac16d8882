//! Generates the tables of exit codes and operation statuses from `facts/status.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StatusCodes {
    exit_status: Vec<StatusCode>,
    op_status: Vec<StatusCode>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StatusCode {
    code: i64,
    words: String,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let numbers = read_table::<StatusCodes>("status.toml")?;
    for (name, numbers) in [
        ("EXIT_STATUS", numbers.exit_status),
        ("OP_STATUS", numbers.op_status),
    ] {
        let rows: Vec<_> = numbers.iter().map(|it| (it.code, &it.words)).collect();
        writeln!(code, "static {name}: &[(i64, &str)] = &{rows:?};")?;
    }
    Ok(())
}
