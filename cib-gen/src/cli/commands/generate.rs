//! `cib-gen SPEC`: generates a configuration, or merges fencing into an existing one.

use std::io::{self, IsTerminal as _};

use crate::cli::summary::effects;
use cib_lint::system::diff;
use cib_model::SourceFile;
use clap::ColorChoice;

use crate::base::context::ClusterContext;
use crate::cli::arguments::GenerateArguments;
use crate::cli::message::{Failure, Messages, input_secrets, use_color};
use crate::cli::{cluster, findings, summary};
use crate::emit::Format;
use crate::generate::generate;
use crate::generate::output::Generated;

/// Returns the configuration or its diff, for stdout. Notes and the summary go to stderr.
pub(in crate::cli) fn run(
    arguments: &GenerateArguments,
    color: ColorChoice,
    messages: &mut Messages,
) -> Result<Vec<u8>, Failure> {
    arguments.check_output()?;
    let files = arguments.cluster.read(arguments.source.files())?;
    let context = files.context(arguments.pacemaker);
    let path = arguments.cluster.base.as_ref();
    arguments.output.check_base(path, context.base)?;
    let (spec, file) = arguments.source.read(&context)?;
    let spec = arguments.apply_merge_flags(spec);
    let generated = generate(&spec, &context)
        .map_err(|error| Failure::from_input_error(error, file.as_ref(), &context))?;
    let secrets = input_secrets(file.as_ref(), &context);
    let findings = findings::relevant_findings(&generated, context.corosync);
    if let Some(error) = findings.iter().find(|finding| finding.is_fatal) {
        return Err(Failure::Refused {
            message: format!("the result would have an error: {}", error.message),
            help: error.help.clone(),
            place: error.place.clone(),
            reason: None,
        });
    }
    if context.base.is_none() && arguments.output.format == Format::Configuration && !arguments.new
    {
        cluster::check_no_resources_at_risk()?;
    }
    for note in &generated.plan.notes {
        messages.note(note, &secrets);
    }
    for finding in &findings {
        messages.finding(finding);
    }
    let output = if arguments.diff {
        let color = use_color(color, io::stdout().is_terminal());
        render_diff(context.base, &generated, color).into_bytes()
    } else {
        let text = arguments
            .output
            .render_result(&generated, context.base, messages);
        let text =
            text.map_err(|error| Failure::from_input_error(error, file.as_ref(), &context))?;
        arguments.output.write_or_return(text, context.base)?
    };
    if !arguments.quiet {
        for (heading, text) in summary_lines(arguments, &generated, &context) {
            messages.summary(heading, text, &secrets);
        }
    }
    Ok(output)
}

/// Returns the summary, with the lines that depend on the output format.
fn summary_lines(
    arguments: &GenerateArguments,
    generated: &Generated,
    context: &ClusterContext<'_>,
) -> Vec<summary::Line> {
    let mut lines = summary::summary_lines(generated, context);
    if context.base.is_none() {
        let note = arguments.output.note_without_base();
        lines.extend(note.map(|note| ("note", note.to_owned())));
    }
    if arguments.diff {
        lines.extend(effects::lines(generated, context.base, arguments.pacemaker));
    }
    lines
}

/// Returns a unified diff from the base to the result. Without a base, every line is new.
fn render_diff(base: Option<&SourceFile>, generated: &Generated, color: bool) -> String {
    let nothing = SourceFile::new("/dev/null", "");
    let name = base.map_or("generated", SourceFile::name);
    let after = SourceFile::new(name, generated.configuration.as_str());
    diff::unified(base.unwrap_or(&nothing), &after, color)
}
