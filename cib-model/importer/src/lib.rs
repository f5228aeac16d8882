//! Imports agent metadata into the agent catalogue in `cib-model/facts/agents/packages/`.
//!
//! The import has two steps, so that it can use agents from another machine or release: [`collect`](collect::collect)
//! saves the metadata of the installed agents in a folder, and [`import`] converts that metadata to catalogue files.
//! Descriptions are omitted, because they are the agent authors' own text.

pub mod collect;
// A link to the module of cib-model-build that reads what this crate writes. `cargo package` does not follow `#[path]`.
mod format;
mod rows;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use cib_model::facts::{Agent, ReloadMetadata};
use cib_model::input::SourceError;
use cib_model::{SourceFile, XmlError};
use format::Package;
use serde::Deserialize;

/// The index file of a metadata folder, which maps each metadata file to its package.
const PACKAGE_INDEX: &str = "packages.tsv";

/// Returns the directory of the catalogue files.
pub fn facts() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../facts/agents/packages")
}

/// The header comment of every generated catalogue file.
const FILE_HEADER: &str = "\
# Written from the agents' own metadata by `cargo run -p agents-importer -- import FOLDER`; not to be edited.
# Where a row is not so in every version that has the agent, `in` says in which.
";

/// An error while collecting or importing agent metadata.
#[derive(Debug, thiserror::Error)]
pub enum ImportError {
    /// A file cannot be read or written.
    #[error("{0}: {1}")]
    File(PathBuf, #[source] io::Error),
    /// A metadata file cannot be decoded as text.
    #[error("{0}: {1}")]
    Text(PathBuf, #[source] SourceError),
    /// A metadata file is not valid agent XML.
    #[error("{0}: {1}")]
    Xml(PathBuf, #[source] XmlError),
    /// An existing catalogue file cannot be parsed.
    #[error("{0}: {1}")]
    Facts(PathBuf, #[source] toml::de::Error),
    /// A row cannot be serialized as TOML.
    #[error("a row cannot be written: {0}")]
    Row(#[from] toml::ser::Error),
    /// A line of the package index is malformed.
    #[error("{PACKAGE_INDEX}: {0:?} is not FILE, PACKAGE, SOURCE PACKAGE and VERSION")]
    Line(String),
    /// `crm_resource` or `dpkg-query` cannot be started.
    #[error("cannot run {0}: {1}")]
    Run(String, #[source] io::Error),
    /// A program exceeded its timeout and was killed.
    #[error("{0} does not come to its end")]
    Endless(String),
}

/// The agent metadata of one version of a source package.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Release {
    /// The name of the source package.
    pub source: String,
    /// The version of the source package.
    pub version: String,
    /// The agents in this version.
    pub agents: Vec<PackagedAgent>,
}

/// The metadata of an agent in one version of its package.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackagedAgent {
    package: String,
    metadata: Agent,
    reload: ReloadMetadata,
}

/// The parameters whose defaults vary and must not be imported, from `facts/agents/unstable.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UnstableDefaults {
    agent: Vec<UnstableAgent>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UnstableAgent {
    name: String,
    defaults: Vec<String>,
}

impl UnstableDefaults {
    fn read() -> Result<Self, ImportError> {
        let path = facts().join("../unstable.toml");
        let text = fs::read_to_string(&path);
        let text = text.map_err(|error| ImportError::File(path.clone(), error))?;
        toml::from_str(&text).map_err(|error| ImportError::Facts(path, error))
    }

    /// Removes the defaults that depend on the collecting machine or on the resource name.
    fn remove_from(&self, agent: &mut Agent) {
        let entries = self.agent.iter().filter(|entry| entry.name == agent.name);
        for entry in entries {
            for parameter in &mut agent.parameters {
                if entry.defaults.iter().any(|name| *name == parameter.name) {
                    parameter.default = None;
                }
            }
        }
    }
}

/// Reads a metadata folder, and groups its agents by source package and version.
pub fn releases(folder: &Path) -> Result<Vec<Release>, ImportError> {
    let path = folder.join(PACKAGE_INDEX);
    let list = fs::read_to_string(&path).map_err(|error| ImportError::File(path, error))?;
    let unstable = UnstableDefaults::read()?;
    let mut releases: BTreeMap<(&str, &str), Vec<PackagedAgent>> = BTreeMap::new();
    for line in list.lines() {
        let fields: Vec<_> = line.split('\t').collect();
        let [file, package, source, version] = fields[..] else {
            return Err(ImportError::Line(line.to_owned()));
        };
        // Prevent path traversal: `file` is read relative to the folder, and `source` names the output file.
        if !is_valid_package_name(source) || file.split('/').any(|part| matches!(part, "" | "..")) {
            return Err(ImportError::Line(line.to_owned()));
        }
        let name = Agent::name_of_file(Path::new(file));
        let name = name.ok_or_else(|| ImportError::Line(line.to_owned()))?;
        let path = folder.join(file);
        let bytes = fs::read(&path).map_err(|error| ImportError::File(path.clone(), error))?;
        let printed = SourceFile::from_bytes(file, bytes);
        let printed = printed.map_err(|error| ImportError::Text(path.clone(), error))?;
        let agent = Agent::from_metadata(&name, &printed);
        let mut agent = agent.map_err(|error| ImportError::Xml(path.clone(), error))?;
        let reload = ReloadMetadata::parse(&printed);
        let reload = reload.map_err(|error| ImportError::Xml(path, error))?;
        unstable.remove_from(&mut agent);
        let release = releases.entry((source, version)).or_default();
        release.push(PackagedAgent {
            package: package.to_owned(),
            metadata: agent,
            reload,
        });
    }
    let releases = releases.into_iter();
    Ok(releases
        .map(|((source, version), agents)| Release {
            source: source.to_owned(),
            version: version.to_owned(),
            agents,
        })
        .collect())
}

/// Returns whether `name` is a plausible package name, which is then also safe as a file name.
fn is_valid_package_name(name: &str) -> bool {
    let fit = |c: char| c.is_ascii_alphanumeric() || matches!(c, '+' | '-' | '.' | '_');
    name.starts_with(|c: char| c.is_ascii_alphanumeric()) && name.chars().all(fit)
}

/// Returns the path and new contents of a package's catalogue file after adding or updating the agents in `release`.
/// Agents of that version that are not in `release` are kept.
pub fn import(facts: &Path, release: &Release) -> Result<(PathBuf, String), ImportError> {
    let path = facts.join(format!("{}.toml", release.source));
    let mut package = match fs::read_to_string(&path) {
        Ok(text) => {
            toml::from_str(&text).map_err(|error| ImportError::Facts(path.clone(), error))?
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => Package {
            source: release.source.clone(),
            ..Package::default()
        },
        Err(error) => return Err(ImportError::File(path, error)),
    };
    rows::remove(&mut package, release);
    rows::add(&mut package, release);
    let text = to_toml(&package)?;
    Ok((path, text))
}

/// Serializes a package as TOML with one row per line, which keeps diffs small.
fn to_toml(package: &Package) -> Result<String, ImportError> {
    let mut lines = vec![
        FILE_HEADER.to_owned(),
        format!("source = {}", toml_value(&package.source)?),
        format!("versions = {}", toml_value(&package.versions)?),
    ];
    for agent in &package.agent {
        lines.push(format!("\n[[agent]]\nname = {}", toml_value(&agent.name)?));
        lines.push(format!("packages = {}", toml_value(&agent.packages)?));
        if !agent.versions.is_empty() {
            lines.push(format!("in = {}", toml_value(&agent.versions)?));
        }
        lines.push(format!("parameters = {}", toml_array(&agent.parameters)?));
        lines.push(format!("actions = {}", toml_array(&agent.actions)?));
    }
    lines.push(String::new());
    Ok(lines.join("\n"))
}

fn toml_array(rows: &[impl serde::Serialize]) -> Result<String, ImportError> {
    if rows.is_empty() {
        return Ok("[]".to_owned());
    }
    let rows: Result<Vec<_>, _> = rows.iter().map(toml_value).collect();
    Ok(format!("[\n  {},\n]", rows?.join(",\n  ")))
}

fn toml_value(value: &impl serde::Serialize) -> Result<String, toml::ser::Error> {
    let mut text = String::new();
    value.serialize(toml::ser::ValueSerializer::new(&mut text))?;
    Ok(text)
}
