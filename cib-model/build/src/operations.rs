//! Generates the tables for operations, bundles and remote nodes from `facts/operations.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::variant_name;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Tables {
    option: Vec<OperationOption>,
    action: Vec<Action>,
    on_fail: Vec<OnFail>,
    bundle: Bundles,
    remote: Remote,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OperationOption {
    name: String,
    read_by: String,
    #[serde(default)]
    only_attribute: bool,
    unset: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Action {
    name: String,
    on_fail_read_by: String,
    #[serde(default)]
    recurs: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OnFail {
    value: String,
    also: Option<String>,
    #[serde(default)]
    not_for: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Bundles {
    control_port: u16,
    reserved_dirs: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Remote {
    address: Vec<String>,
    port: String,
}

/// Appends the tables for operations, bundles and remote nodes to `code`.
pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let tables = read_table::<Tables>("operations.toml")?;
    writeln!(code, "static OPERATION_FACTS: &[OperationFact] = &[")?;
    for row in tables.option {
        writeln!(
            code,
            "    OperationFact {{ name: {:?}, read_by: ReadBy::{}, only_attribute: {}, unset: {:?} }},",
            row.name,
            variant_name(&row.read_by),
            row.only_attribute,
            row.unset
        )?;
    }
    writeln!(code, "];\nstatic ACTIONS: &[Action] = &[")?;
    for row in tables.action {
        writeln!(
            code,
            "    Action {{ name: {:?}, on_fail_read_by: ReadBy::{}, recurs: {} }},",
            row.name,
            variant_name(&row.on_fail_read_by),
            row.recurs
        )?;
    }
    writeln!(code, "];\nstatic ON_FAIL_VALUES: &[OnFailValue] = &[")?;
    for row in tables.on_fail {
        writeln!(
            code,
            "    OnFailValue {{ name: {:?}, also: {:?}, not_for: &{:?} }},",
            row.value, row.also, row.not_for
        )?;
    }
    writeln!(code, "];")?;
    for (name, words) in [
        ("RESERVED_DIRS", tables.bundle.reserved_dirs),
        ("REMOTE_ADDRESSES", tables.remote.address),
    ] {
        writeln!(code, "static {name}: &[&str] = &{words:?};")?;
    }
    let port = tables.bundle.control_port;
    writeln!(code, "static CONTROL_PORT: u16 = {port};")?;
    let port = tables.remote.port;
    writeln!(code, "static REMOTE_PORT: &str = {port:?};")?;
    Ok(())
}
