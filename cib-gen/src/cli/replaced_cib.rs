//! Protects the CIB that the output is likely to replace: that of the `cibadmin` in the pipeline, or else this machine's.

mod merged;
mod new_configuration;

use cib_lint::system::output_stream::OutputStream;
use cib_lint::system::pipeline::Pipeline;
use cib_model::{Cluster, SourceFile, parse};

use super::arguments::GenerateArguments;
use super::message::{Failure, Messages};
use super::output::Destination;
use crate::review::Reviewed;

/// What is known about the answer of the `cibadmin` in the pipeline.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    /// Its CIB has a higher version than the result, so it exits with 103.
    Rejects,
    MayAccept,
}

/// Fails if the output is likely to delete something. Adds the warnings about lesser risks, and about forced ones.
pub(super) fn check(
    arguments: &GenerateArguments,
    base: Option<&SourceFile>,
    reviewed: &mut Reviewed,
) -> Result<Answer, Failure> {
    match (base, arguments.output.destination()) {
        (None, destination) if !arguments.new => {
            let pipeline = match destination {
                Destination::Stream(stream) => Pipeline::of(stream),
                Destination::File(_) => Pipeline::default(),
            };
            if let Some(warning) = new_configuration::check(arguments.output.format, &pipeline)? {
                reviewed.add_warning(warning);
            }
            Ok(Answer::MayAccept)
        }
        (Some(base), Destination::Stream(stream)) if !arguments.diff && !arguments.check => {
            merged::check(stream, base, reviewed, arguments)
        }
        _ => Ok(Answer::MayAccept),
    }
}

/// Keeps crm from loading the missing output of a failed run as an empty configuration.
pub(super) fn stop_crm(messages: &mut Messages) {
    match Pipeline::of(OutputStream::STDOUT).stop_crm() {
        Some(true) => messages.remark("crm was stopped, because it would have replaced the configuration with an empty one"),
        Some(false) => messages.warning(
            "crm could not be stopped, and may replace the configuration with an empty one: check `crm configure show`",
        ),
        None => {}
    }
}

/// Calls `read` with the cluster of a CIB. `None` if the bytes are no CIB.
fn with_cluster<T>(cib: Vec<u8>, read: impl FnOnce(&Cluster<'_>) -> T) -> Option<T> {
    let source = SourceFile::from_bytes("the running cluster", cib).ok()?;
    let parsed = parse(&source).ok()?;
    Some(read(&Cluster::new(&parsed, None)))
}
