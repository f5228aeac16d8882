//! Generates the tables of the fencer's parameters from `facts/fence_params.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::version_code;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FenceParameters {
    parameters: Vec<String>,
    actions: Vec<String>,
    action_parameters: Vec<String>,
    host_checks: Vec<String>,
    leave_running: Vec<String>,
    answered_by_agent: Vec<String>,
    since: std::collections::BTreeMap<String, String>,
    ignored: Vec<IgnoredFenceParameter>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(dead_code, reason = "what derives Debug writes the table")]
struct IgnoredFenceParameter {
    name: String,
    agents: String,
    instead: String,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let table = read_table::<FenceParameters>("fence_params.toml")?;
    let mut names = table.parameters;
    for action in &table.actions {
        let parameters = table.action_parameters.iter();
        names.extend(parameters.map(|parameter| format!("pcmk_{action}_{parameter}")));
    }
    writeln!(code, "static FENCE_PARAMETERS: &[&str] = &{names:?};")?;
    for (name, words) in [
        ("HOST_CHECKS", table.host_checks),
        ("LEAVE_RUNNING", table.leave_running),
        ("ANSWERED_BY_AGENT", table.answered_by_agent),
    ] {
        writeln!(code, "static {name}: &[&str] = &{words:?};")?;
    }
    writeln!(
        code,
        "static FENCE_PARAMETERS_SINCE: &[(&str, Version)] = &["
    )?;
    for (name, release) in &table.since {
        writeln!(code, "    ({name:?}, {}),", version_code(release)?)?;
    }
    writeln!(code, "];")?;
    let ignored = table.ignored;
    writeln!(
        code,
        "static IGNORED_FENCE_PARAMETERS: &[IgnoredFenceParameter] = &{ignored:?};"
    )?;
    Ok(())
}
