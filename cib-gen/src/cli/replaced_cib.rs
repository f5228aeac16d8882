//! Protects the CIB that the output is likely to replace: that of the `cibadmin` in the pipe, or else this machine's.

use cib_lint::system::cibadmin::{self, LiveError};
use cib_lint::system::pipe_reader::Cibadmin;
use cib_model::{Cluster, SourceFile, parse};

use super::message::Failure;
use crate::base::status::erased_state;
use crate::diagnostic::error::force_advice;
use crate::diagnostic::message::{Kind, Message};
use crate::emit::Format;
use crate::review::{DELETES_CONFIGURATION, STATUS_MISSING};

const ADD_BASE: &str = "add `--live` to add the fencing to this cluster, or `--new` to write a configuration that has only the fencing";

/// Checks an output that was made without a base. Fails if it is likely to replace a configuration with resources, and
/// returns a warning if it only ignores one.
pub(super) fn check_new_configuration(
    format: Format,
    is_printed: bool,
) -> Result<Option<Message>, Failure> {
    let consequence = if format.replaces_configuration() {
        "a new configuration would delete all its resources and nodes"
    } else {
        "these changes assume an empty configuration"
    };
    let refusal = |reason, help: &str| {
        let message = format!("{reason}: {consequence}");
        Failure::refusal(DELETES_CONFIGURATION, message, help.to_owned())
    };

    let reader = is_printed.then(Cibadmin::find).flatten();
    if let Some(reader) = reader.as_ref().filter(|reader| reader.replaces()) {
        let reason = match reader.query().and_then(has_resources) {
            Some(false) => return Ok(None),
            Some(true) => "`cibadmin` would replace a cluster with resources",
            None => "`cibadmin` would replace a CIB that cib-gen cannot read",
        };
        let help = "add `--live` for the running cluster, or `--base FILE` for a `CIB_file`; \
            to replace everything with a configuration that has only the fencing, add `--new`";
        return Err(refusal(reason.to_owned(), help));
    }

    let reason = match cibadmin::query().map(has_resources) {
        Err(error @ LiveError::TimedOut) => error.to_string(),
        Ok(Some(false)) | Err(_) => return Ok(None),
        Ok(_) => "`cibadmin --query` shows a cluster with resources".to_owned(),
    };
    if format == Format::Configuration || reader.is_some() {
        return Err(refusal(reason, ADD_BASE));
    }
    let text = format!("{reason}, and this output ignores it: {ADD_BASE}");
    let warning = Message::new(Kind::Warning, text, None);
    Ok(Some(warning.with_rule("gen/cluster-ignored")))
}

/// Checks a whole CIB that was made from a base without a status. Fails if a pipe would erase the state of a cluster.
pub(super) fn check_missing_status(base: &SourceFile) -> Result<(), Failure> {
    let Some(reader) = Cibadmin::find().filter(Cibadmin::replaces_status) else {
        return Ok(());
    };
    let erased = reader.query().and_then(|bytes| {
        let base = parse(base).ok()?;
        with_cluster(bytes, |target| erased_state(target, &base.cib))
    });
    let message = match erased {
        Some(None) => return Ok(()),
        Some(Some(state)) => {
            format!("`cibadmin` would erase {state}, because the base has no status")
        }
        None => {
            "the base has no status, and `cibadmin` would replace a CIB that cib-gen cannot read: \
            that can erase its tickets, shutdown locks or remote node states"
                .to_owned()
        }
    };
    let help = format!(
        "use `--format patch` with `cibadmin --patch --xml-pipe`, which keeps the status; {}",
        force_advice(&[STATUS_MISSING])
    );
    Err(Failure::refusal(STATUS_MISSING, message, help))
}

fn has_resources(cib: Vec<u8>) -> Option<bool> {
    with_cluster(cib, |cluster| !cluster.resources().is_empty())
}

/// Calls `read` with the cluster of a CIB. `None` if the bytes are no CIB.
fn with_cluster<T>(cib: Vec<u8>, read: impl FnOnce(&Cluster<'_>) -> T) -> Option<T> {
    let source = SourceFile::from_bytes("the running cluster", cib).ok()?;
    let parsed = parse(&source).ok()?;
    Some(read(&Cluster::new(&parsed, None)))
}
