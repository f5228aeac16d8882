//! Keeps a merged result from overwriting what its base does not have.

use cib_lint::system::output_stream::OutputStream;
use cib_lint::system::pipeline::{Cibadmin, Pipeline, Replacer, Scope};
use cib_model::secrets::Secrets;
use cib_model::text::truncated_list;
use cib_model::{Cluster, SourceFile, parse};

use super::{Answer, with_cluster};
use crate::base::overwritten::overwritten_parts;
use crate::base::status::overwritten_state;
use crate::base::version;
use crate::cli::arguments::GenerateArguments;
use crate::cli::message::Failure;
use crate::diagnostic::error::force_advice;
use crate::diagnostic::message::{Kind, Message};
use crate::diagnostic::note::Note;
use crate::emit::Format;
use crate::review::{BASE_DIFFERS, DELETES_CONFIGURATION, Reviewed, STATUS_MISSING};

/// The maximum number of overwritten objects and values that a message lists.
const MAX_PARTS: usize = 30;

/// Something that `cibadmin --replace` would destroy.
struct Loss {
    id: &'static str,
    message: String,
    help: &'static str,
}

/// Fails if a program that reads the stream would delete something. A refusal that is forced becomes a warning.
pub(super) fn check(
    stream: OutputStream,
    base: &SourceFile,
    reviewed: &mut Reviewed,
    arguments: &GenerateArguments,
) -> Result<Answer, Failure> {
    let format = arguments.output.format;
    // No tool takes these formats for a whole configuration.
    if matches!(format, Format::Patch | Format::Pcs | Format::Json) {
        return Ok(Answer::MayAccept);
    }

    let pipeline = Pipeline::of(stream);
    check_crm(&pipeline, format)?;
    match pipeline.cibadmin() {
        Some(reader) if format.replaces_configuration() => {
            check_cibadmin(&reader, base, reviewed, arguments)
        }
        _ => Ok(Answer::MayAccept),
    }
}

fn check_cibadmin(
    reader: &Cibadmin<'_>,
    base: &SourceFile,
    reviewed: &mut Reviewed,
    arguments: &GenerateArguments,
) -> Result<Answer, Failure> {
    let format = arguments.output.format;
    let result = reviewed.generated.document_file.clone();
    let (Some(scope), Ok(base), Ok(result)) = (reader.replaces(), parse(base), parse(&result))
    else {
        return Ok(Answer::MayAccept);
    };
    let base = Cluster::new(&base, None);
    let result = Cluster::new(&result, None);
    let has_states = !base.node_statuses().is_empty();
    // The cluster rejects the result if anything has changed since `--live` has read it.
    if arguments.cluster.live && has_states {
        return Ok(Answer::MayAccept);
    }

    // What this pipe does takes the place of the general warning.
    let needs_status = reviewed.remove_note(&Note::StatusMissing);
    let replaces_status = format == Format::Xml && scope != Scope::Configuration;
    let may_differ = scope == Scope::Whole && !arguments.cluster.live;
    if !replaces_status && !may_differ {
        return Ok(Answer::MayAccept);
    }

    let mut losses = Vec::new();
    let answer = reader.query().and_then(|bytes| {
        with_cluster(bytes, |target| {
            let state = overwritten_state(target, &base).filter(|_| replaces_status);
            if !has_states {
                losses.extend(state.as_deref().map(erased));
            }
            // `cibadmin` compares only the versions of whole documents.
            let is_compared = format == Format::Xml && scope == Scope::Whole;
            if is_compared && version::of(result.cib) < version::of(target.cib) {
                return Answer::Rejects;
            }
            if may_differ && !target.resources().is_empty() {
                let state = state.filter(|_| has_states);
                losses.extend(overwritten(target, &base, &result, state));
            }
            Answer::MayAccept
        })
    });
    if answer.is_none() {
        if replaces_status && needs_status {
            losses.push(may_erase());
        }
        // A running cluster counts each change of its status, and a tool that edits a file starts again at 0.
        let may_be_edited = has_states && version::of(base.cib)[2] == 0;
        if may_differ && may_be_edited && arguments.cluster.has_base_file() {
            losses.push(may_overwrite());
        }
    }

    for Loss { id, message, help } in losses {
        if !arguments.reach.forces(id) {
            let help = format!("{help}; {}", force_advice(&[id]));
            return Err(Failure::refusal(id, message, help));
        }
        reviewed.add_warning(Message::new(Kind::Warning, message, None).with_rule(id));
    }
    Ok(answer.unwrap_or(Answer::MayAccept))
}

/// Fails if crm would replace the configuration with only the changes, or with a format that it cannot read.
fn check_crm(pipeline: &Pipeline, format: Format) -> Result<(), Failure> {
    match pipeline.replacer() {
        None | Some(Replacer::Pcs) => Ok(()),
        Some(Replacer::CrmXml) if format.replaces_configuration() => Ok(()),
        Some(Replacer::CrmText | Replacer::CrmXml) => Err(Failure::refusal(
            DELETES_CONFIGURATION,
            "crm would delete all other resources, because it does not get a whole configuration in its syntax".to_owned(),
            "use `--format crmsh` with `crm configure load update -`".to_owned(),
        )),
    }
}

const USE_PATCH: &str =
    "use `--format patch` with `cibadmin --patch --xml-pipe`, which keeps the status";

fn erased(state: &str) -> Loss {
    Loss {
        id: STATUS_MISSING,
        message: format!("`cibadmin` would erase {state}, because the base has no status"),
        help: USE_PATCH,
    }
}

fn may_erase() -> Loss {
    Loss {
        id: STATUS_MISSING,
        message:
            "the base has no status, and `cibadmin` would replace a CIB that cib-gen cannot read: \
            that can erase its tickets, shutdown locks or remote node states"
                .to_owned(),
        help: USE_PATCH,
    }
}

const USE_LIVE: &str = "if you have edited the base, first push your edits with `pcs cluster cib-push FILE diff-against=ORIGINAL`; \
    then run cib-gen with `--live` instead of `--base`";

fn overwritten(
    target: &Cluster<'_>,
    base: &Cluster<'_>,
    result: &Cluster<'_>,
    state: Option<String>,
) -> Option<Loss> {
    let settings = overwritten_parts(target, base, result);
    let settings = settings.iter().map(ToString::to_string);
    let parts: Vec<_> = state.into_iter().chain(settings).collect();
    if parts.is_empty() {
        return None;
    }
    let parts = truncated_list(parts.iter(), MAX_PARTS);
    let mut message = format!("`cibadmin` would overwrite what the base does not have: {parts}");
    Secrets::of([target.parsed().source]).hide_in_message(&mut message);
    Some(Loss {
        id: BASE_DIFFERS,
        message,
        help: USE_LIVE,
    })
}

fn may_overwrite() -> Loss {
    Loss {
        id: BASE_DIFFERS,
        message: "the base may have been edited offline, and `cibadmin` would replace a CIB that cib-gen cannot read: \
            that can overwrite the changes made in the cluster since the export"
            .to_owned(),
        help: USE_LIVE,
    }
}
