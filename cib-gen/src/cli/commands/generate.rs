//! `cib-gen SPEC`: generates a configuration, or merges fencing into an existing one.

use std::io::{self, IsTerminal as _};

use cib_lint::system::diff;
use cib_model::SourceFile;
use clap::ColorChoice;

use crate::base::context::ClusterContext;
use crate::cli::arguments::GenerateArguments;
use crate::cli::message::{Failure, Messages, input_secrets, use_color};
use crate::cli::summary::effects;
use crate::cli::{new_configuration, summary};
use crate::emit::Format;
use crate::generate::output::Generated;
use crate::review::{ReviewOptions, Reviewed, generate_reviewed};

const APPLY_AT_ONCE: &str = "if `cibadmin` exits with 103, the cluster has changed and nothing was applied: run cib-gen \
    again with `--live`. To apply the result later, use `--format patch`";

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
    // A preview applies nothing, so it shows the harm instead of refusing it.
    let options = ReviewOptions {
        force: arguments.reach.force || arguments.diff,
        format: arguments.output.format,
        ..ReviewOptions::default()
    };
    let reviewed = generate_reviewed(&spec, &context, options)
        .map_err(|error| Failure::from_input_error(error, file.as_ref(), &context))?;
    if context.base.is_none() && !arguments.new {
        new_configuration::check(arguments.output.format, messages)?;
    }

    let generated = &reviewed.generated;
    let secrets = input_secrets(file.as_ref(), &context);

    for note in &generated.plan.notes {
        messages.note(note, &secrets);
    }
    for finding in &reviewed.findings {
        messages.finding(finding);
    }

    if let Some(problem) = &reviewed.overridden
        && !arguments.reach.force
    {
        messages.warning("without `--diff`, cib-gen refuses this change");
        messages.help(&problem.help().unwrap_or_default());
    }

    let output = if arguments.diff {
        let color = use_color(color, io::stdout().is_terminal());
        render_diff(context.base, generated, color).into_bytes()
    } else {
        let text = arguments
            .output
            .render_result(generated, context.base, messages);
        let text =
            text.map_err(|error| Failure::from_input_error(error, file.as_ref(), &context))?;
        arguments.output.write_or_return(text, context.base)?
    };
    if !arguments.quiet {
        for (heading, text) in summary_lines(arguments, &reviewed, &context) {
            messages.summary(heading, text, &secrets);
        }
    }
    Ok(output)
}

/// Returns the summary, with the lines that depend on the output format.
fn summary_lines(
    arguments: &GenerateArguments,
    reviewed: &Reviewed,
    context: &ClusterContext<'_>,
) -> Vec<summary::Line> {
    let mut lines = summary::summary_lines(reviewed, context);
    if context.base.is_none() {
        let note = arguments.output.note_without_base();
        lines.extend(note.map(|note| ("note", note.to_owned())));
    }
    if let Some(comparison) = &reviewed.comparison {
        if arguments.diff {
            lines.extend(effects::lines(comparison, reviewed.safety));
        } else if arguments.output.format == Format::Xml {
            lines.push(("apply", APPLY_AT_ONCE.to_owned()));
        }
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
