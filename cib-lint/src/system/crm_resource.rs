//! Reads the metadata of installed agents with `crm_resource --show-metadata`.

use std::panic::resume_unwind;
use std::time::Duration;
use std::{io, thread};

use cib_model::facts::Agent;
use cib_model::input::SourceError;
use cib_model::{SourceFile, XmlError};

use crate::system::agent_name::is_safe_agent_name;
use crate::system::process;

/// Timeout for an agent, which normally answers within a tenth of a second.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The number of agents queried in parallel. Each spends most of its time starting an interpreter.
const MAX_PARALLEL: usize = 4;

/// The error if `crm_resource` cannot be run at all.
#[derive(Debug, thiserror::Error)]
#[error("cannot run crm_resource, which asks installed agents for their metadata: {0}")]
pub(crate) struct NotAsked(io::Error);

/// The reason why an installed agent has no usable metadata.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub(crate) enum NoMetadata {
    /// The name is not a valid agent name, so `crm_resource` was not run.
    #[error("does not have a valid name")]
    Name,
    /// The agent does not exist, or it fails.
    #[error("is not installed here or has no metadata")]
    Refused,
    /// The agent did not answer in time.
    #[error("did not print its metadata within {} seconds", TIMEOUT.as_secs())]
    TimedOut,
    /// The output of the agent is not text.
    #[error("does not print metadata: its output {0}")]
    NoText(#[from] SourceError),
    /// The output of the agent is not metadata.
    #[error("does not print metadata: {0}")]
    Foreign(#[from] XmlError),
}

/// The name of an agent, and the result of querying it.
type Asked = (String, Result<Agent, NoMetadata>);

/// Queries the named agents for their metadata, and returns the results in the same order. Only `ocf` and `stonith`
/// agents are queried, because other classes do not describe themselves.
///
/// This runs each agent, as the cluster does when it needs the metadata.
///
/// # Errors
///
/// [`NotAsked`] if Pacemaker is not installed.
pub(crate) fn ask(names: &[String]) -> Result<Vec<Asked>, NotAsked> {
    let asked: Vec<_> = names
        .iter()
        .filter(|name| provides_metadata(name))
        .collect();

    let mut answers = Vec::new();
    for names in asked.chunks(MAX_PARALLEL) {
        let metadata: Vec<_> = thread::scope(|scope| {
            let threads: Vec<_> = names
                .iter()
                .map(|name| scope.spawn(|| metadata(name)))
                .collect();
            let threads = threads.into_iter();
            threads
                .map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic)))
                .collect()
        });

        for (name, metadata) in names.iter().zip(metadata) {
            answers.push(((*name).clone(), metadata?));
        }
    }
    Ok(answers)
}

fn metadata(name: &str) -> Result<Result<Agent, NoMetadata>, NotAsked> {
    if !is_safe_agent_name(name) {
        return Ok(Err(NoMetadata::Name));
    }
    let arguments = ["--show-metadata", name];
    let answer =
        process::run_as_daemon("crm_resource", arguments, b"", TIMEOUT).map_err(NotAsked)?;
    Ok(match answer {
        None => Err(NoMetadata::TimedOut),
        Some(answer) if !answer.status.success() => Err(NoMetadata::Refused),
        Some(answer) => read(name, answer.stdout),
    })
}

fn read(name: &str, printed: Vec<u8>) -> Result<Agent, NoMetadata> {
    let printed = SourceFile::from_bytes(name, printed)?;
    let agent = Agent::from_metadata(name, &printed)?;
    // For a missing cluster-glue plugin, Pacemaker invents metadata without parameters (tested with 2.1.5).
    if name.starts_with("stonith:external/") && agent.parameters.is_empty() {
        return Err(NoMetadata::Refused);
    }
    Ok(agent)
}

fn provides_metadata(name: &str) -> bool {
    name.starts_with("ocf:") || name.starts_with("stonith:")
}
