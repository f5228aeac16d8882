//! Keeps an output that was made without a base from replacing a configuration with resources.

use cib_lint::system::cibadmin::{self, LiveError};
use cib_lint::system::pipeline::Pipeline;

use super::with_cluster;
use crate::cli::message::Failure;
use crate::diagnostic::message::{Kind, Message};
use crate::emit::Format;
use crate::review::DELETES_CONFIGURATION;

const ADD_BASE: &str = "add `--live` to add the fencing to this cluster, or `--new` to write a configuration that has only the fencing";

/// Fails if the output is likely to replace a configuration with resources. Returns a warning if it only ignores one.
pub(super) fn check(format: Format, pipeline: &Pipeline) -> Result<Option<Message>, Failure> {
    let is_replaced = pipeline.replacer().is_some();
    let consequence = if format.replaces_configuration() || is_replaced {
        "a new configuration would delete all its resources and nodes"
    } else {
        "these changes assume an empty configuration"
    };
    let refusal = |reason, help: &str| {
        let message = format!("{reason}: {consequence}");
        Failure::refusal(DELETES_CONFIGURATION, message, help.to_owned())
    };

    let reader = pipeline.cibadmin();
    if let Some(reader) = reader.as_ref().filter(|reader| !reader.runs_elsewhere()) {
        let reason = match reader.query().and_then(has_resources) {
            Some(false) => return Ok(None),
            Some(true) => "`cibadmin` would replace a cluster with resources",
            None => "`cibadmin` would replace a CIB that cib-gen cannot read",
        };
        if reader.replaces().is_some() {
            let help = "add `--live` for the running cluster, or `--base FILE` for a `CIB_file`; \
                to replace everything with a configuration that has only the fencing, add `--new`";
            return Err(refusal(reason.to_owned(), help));
        }
    }

    let reason = match cibadmin::query().map(has_resources) {
        Err(error @ LiveError::TimedOut) => error.to_string(),
        Ok(Some(false)) | Err(_) => return Ok(None),
        Ok(_) => "`cibadmin --query` shows a cluster with resources".to_owned(),
    };
    // No tool loads JSON.
    let may_be_loaded =
        is_replaced || reader.is_some() || (pipeline.has_ssh() && format != Format::Json);
    if format == Format::Configuration || may_be_loaded {
        return Err(refusal(reason, ADD_BASE));
    }
    let text = format!("{reason}, and this output ignores it: {ADD_BASE}");
    let warning = Message::new(Kind::Warning, text, None);
    Ok(Some(warning.with_rule("gen/cluster-ignored")))
}

fn has_resources(cib: Vec<u8>) -> Option<bool> {
    with_cluster(cib, |cluster| !cluster.resources().is_empty())
}
