//! Generates the tables of platforms and of replaced agents from `facts/platforms.toml` and
//! `facts/agents/replaced.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use super::{optional_version_code, read_table, version_code, yes};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Platforms {
    platform: Vec<Platform>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Platform {
    name: String,
    #[serde(default)]
    aliases: Vec<String>,
    title: String,
    release: String,
    #[serde(default = "yes")]
    cluster_glue: bool,
    #[serde(default)]
    without_classes: Vec<String>,
    #[serde(default)]
    without_filesystems: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Replaced {
    agent: Vec<Agent>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Agent {
    name: String,
    #[serde(default)]
    instead: Vec<String>,
    #[serde(default)]
    replaced: bool,
    instead_since: Option<String>,
    deprecated: Option<String>,
    removed: Option<String>,
    #[serde(default)]
    gone: Vec<String>,
}

/// Appends the tables of platforms and replaced agents to `code`.
pub(super) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let platforms = read_table::<Platforms>("platforms.toml")?.platform;
    let mut agents = read_table::<Replaced>("agents/replaced.toml")?.agent;
    // The library looks them up by binary search.
    agents.sort_by(|one, other| one.name.cmp(&other.name));
    for agent in &agents {
        let unknown = |gone: &&String| platforms.iter().all(|it| it.name != **gone);
        if let Some(gone) = agent.gone.iter().find(unknown) {
            return Err(format!("{}: there is no platform {gone}", agent.name).into());
        }
    }
    let aliases: Vec<_> = platforms
        .iter()
        .map(|it| format!("&{:?}", it.aliases))
        .collect();
    let aliases = aliases.join(", ");
    writeln!(code, "static PLATFORM_ALIASES: &[&[&str]] = &[{aliases}];")?;
    writeln!(code, "static PLATFORMS: &[Platform] = &[")?;
    for platform in platforms {
        writeln!(
            code,
            "    Platform {{ name: {:?}, title: {:?}, release: {}, runs_cluster_glue: {}, without_classes: &{:?}, without_filesystems: &{:?} }},",
            platform.name,
            platform.title,
            version_code(&platform.release)?,
            platform.cluster_glue,
            platform.without_classes,
            platform.without_filesystems,
        )?;
    }
    writeln!(code, "];")?;
    writeln!(code, "static SUCCESSORS_SINCE: &[(&str, Version)] = &[")?;
    for agent in &agents {
        if let Some(since) = &agent.instead_since {
            writeln!(code, "    ({:?}, {}),", agent.name, version_code(since)?)?;
        }
    }
    writeln!(code, "];")?;
    writeln!(code, "static FORMER_AGENTS: &[FormerAgent] = &[")?;
    for agent in agents {
        writeln!(
            code,
            "    FormerAgent {{ name: {:?}, instead: &{:?}, is_replaced: {}, deprecated: {}, removed: {}, gone: &{:?} }},",
            agent.name,
            agent.instead,
            agent.replaced,
            optional_version_code(agent.deprecated.as_deref())?,
            optional_version_code(agent.removed.as_deref())?,
            agent.gone,
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
