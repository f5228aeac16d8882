//! The options that every command with a report has.

use std::path::{Path, PathBuf};

use cib_model::text::comma_list;
use clap::ValueEnum;

use crate::system::output_stream::OutputStream;
use crate::text::sanitize::plain;

#[derive(Debug, Clone, clap::Args)]
pub(in crate::cli) struct ReportArgs<F: ValueEnum + Send + Sync + 'static> {
    /// Write the report to FILE instead of printing it; with FORMAT, as in `json:report.json`, in addition. `-` is standard output. Can be repeated
    #[arg(long, short, value_name = "[FORMAT:]FILE", value_parser = destination::<F>)]
    pub(in crate::cli) output: Vec<(Option<F>, PathBuf)>,
    /// Exit with 0 instead of 1; input that cannot be read still fails
    #[arg(long)]
    pub(in crate::cli) exit_zero: bool,
}

impl<F: ValueEnum + Send + Sync> Default for ReportArgs<F> {
    fn default() -> Self {
        Self {
            output: Vec::new(),
            exit_zero: false,
        }
    }
}

impl<F: ValueEnum + Copy + Send + Sync> ReportArgs<F> {
    /// Returns each file with its format. `main` is that of `--format`.
    pub(in crate::cli) fn files(&self, main: F) -> impl Iterator<Item = (F, &PathBuf)> {
        self.output.iter().map(move |(format, path)| {
            (
                format
                    .or_else(|| F::from_str(implied_format(path, &main)?, false).ok())
                    .unwrap_or(main),
                path,
            )
        })
    }

    pub(in crate::cli) fn formats(&self, main: F) -> impl Iterator<Item = F> {
        self.files(main).map(|(format, _)| format).chain([main])
    }

    /// Returns a note for each file whose extension promises a format that the command does not have.
    pub(in crate::cli) fn misnamed_files(&self, main: F) -> Vec<String> {
        let mut notes = Vec::new();
        for (format, path) in &self.output {
            if format.is_none()
                && let Some(name) = implied_format(path, &main)
                && F::from_str(name, false).is_err()
            {
                notes.push(format!(
                    "{} is not written as `{name}`: this command has only {}",
                    plain(&path.to_string_lossy()),
                    format_names::<F>()
                ));
            }
        }
        notes
    }

    /// Returns whether the main report is printed. It is not if an output takes its place.
    pub(in crate::cli) fn prints(&self) -> bool {
        let mut outputs = self.output.iter();
        outputs.all(|(format, path)| format.is_some() && !is_stdout(path))
    }
}

pub(in crate::cli) fn is_stdout(path: &Path) -> bool {
    path == Path::new("-") || OutputStream::named(path) == Some(OutputStream::STDOUT)
}

/// Returns the name of the format that the extension of a file selects.
fn implied_format(path: &Path, main: &impl ValueEnum) -> Option<&'static str> {
    let is_text = matches!(main.to_possible_value()?.get_name(), "text" | "concise");
    match path.extension()?.to_ascii_lowercase().to_str()? {
        "html" => Some("html"),
        "svg" => Some("svg"),
        // `--format gitlab -o report.json` and `--format mermaid -o graph.md` keep their formats.
        "json" if is_text => Some("json"),
        "sarif" if is_text => Some("sarif"),
        "md" if is_text => Some("markdown"),
        _ => None,
    }
}

fn format_names<F: ValueEnum>() -> String {
    let values = F::value_variants().iter().filter_map(F::to_possible_value);
    comma_list(values.map(|value| format!("`{}`", value.get_name())))
}

fn destination<F: ValueEnum>(text: &str) -> Result<(Option<F>, PathBuf), String> {
    // One letter before the colon is a drive.
    let parts = text
        .split_once(':')
        .filter(|(word, _)| word.len() > 1 && word.chars().all(|c| c.is_ascii_alphabetic()));
    let Some((format, path)) = parts else {
        if Path::new(text)
            .extension()
            .is_some_and(|extension| extension.eq_ignore_ascii_case("pdf"))
        {
            return Err("there is no PDF format: run `cib-lint -o report.html PATH`, and print that page from a browser".to_owned());
        }
        return Ok((None, text.into()));
    };
    if path.is_empty() {
        return Err("write FORMAT:FILE, such as `json:report.json`".to_owned());
    }

    let format = F::from_str(format, false)
        .map_err(|_| format!("unknown format; use one of {}", format_names::<F>()))?;
    Ok((Some(format), path.into()))
}
