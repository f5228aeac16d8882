//! Generates the checks of plugs and settings from `facts/fence_values.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::{optional_version_code, variant_name};
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    groups: BTreeMap<String, Vec<String>>,
    patterns: BTreeMap<String, String>,
    mistaken_names: BTreeMap<String, Vec<String>>,
    plug: Vec<Check>,
    setting: Vec<Check>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Check {
    agents: Vec<String>,
    names: Vec<String>,
    valid: Option<String>,
    invalid: Option<String>,
    unless: Vec<String>,
    certain: bool,
    repair: bool,
    early: bool,
    only: Option<String>,
    before: Option<String>,
    source: Option<String>,
    since: Option<String>,
    problem: String,
    help: String,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let table = read_table::<Table>("fence_values.toml")?;
    for (name, checks) in [
        ("PLUG_CHECKS", &table.plug),
        ("SETTING_CHECKS", &table.setting),
    ] {
        writeln!(code, "static {name}: [ValueCheck; {}] = [", checks.len())?;
        for check in checks {
            write_check(code, &table, check)?;
        }
        writeln!(code, "];")?;
    }
    let mut pairs = Vec::new();
    for (agent, names) in &table.mistaken_names {
        pairs.extend(names.iter().map(|name| (name, agent)));
    }
    writeln!(code, "static MISTAKEN_NAMES: &[(&str, &str)] = &{pairs:?};")?;
    Ok(())
}

fn write_check(code: &mut String, table: &Table, check: &Check) -> Result<(), Box<dyn Error>> {
    let mut agents = Vec::new();
    for name in &check.agents {
        match table.groups.get(name) {
            Some(group) => agents.extend(group),
            None => agents.push(name),
        }
    }
    let mut pattern = match (&check.valid, &check.invalid) {
        (Some(pattern), None) | (None, Some(pattern)) => format!("^(?:{pattern})$"),
        (None, None) => String::new(),
        (Some(_), Some(_)) => return Err(format!("{agents:?}: both valid and invalid").into()),
    };
    for (name, part) in &table.patterns {
        pattern = pattern.replace(&format!("<{name}>"), part);
    }
    if check.since.is_some() && check.source.is_none() {
        return Err(format!("{agents:?}: a release needs a source").into());
    }
    let origin = check.only.as_deref().unwrap_or("any");
    writeln!(
        code,
        "    ValueCheck {{ agents: &{agents:?}, names: &{:?}, pattern: {pattern:?}, regex: std::sync::OnceLock::new(), must_match: {}, unless: &{:?}, is_certain: {}, has_repair: {}, is_early: {}, origin: PlugOrigin::{}, before: {}, problem: {:?}, help: {:?} }},",
        check.names,
        check.valid.is_some(),
        check.unless,
        check.certain,
        check.repair,
        check.early,
        variant_name(origin),
        optional_version_code(check.before.as_deref())?,
        check.problem,
        check.help,
    )?;
    Ok(())
}
