//! Generates the tables of dependencies between agents from `facts/needs.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Needs {
    thing: Vec<Thing>,
    agent: Vec<Agent>,
    others: Others,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Others {
    node_list: Vec<NodeList>,
    waits: Vec<Waits>,
    reporters: Vec<String>,
    accessories: Vec<String>,
    local_filesystems: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NodeList {
    agents: Vec<String>,
    parameter: String,
    map: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Waits {
    agent: String,
    parameter: String,
    words: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Thing {
    name: String,
    title: String,
    #[serde(default)]
    nested: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Agent {
    name: String,
    #[serde(default)]
    also: Vec<String>,
    #[serde(default)]
    gives: Vec<Provision>,
    #[serde(default)]
    takes: Vec<Requirement>,
    #[serde(default)]
    sets: Vec<String>,
    kind: Option<Kind>,
    helps: Option<String>,
    #[serde(default)]
    uses: Vec<String>,
    #[serde(default)]
    server: bool,
    #[serde(default)]
    binds: bool,
}

/// The variants of `ResourceKind`.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Address,
    Helper,
    Mount,
    Device,
    Service,
    Other,
}

impl Agent {
    fn kind(&self) -> Kind {
        let given = self.gives.first().map(|it| it.thing.as_str());
        self.kind.unwrap_or(match given {
            Some("address") => Kind::Address,
            Some("mount") => Kind::Mount,
            Some("device") => Kind::Device,
            Some(_) => Kind::Other,
            None => Kind::Service,
        })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Provision {
    thing: String,
    value: Option<String>,
    #[serde(default)]
    when: BTreeMap<String, Vec<String>>,
    unless: Option<String>,
    #[serde(default)]
    promoted: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Requirement {
    thing: String,
    value: Option<String>,
    #[serde(default)]
    when: BTreeMap<String, Vec<String>>,
    unless: Option<String>,
    #[serde(default)]
    anywhere: bool,
    #[serde(default)]
    in_migration: bool,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let Needs {
        thing,
        agent,
        others,
    } = read_table("needs.toml")?;
    let known = |name: &str| {
        let found = thing.iter().find(|it| it.name == name);
        found.ok_or_else(|| format!("needs.toml: there is no thing {name}"))
    };
    for name in ["mount", "device", "address"] {
        let (constant, thing) = (name.to_uppercase(), thing_code(known(name)?));
        writeln!(code, "pub(crate) const {constant}: Thing = {thing};")?;
    }
    writeln!(code, "static AGENT_NEEDS: &[AgentNeeds] = &[")?;
    let mut by_name = BTreeMap::new();
    for agent in &agent {
        for name in std::iter::once(&agent.name).chain(&agent.also) {
            if by_name.insert(name, agent).is_some() {
                return Err(format!("needs.toml: the agent {name} is there twice").into());
            }
        }
    }
    for (name, agent) in by_name {
        write!(code, "    AgentNeeds {{ agent: {name:?}, gives: &[")?;
        for given in &agent.gives {
            let thing = thing_source_code(
                known(&given.thing)?,
                given.value.as_deref(),
                &given.when,
                given.unless.as_ref(),
            )?;
            write!(
                code,
                "Provision {{ source: {thing}, promoted: {} }}, ",
                given.promoted
            )?;
        }
        write!(code, "], takes: &[")?;
        for taken in &agent.takes {
            let thing = thing_source_code(
                known(&taken.thing)?,
                taken.value.as_deref(),
                &taken.when,
                taken.unless.as_ref(),
            )?;
            write!(
                code,
                "Requirement {{ source: {thing}, anywhere: {}, in_migration: {} }}, ",
                taken.anywhere, taken.in_migration
            )?;
        }
        write!(code, "], sets: &[")?;
        for name in &agent.sets {
            write!(code, "&[")?;
            write_template(code, name)?;
            write!(code, "], ")?;
        }
        write!(code, "], helps: &[")?;
        write_template(code, agent.helps.as_deref().unwrap_or_default())?;
        writeln!(
            code,
            "], kind: ResourceKind::{:?}, uses: &{:?}, is_server: {}, binds: {} }},",
            agent.kind(),
            agent.uses,
            agent.server || agent.binds,
            agent.binds
        )?;
    }
    writeln!(code, "];")?;
    write_others(code, &others)
}

/// Generates the tables of the `[others]` section: node lists, wait options, reporters, accessories and local file
/// systems.
fn write_others(code: &mut String, others: &Others) -> Result<(), Box<dyn Error>> {
    writeln!(code, "static NODE_LISTS: &[NodeList] = &[")?;
    for list in &others.node_list {
        writeln!(
            code,
            "    NodeList {{ agents: &{:?}, parameter: {:?}, map: {:?} }},",
            list.agents, list.parameter, list.map
        )?;
    }
    writeln!(code, "];")?;
    writeln!(code, "static WAITS: &[Waits] = &[")?;
    for wait in &others.waits {
        writeln!(
            code,
            "    Waits {{ agent: {:?}, parameter: {:?}, words: &{:?} }},",
            wait.agent, wait.parameter, wait.words
        )?;
    }
    writeln!(code, "];")?;
    let reporters = &others.reporters;
    writeln!(code, "static REPORTERS: &[&str] = &{reporters:?};")?;
    let accessories = &others.accessories;
    writeln!(code, "static ACCESSORIES: &[&str] = &{accessories:?};")?;
    let local = &others.local_filesystems;
    writeln!(code, "static LOCAL_FILESYSTEMS: &[&str] = &{local:?};")?;
    Ok(())
}

fn thing_code(thing: &Thing) -> String {
    format!(
        "Thing {{ name: {:?}, title: {:?}, nested: {} }}",
        thing.name, thing.title, thing.nested
    )
}

/// Returns the code of a `ThingSource`: the kind of dependency, its value template and its conditions.
fn thing_source_code(
    thing: &Thing,
    value: Option<&str>,
    when: &BTreeMap<String, Vec<String>>,
    unless: Option<&String>,
) -> Result<String, Box<dyn Error>> {
    let mut code = format!("ThingSource {{ thing: {}, value: &[", thing_code(thing));
    write_template(&mut code, value.unwrap_or_default())?;
    write!(code, "], when: &[")?;
    for (parameter, values) in when {
        write!(code, "({parameter:?}, &{values:?}), ")?;
    }
    write!(code, "], unless: {unless:?} }}")?;
    Ok(code)
}

/// Splits a template such as `/dev/{vgname}` into literal text and parameter references, and writes them as `Piece`
/// values.
fn write_template(code: &mut String, mut value: &str) -> Result<(), Box<dyn Error>> {
    while let Some((text, rest)) = value.split_once('{') {
        let (name, rest) = rest.split_once('}').ok_or("needs.toml: a brace is open")?;
        if !text.is_empty() {
            write!(code, "Piece::Text({text:?}), ")?;
        }
        if let Some(list) = name.strip_suffix('*') {
            write!(code, "Piece::EachOf({list:?}), ")?;
        } else if let Some((name, otherwise)) = name.split_once('|') {
            write!(code, "Piece::OrElse({name:?}, {otherwise:?}), ")?;
        } else if let Some((name, part)) = name.split_once('.') {
            let part: usize = part.parse()?;
            write!(code, "Piece::Part({name:?}, {part}), ")?;
        } else {
            write!(code, "Piece::Parameter({name:?}), ")?;
        }
        value = rest;
    }
    if !value.is_empty() {
        write!(code, "Piece::Text({value:?}), ")?;
    }
    Ok(())
}
