//! Generates the tables of platforms and of replaced agents from `facts/platforms.toml` and
//! `facts/agents/replaced.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::{optional_version_code, version_code};
use crate::table::{read_table, yes};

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
    #[serde(default)]
    minors: Vec<String>,
    pcs: Option<String>,
    crmsh_4_5: Option<String>,
    #[serde(default)]
    corosync_2: bool,
    #[serde(default)]
    old_glib: bool,
    #[serde(default = "yes")]
    cluster_glue: bool,
    sbd_needs_devices: Option<bool>,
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

impl Platform {
    fn code(&self, release: &str) -> Result<String, Box<dyn Error>> {
        Ok(format!(
            "Platform {{ name: {:?}, title: {:?}, release: {}, runs_cluster_glue: {}, without_classes: &{:?}, without_filesystems: &{:?} }},\n",
            self.name,
            self.title,
            version_code(release)?,
            self.cluster_glue,
            self.without_classes,
            self.without_filesystems
        ))
    }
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
    let (mut majors, mut details) = (String::new(), String::new());
    for platform in &platforms {
        majors += &platform.code(&platform.release)?;
        let minors: Result<String, _> = platform
            .minors
            .iter()
            .map(|release| platform.code(release))
            .collect();
        writeln!(
            details,
            "platforms::Details {{ aliases: &{:?}, minors: &[{}], pcs: {}, crmsh_4_5: {}, has_corosync_2: {}, has_old_glib: {}, sbd_needs_devices: {:?} }},",
            platform.aliases,
            minors?,
            optional_version_code(platform.pcs.as_deref())?,
            optional_version_code(platform.crmsh_4_5.as_deref())?,
            platform.corosync_2,
            platform.old_glib,
            platform.sbd_needs_devices
        )?;
    }
    writeln!(code, "static PLATFORMS: &[Platform] = &[{majors}];")?;
    writeln!(
        code,
        "static PLATFORM_DETAILS: &[platforms::Details] = &[{details}];"
    )?;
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
