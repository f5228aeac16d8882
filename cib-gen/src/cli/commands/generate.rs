//! `cib-gen SPEC`: generates a configuration, or merges fencing into an existing one.

use std::io::{self, IsTerminal as _};

use crate::cli::summary::effects;
use cib_lint::system::diff;
use cib_model::SourceFile;
use clap::ColorChoice;

use crate::cli::arguments::GenerateArguments;
use crate::cli::message::{Failure, Messages, input_secrets, use_color};
use crate::cli::{findings, summary};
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
        let mut lines = summary::summary_lines(&generated, &context);
        if arguments.diff {
            lines.extend(effects::lines(
                &generated,
                context.base,
                arguments.pacemaker,
            ));
        }
        for (heading, text) in lines {
            messages.summary(heading, text, &secrets);
        }
    }
    Ok(output)
}

/// Returns a unified diff from the base to the result. Without a base, every line is new.
fn render_diff(base: Option<&SourceFile>, generated: &Generated, color: bool) -> String {
    let nothing = SourceFile::new("/dev/null", "");
    let name = base.map_or("generated", SourceFile::name);
    let after = SourceFile::new(name, generated.configuration.as_str());
    diff::unified(base.unwrap_or(&nothing), &after, color)
}
