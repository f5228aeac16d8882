//! Generates the tables of how fence agents find their targets from `facts/fence_agents.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::variant_name;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Agents {
    agent: Vec<Agent>,
}

#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Agent {
    name: String,
    #[serde(default)]
    also: Vec<String>,
    targets: Option<String>,
    syntax: Option<String>,
    #[serde(default)]
    through: Option<String>,
    #[serde(default)]
    endpoint: Vec<String>,
    #[serde(default)]
    libvirt: bool,
    #[serde(default)]
    storage: bool,
    #[serde(default)]
    testing: bool,
    #[serde(default)]
    heuristic: bool,
    #[serde(default)]
    confirms: bool,
    #[serde(default)]
    bare_metal: bool,
    plug: Option<String>,
    exclusive: Option<Vec<String>>,
    node: Option<String>,
    #[serde(default)]
    hypervisor: Vec<String>,
    #[serde(default)]
    searches: Vec<String>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let mut agents = read_table::<Agents>("fence_agents.toml")?.agent;
    let plugs = agents.iter();
    let plugs = plugs.filter_map(|agent| Some((&agent.name, agent.plug.as_ref()?)));
    let plugs: Vec<_> = plugs.collect();
    writeln!(
        code,
        "static PLUG_PARAMETERS: &[(&str, &str)] = &{plugs:?};"
    )?;
    write_agent_roles(code, &agents)?;
    // The public `TargetSyntax` has no variant for these lists.
    let mut with_machines = Vec::new();
    for agent in &mut agents {
        if agent.syntax.as_deref() == Some("host-machine") {
            agent.syntax = Some("hosts".to_owned());
            with_machines.push(agent.name.clone());
        }
    }
    writeln!(
        code,
        "static MACHINE_LIST_AGENTS: &[&str] = &{with_machines:?};"
    )?;
    writeln!(code, "static FENCE_AGENTS: &[FenceAgent] = &[")?;
    for agent in agents {
        let targets = match (&agent.targets, &agent.syntax) {
            (Some(parameter), Some(syntax)) => format!(
                "Some(TargetParameter {{ name: {parameter:?}, syntax: TargetSyntax::{} }})",
                variant_name(syntax)
            ),
            (None, None) => "None".to_owned(),
            _ => return Err(format!("{}: targets and syntax go together", agent.name).into()),
        };
        let through = match &agent.through {
            Some(through) => format!("Some(Through::{})", variant_name(through)),
            None => "None".to_owned(),
        };
        for name in std::iter::once(&agent.name).chain(&agent.also) {
            writeln!(
                code,
                "    FenceAgent {{ name: {name:?}, targets: {targets}, through: {through}, endpoint: &{:?}, libvirt: {}, storage: {}, testing: {}, heuristic: {}, confirms: {}, bare_metal: {} }},",
                agent.endpoint,
                agent.libvirt,
                agent.storage,
                agent.testing,
                agent.heuristic,
                agent.confirms,
                agent.bare_metal,
            )?;
        }
    }
    writeln!(code, "];")?;
    Ok(())
}

/// Writes the parameters that name the target or its hypervisor. The public `FenceAgent` has no fields for them.
fn write_agent_roles(code: &mut String, agents: &[Agent]) -> Result<(), Box<dyn Error>> {
    let (mut nodes, mut hypervisors, mut exclusive) = (Vec::new(), Vec::new(), Vec::new());
    for agent in agents {
        for name in std::iter::once(&agent.name).chain(&agent.also) {
            nodes.extend(agent.node.as_ref().map(|parameter| (name, parameter)));
            if let Some(names) = &agent.exclusive {
                exclusive.push(format!("({name:?}, &{names:?})"));
            }
            if !agent.hypervisor.is_empty() {
                hypervisors.push(format!(
                    "HypervisorParameters {{ agent: {name:?}, names: &{:?}, searches: &{:?} }}",
                    agent.hypervisor, agent.searches
                ));
            }
        }
    }
    writeln!(
        code,
        "static NODE_PARAMETERS: &[(&str, &str)] = &{nodes:?};\nstatic HYPERVISOR_PARAMETERS: &[HypervisorParameters] = &[{}];",
        hypervisors.join(", ")
    )?;
    writeln!(
        code,
        "static EXCLUSIVE_PLUG_NAMES: &[(&str, &[&str])] = &[{}];",
        exclusive.join(", ")
    )?;
    Ok(())
}
