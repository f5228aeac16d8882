//! Generates the table of what agents require from `facts/requirements.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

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
    needs: Vec<Demand>,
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
    let Requirements { requirement } = crate::read_table("requirements.toml")?;
    let mut rows = Vec::new();
    for it in &requirement {
        if it.source.is_empty() {
            return Err(format!("requirements.toml: {:?} has no source", it.agents).into());
        }
        for agent in &it.agents {
            rows.extend(it.needs.iter().map(|demand| (agent, demand, it)));
        }
    }
    rows.sort_by_key(|(agent, ..)| *agent);
    writeln!(code, "static AGENT_REQUIREMENTS: &[AgentRequirement] = &[")?;
    for (agent, demand, it) in rows {
        let within = it.within.as_ref();
        let within = within.map_or("None".to_owned(), |it| format!("Some(Within::{it:?})"));
        writeln!(
            code,
            "    AgentRequirement {{ agent: {agent:?}, within: {within}, when: &[{}], unless: &[{}], demand: Demand::{demand:?}, otherwise: {:?} }},",
            conditions_code(&it.when),
            conditions_code(&it.unless),
            it.otherwise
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
