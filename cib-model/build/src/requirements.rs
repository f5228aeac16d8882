//! Generates the table of what agents require from `facts/requirements.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::variant_name;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Requirements {
    requirement: Vec<Requirement>,
}

type Conditions = BTreeMap<String, Vec<String>>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Requirement {
    agents: Vec<String>,
    within: Option<Within>,
    #[serde(default)]
    when: Conditions,
    #[serde(default)]
    unless: Conditions,
    #[serde(default)]
    needs: Vec<Demand>,
    #[serde(default)]
    types: BTreeMap<String, String>,
    otherwise: Option<String>,
    source: String,
}

/// The variants of `facts::Within`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Within {
    Clone,
    Promotable,
    SeveralPromoted,
}

/// The variants of `facts::Demand`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
#[expect(dead_code, reason = "the `Debug` output is the generated code")]
enum Demand {
    Promotable,
    NotPromotable,
    Clone,
    NoClone,
    Anonymous,
    GloballyUnique,
    Notify,
    LocationRule,
    AtMost(String, i64),
    Parameter(String),
    Without(String),
    Format(String, String, String),
    BelowTimeout(String, String),
    TimeForRetries(String, String),
    Label(String, String, usize),
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let Requirements { requirement } = read_table("requirements.toml")?;
    let mut rows = Vec::new();
    for row in &requirement {
        if row.source.is_empty() {
            return Err(format!("requirements.toml: {:?} has no source", row.agents).into());
        }
        for agent in &row.agents {
            rows.extend(
                row.needs
                    .iter()
                    .map(|demand| (agent, format!("{demand:?}"), row)),
            );
            for (name, kind) in &row.types {
                rows.push((
                    agent,
                    format!("Type({name:?}, ParameterType::{})", variant_name(kind)),
                    row,
                ));
            }
        }
    }
    rows.sort_by_key(|(agent, ..)| *agent);
    writeln!(code, "static AGENT_REQUIREMENTS: &[AgentRequirement] = &[")?;
    for (agent, demand, row) in rows {
        let within = row.within.as_ref();
        let within = within.map_or("None".to_owned(), |it| format!("Some(Within::{it:?})"));
        writeln!(
            code,
            "    AgentRequirement {{ agent: {agent:?}, within: {within}, when: &[{}], unless: &[{}], demand: Demand::{demand}, otherwise: {:?} }},",
            conditions_code(&row.when),
            conditions_code(&row.unless),
            row.otherwise
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}

fn conditions_code(conditions: &Conditions) -> String {
    let all = conditions
        .iter()
        .map(|(name, values)| format!("({name:?}, &{values:?})"));
    all.collect::<Vec<_>>().join(", ")
}
