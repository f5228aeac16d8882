//! `cib-gen SPEC`: a configuration, new or merged into what is there.

use std::io::{self, IsTerminal as _};

use cib_lint::system::diff;
use cib_model::SourceFile;
use clap::ColorChoice;

use crate::cli::arguments::GenerateArguments;
use crate::cli::message::{Failure, Messages, colored, secrets};
use crate::cli::{findings, summary};
use crate::generate::generate;
use crate::generate::output::Generated;

/// The configuration, or what changes in it. What else there is to say goes to stderr.
pub(in crate::cli) fn run(
    arguments: &GenerateArguments,
    color: ColorChoice,
    messages: &mut Messages,
) -> Result<Vec<u8>, Failure> {
    arguments.check_output()?;
    let files = arguments.cluster.read(arguments.source.files())?;
    let surroundings = files.surroundings(arguments.pacemaker);
    let path = arguments.cluster.base.as_ref();
    arguments.output.check_base(path, surroundings.base)?;
    let (spec, file) = arguments.source.read(&surroundings)?;
    let spec = arguments.allowed(spec);
    let generated = generate(&spec, &surroundings)
        .map_err(|error| Failure::located(error, file.as_ref(), &surroundings))?;
    let secrets = secrets(file.as_ref(), &surroundings);
    let findings = findings::of_concern(&generated, surroundings.corosync);
    if let Some(error) = findings.iter().find(|finding| finding.is_refusal) {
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
        let color = colored(color, io::stdout().is_terminal());
        diff_of(surroundings.base, &generated, color).into_bytes()
    } else {
        let text = arguments
            .output
            .text(&generated, surroundings.base, messages);
        let text = text.map_err(|error| Failure::located(error, file.as_ref(), &surroundings))?;
        arguments.output.deliver(text, surroundings.base)?
    };
    if !arguments.quiet {
        for (heading, text) in summary::lines(&generated, &surroundings) {
            messages.summary(heading, text, &secrets);
        }
    }
    Ok(output)
}

/// Without a base all is new.
fn diff_of(base: Option<&SourceFile>, generated: &Generated, color: bool) -> String {
    let nothing = SourceFile::new("/dev/null", "");
    let name = base.map_or("generated", SourceFile::name);
    let after = SourceFile::new(name, generated.configuration.as_str());
    diff::unified(base.unwrap_or(&nothing), &after, color)
}
