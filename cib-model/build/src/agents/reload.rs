//! Generates the table of parameters that force a restart, for each version of each agent that advertises a reload.
//!
//! Source: Pacemaker's `daemons/controld/controld_metadata.c` and `append_restart_list()`, in 2.0.5, 2.1.0 and 3.0.2.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::Write as _;

use super::PackedTables;
use super::format::{AgentRow, Package, ParameterRow};

use crate::code::optional_version_code;
use crate::table::read_table;

/// The Pacemaker release that each package version ships with, by source package and version.
type ShippedWith = BTreeMap<String, BTreeMap<String, String>>;

/// Writes `AGENT_RELOADS`, and adds its strings to `tables`.
pub(super) fn write(
    code: &mut String,
    tables: &mut PackedTables,
    packages: &[Package],
) -> Result<(), Box<dyn Error>> {
    let shipped_with = read_table::<ShippedWith>("agents/shipped-with.toml")?;
    let agents = packages.iter().flat_map(|package| &package.agent);
    let reloading: BTreeSet<_> = agents
        .filter(|agent| {
            let mut actions = agent.actions.iter();
            actions.any(|action| matches!(action.name.as_str(), "reload" | "reload-agent"))
        })
        .map(|agent| &agent.name)
        .collect();
    writeln!(
        code,
        "pub(super) static AGENT_RELOADS: &[PackedReload] = &["
    )?;
    for package in packages {
        let part_of_pacemaker = package.source == "pacemaker";
        for agent in package
            .agent
            .iter()
            .filter(|agent| reloading.contains(&agent.name))
        {
            for version in package
                .versions
                .iter()
                .filter(|version| applies(&agent.versions, version))
            {
                let pacemaker = if part_of_pacemaker {
                    version.split(['-', '+', '~']).next()
                } else {
                    let releases = shipped_with.get(&package.source);
                    releases
                        .and_then(|releases| releases.get(version))
                        .map(String::as_str)
                };
                let pacemaker = optional_version_code(pacemaker)?;
                let name = tables.intern_text(&agent.name);
                let [before, since] = restart_lists(agent, version)
                    .map(|names| names.map(|names| tables.intern_words(&names)));
                writeln!(
                    code,
                    "    PackedReload {{ agent: {name:?}, pacemaker: {pacemaker}, part_of_pacemaker: {part_of_pacemaker}, \
                     restart_before_2_1: {before:?}, restart_since_2_1: {since:?} }},"
                )?;
            }
        }
    }
    writeln!(code, "];")?;
    Ok(())
}

/// Returns the parameters that force a restart before Pacemaker 2.1.0, and in 2.1.0 and later. `None` means that
/// Pacemaker never reloads this version of the agent.
fn restart_lists(agent: &AgentRow, version: &str) -> [Option<Vec<String>>; 2] {
    let action = |name: &str| {
        let mut actions = agent.actions.iter();
        actions.find(|action| action.name == name && applies(&action.versions, version))
    };
    let names = |forces_restart: fn(&ParameterRow) -> bool| -> Vec<String> {
        let parameters = agent.parameters.iter();
        parameters
            .filter(|parameter| applies(&parameter.versions, version) && forces_restart(parameter))
            .map(|parameter| parameter.name.clone())
            .collect()
    };
    let (reload, reload_agent) = (action("reload"), action("reload-agent"));
    let ocf_version = reload_agent
        .or(reload)
        .and_then(|action| action.ocf_version.as_deref());
    // Releases before 2.1.0 ignore the OCF version.
    let legacy = reload.map(|_| names(|parameter| parameter.unique));
    let current = if ocf_version.is_some_and(is_ocf_1_1_or_later) {
        reload_agent.map(|_| names(|parameter| !parameter.reloadable))
    } else {
        legacy.clone()
    };
    [legacy, current]
}

fn is_ocf_1_1_or_later(version: &str) -> bool {
    let numbers = version
        .split('.')
        .map_while(|number| number.parse::<u32>().ok());
    numbers.ge([1, 1])
}

/// Returns whether a row with this `in` list applies to a package version.
fn applies(versions: &[String], version: &str) -> bool {
    versions.is_empty() || versions.iter().any(|listed| listed == version)
}
