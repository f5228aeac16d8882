//! `cib-lint checksum`: the guard of a plan. It reads no settings, so that its result is the same on every machine.

use cib_model::diff::checksum;

use crate::cli::args::LintArgs;
use crate::cli::args::diff::ChecksumArgs;
use crate::cli::output::{self, Stream};
use crate::cli::{CommandResult, EXIT_CLEAN, input};
use crate::compare::CompareError;
use crate::input::UNPACK_LIMIT;
use crate::linter::Config;
use crate::linter::project::{Project, ensure_comparable};

pub(in crate::cli) fn run(args: &ChecksumArgs) -> CommandResult {
    let mut settings = LintArgs::for_paths(&[], UNPACK_LIMIT).settings;
    settings.no_config = true;
    let inputs = input::read(std::slice::from_ref(&args.path), false, &settings);
    inputs.print_notes();
    let sources: Vec<_> = inputs
        .into_files()
        .into_iter()
        .map(|file| file.source)
        .collect();
    ensure_comparable(&sources).map_err(CompareError::from)?;
    let sum = Project::load(&sources, &Config::default(), |project| {
        checksum(project.cluster.parsed(), &args.ignore)
    })?;
    output::print(Stream::Stdout, |out| writeln!(out, "{sum}"))?;
    Ok(EXIT_CLEAN)
}
