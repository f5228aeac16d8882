//! The options that every command with a report has.

use std::path::{Path, PathBuf};

use clap::ValueEnum;

#[derive(Debug, Clone, clap::Args)]
pub(in crate::cli) struct ReportArgs<F: ValueEnum + Send + Sync + 'static> {
    /// Write the report to FILE instead of printing it; with FORMAT, as in `json:report.json`, in addition. Can be repeated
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
                format.or_else(|| format_by_extension(path)).unwrap_or(main),
                path,
            )
        })
    }

    pub(in crate::cli) fn formats(&self, main: F) -> impl Iterator<Item = F> {
        self.files(main).map(|(format, _)| format).chain([main])
    }

    pub(in crate::cli) fn prints(&self) -> bool {
        self.output.iter().all(|(format, _)| format.is_some())
    }
}

/// Other extensions, such as `json` and `xml`, can mean several formats.
fn format_by_extension<F: ValueEnum>(path: &Path) -> Option<F> {
    let extension = path
        .extension()?
        .to_str()
        .filter(|name| matches!(*name, "html" | "svg"))?;
    F::from_str(extension, false).ok()
}

fn destination<F: ValueEnum>(text: &str) -> Result<(Option<F>, PathBuf), String> {
    // One letter before the colon is a drive.
    let parts = text
        .split_once(':')
        .filter(|(word, _)| word.len() > 1 && word.chars().all(|c| c.is_ascii_alphabetic()));
    let Some((format, path)) = parts else {
        return Ok((None, text.into()));
    };
    if path.is_empty() {
        return Err("write FORMAT:FILE, such as `json:report.json`".to_owned());
    }
    let format = F::from_str(format, false).map_err(|_| {
        let names: Vec<_> = F::value_variants()
            .iter()
            .filter_map(F::to_possible_value)
            .map(|value| format!("`{}`", value.get_name()))
            .collect();
        format!("unknown format; use one of {}", names.join(", "))
    })?;
    Ok((Some(format), path.into()))
}
