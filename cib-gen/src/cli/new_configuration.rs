//! Protects the cluster on this machine from a configuration that was written without a base.

use std::fs;
use std::path::Path;

use cib_lint::system::cibadmin::{self, LiveError};
use cib_model::{Cluster, Parsed, SourceFile, parse};

use super::message::Failure;
use super::output::stdout_pipe;
use crate::diagnostic::message::{Kind, Message};
use crate::emit::Format;
use crate::review::DELETES_CONFIGURATION;

const HELP: &str = "add `--live` to add the fencing to this cluster, or `--new` to write a configuration that has only the fencing";

/// Returns a warning if a cluster with resources runs on this machine. Fails if the output is likely to replace its configuration.
pub(super) fn check(format: Format) -> Result<Option<Message>, Failure> {
    let Some(reason) = resources_at_risk() else {
        return Ok(None);
    };
    if format == Format::Configuration || is_piped_to_cibadmin() {
        return Err(Failure::Refused {
            ids: vec![DELETES_CONFIGURATION.to_owned()],
            message: format!(
                "{reason}: a new configuration would delete all its resources and nodes"
            ),
            help: Some(HELP.to_owned()),
            place: None,
            reason: None,
        });
    }
    let text = format!("{reason}, and this output ignores it: {HELP}");
    Ok(Some(
        Message::new(Kind::Warning, text, None).with_rule("gen/cluster-ignored"),
    ))
}

/// Returns a reason if a cluster answers on this machine and has resources, or if that cannot be determined in time.
fn resources_at_risk() -> Option<String> {
    let bytes = match cibadmin::query() {
        Ok(bytes) => bytes,
        Err(error @ LiveError::TimedOut) => return Some(error.to_string()),
        Err(_) => return None,
    };
    let has_no_resources = |parsed: Parsed<'_>| Cluster::new(&parsed, None).resources().is_empty();
    let source = SourceFile::from_bytes("the running cluster", bytes);
    if source.is_ok_and(|source| parse(&source).is_ok_and(has_no_resources)) {
        return None;
    }
    Some("`cibadmin --query` shows a cluster with resources".to_owned())
}

/// Whether stdout is a pipe that `cibadmin` reads. Only root sees the pipes of other users.
fn is_piped_to_cibadmin() -> bool {
    let Some(stdout) = stdout_pipe() else {
        return false;
    };
    let is_reader = |process: &Path| {
        fs::read_to_string(process.join("comm")).is_ok_and(|name| name.trim_end() == "cibadmin")
            && fs::read_link(process.join("fd/0")).is_ok_and(|stdin| stdin == stdout)
    };

    fs::read_dir("/proc")
        .is_ok_and(|entries| entries.flatten().any(|entry| is_reader(&entry.path())))
}
