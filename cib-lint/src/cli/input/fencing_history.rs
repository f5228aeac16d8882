//! Reads the fencing history from a file, or from the running cluster.

use std::path::Path;
use std::time::Duration;

use cib_model::cluster::FencingHistory;
use cib_model::{Cluster, SourceFile, parse};

use super::{Input, Inputs};
use crate::cli::CommandResult;
use crate::input::{self, Note};
use crate::linter::config::FencerAnswer;
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::system::live_cib;
use crate::system::process;
use crate::text::sanitize::plain;

/// A fencer that does not answer must not delay the report for long.
const TIMEOUT: Duration = Duration::from_secs(5);
const ARGUMENTS: [&str; 4] = ["--history", "*", "--verbose", "--output-as=xml"];

pub(in crate::cli) fn from_file(path: &Path) -> CommandResult<FencingHistory> {
    let input = Input::from_path(path);
    let source = input::decode(&input.name(), input.bytes()?)?;
    FencingHistory::parse(source.text()).ok_or_else(|| {
        let name = plain(source.name());
        format!("{name} has no fencing history; save one with `crm_mon --output-as=xml`").into()
    })
}

/// Queries the fencer of this machine, unless cibadmin reads another CIB. The error is the reason for a failure.
pub(in crate::cli) fn from_cluster() -> Option<Result<FencingHistory, String>> {
    (!live_cib::is_other()).then(|| {
        let answer = process::run("stonith_admin", ARGUMENTS, TIMEOUT);
        let answer = answer.map_err(|error| format!("cannot be run: {error}"))?;
        let answer = answer.ok_or("did not answer in time")?;
        let history = FencingHistory::parse(&String::from_utf8_lossy(&answer.stdout));
        history.ok_or_else(|| "reports an error".to_owned())
    })
}

/// Returns the history that belongs to the only cluster of the inputs: from its archive, or from the running fencer. If
/// that does not answer, the inputs get a note.
pub(in crate::cli) fn of_inputs(inputs: &mut Inputs) -> FencerAnswer {
    let [files] = &inputs.clusters[..] else {
        return FencerAnswer::NotAsked;
    };
    if let Some(history) = &inputs.fencing_history {
        return FencerAnswer::History(history.clone());
    }

    let mut live = files.iter().filter(|file| file.input == Input::Live);
    if !live.any(|file| may_have_fenced(&file.source)) {
        return FencerAnswer::NotAsked;
    }
    match from_cluster() {
        Some(Ok(history)) => FencerAnswer::History(history),
        Some(Err(reason)) => {
            let message = format!("no earlier fencing has failed; `stonith_admin` {reason}");
            let entry = NotChecked::new(Cause::Assumed, Input::Live.name(), message);
            inputs
                .notes
                .push(Note::NotChecked(entry.about(Topic::History)));
            FencerAnswer::Unreadable
        }
        None => FencerAnswer::NotAsked,
    }
}

/// Returns whether a file is the CIB of a running cluster in which fencing is not disabled.
fn may_have_fenced(source: &SourceFile) -> bool {
    parse(source).is_ok_and(|parsed| {
        let cluster = Cluster::new(&parsed, None);
        !cluster.node_statuses().is_empty() && cluster.fencing_enabled() != Some(false)
    })
}
