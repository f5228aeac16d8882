//! Loads the metadata of agents from folders.

use crate::report::hints;
use crate::text::sanitize::plain;
use cib_model::SourceFile;
use cib_model::facts::Agent;
use cib_model::input::SourceError;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

/// An error in a directory of agent metadata.
#[derive(Debug, thiserror::Error)]
pub(crate) enum FolderError {
    #[error("cannot read {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("{name} {reason}{EXPECTED}")]
    NotText { name: String, reason: SourceError },
    #[error("{name}:{line}:{column}: {reason}{EXPECTED}")]
    NoMetadata {
        name: String,
        line: u32,
        column: u32,
        reason: String,
    },
    #[error("the path {name} does not tell which agent this describes{EXPECTED}")]
    UnknownAgentName { name: String },
    #[error(
        "{name} contains no agent metadata{EXPECTED}; use --{} for the agents that are installed here",
        hints::INSTALLED_AGENTS
    )]
    Empty { name: String },
}

const EXPECTED: &str = " (expected: ocf/PROVIDER/TYPE.xml, stonith/TYPE.xml and stonith/external/TYPE.xml, each as \
                        `crm_resource --show-metadata` prints it)";

/// The maximum directory depth of metadata files, as in `ocf/PROVIDER` and `stonith/external`.
const MAX_DEPTH: usize = 2;

/// Returns the agents by name. A later folder wins.
pub(crate) fn load_folders(folders: &[PathBuf]) -> Result<BTreeMap<String, Agent>, FolderError> {
    let mut agents = BTreeMap::new();
    for folder in folders {
        for agent in load_folder(folder)? {
            agents.insert(agent.name.clone().into_owned(), agent);
        }
    }
    Ok(agents)
}

/// Loads all agent metadata in a directory.
fn load_folder(folder: &Path) -> Result<Vec<Agent>, FolderError> {
    let mut files = Vec::new();
    collect_xml_files(folder, MAX_DEPTH, &mut files)?;
    if files.is_empty() {
        return Err(FolderError::Empty {
            name: display_path(folder),
        });
    }
    files.iter().map(|file| load_file(file)).collect()
}

/// Collects the XML files of a directory in name order, descending at most `deeper` levels.
fn collect_xml_files(
    folder: &Path,
    deeper: usize,
    files: &mut Vec<PathBuf>,
) -> Result<(), FolderError> {
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let entries = entries.map_err(|reason| unreadable(folder, reason))?;
    let mut paths: Vec<_> = entries.into_iter().map(|entry| entry.path()).collect();
    paths.sort();

    for path in paths {
        if path.is_dir() {
            if deeper > 0 {
                collect_xml_files(&path, deeper - 1, files)?;
            }
        } else if path.extension().is_some_and(|extension| extension == "xml")
            && !is_special_file(&path)
        {
            files.push(path);
        }
    }
    Ok(())
}

/// Returns whether the path is a special file, such as a pipe, which would block when read. A dangling link is not
/// special.
fn is_special_file(path: &Path) -> bool {
    path.metadata().is_ok_and(|metadata| !metadata.is_file())
}

fn load_file(file: &Path) -> Result<Agent, FolderError> {
    // The agent name comes from the directory names, which a relative path such as `--agents .` lacks.
    let whole = std::path::absolute(file).map_err(|reason| unreadable(file, reason))?;
    let agent = Agent::name_of_file(&whole);
    let agent = agent.ok_or_else(|| FolderError::UnknownAgentName {
        name: display_path(file),
    })?;
    let bytes = File::open(file).and_then(cib_model::input::read_limited);
    let bytes = bytes.map_err(|reason| unreadable(file, reason))?;
    let printed = SourceFile::from_bytes(file.to_string_lossy(), bytes);
    let printed = printed.map_err(|reason| FolderError::NotText {
        name: display_path(file),
        reason,
    })?;
    Agent::from_metadata(&agent, &printed).map_err(|error| {
        let place = printed.position(error.span.start());
        FolderError::NoMetadata {
            name: display_path(file),
            line: place.line,
            column: place.column,
            reason: plain(&error.message).into_owned(),
        }
    })
}

fn display_path(path: &Path) -> String {
    plain(&path.to_string_lossy()).into_owned()
}

fn unreadable(path: &Path, reason: io::Error) -> FolderError {
    FolderError::Unreadable {
        name: display_path(path),
        reason,
    }
}
