//! Writes the reports on several clusters as one text, or as one line of JSON each.

use std::io::{self, Write};

use clap::ValueEnum;
use serde_json::{Value, json};

use super::Answer;
use super::selection::{Fleet, FoundCluster, may_hide_cluster};
use crate::cli::args::report::ReportArgs;
use crate::cli::args::{ClusterArgs, Color};
use crate::cli::output::{self, Access};
use crate::cli::{CommandResult, EXIT_ERROR};
use crate::input::Note;
use crate::render::TerminalOptions;
use crate::report::outcome::Outcome;
use crate::text::sanitize::plain;
use crate::text::terminal::{Page, Style, pad, visible_width};

/// The name of a cluster, and its report or the reason why it has none.
type Entry<'a, F> = (String, Result<Answer<'a, F>, String>);

fn format_name(format: &impl ValueEnum) -> String {
    let value = format.to_possible_value();
    value.map_or_default(|value| value.get_name().to_owned())
}

impl Fleet {
    /// Fails for a format other than text and JSON, and for `question`: an argument that only one cluster can answer.
    pub(in crate::cli::commands) fn check_request<F: ValueEnum + Copy + Send + Sync>(
        &self,
        (args, main): (&ReportArgs<F>, F),
        question: Option<&str>,
    ) -> CommandResult<()> {
        let mut formats = args.formats(main).map(|format| format_name(&format));
        let format = formats.find(|name| name != "text" && name != "json");
        let format = format.map(|name| format!("the format `{name}`"));
        let Some(request) = question.or(format.as_deref()) else {
            return Ok(());
        };

        let mut homes = self.clusters.iter().filter_map(|it| it.home.as_ref());
        let example = homes
            .next()
            .map_or_default(|home| format!(", such as `{}`", plain(&home.to_string_lossy())));
        Err(format!("{request} needs one cluster, but found several; name one{example}").into())
    }

    /// Calls `report` for each cluster that could be read, writes all answers, and returns the worst exit status.
    pub(in crate::cli::commands) fn run<'a, F: ValueEnum + Copy + Send + Sync>(
        self,
        args: &ClusterArgs,
        destinations: (&ReportArgs<F>, F),
        color: Color,
        report: impl Fn(FoundCluster) -> CommandResult<Answer<'a, F>>,
    ) -> CommandResult {
        self.rest.print_notes_if(|note| !may_hide_cluster(note));
        let (unread, skipped): (Vec<_>, Vec<_>) =
            self.rest.notes.into_iter().partition(may_hide_cluster);

        let mut entries = Vec::new();
        for mut cluster in self.clusters {
            let name = cluster.name.clone();
            cluster.inputs.print_notes_if(|note| !note.is_unread());
            let notes = cluster.inputs.notes.iter().filter(|note| note.is_unread());
            let errors: Vec<_> = notes.map(Note::to_string).collect();
            let answer = if errors.is_empty() {
                cluster.inputs.notes.extend_from_slice(&skipped);
                report(cluster).map_err(|error| error.to_string())
            } else {
                Err(errors.join("\n"))
            };
            entries.push((name, answer));
        }
        for entry in unread.iter().filter_map(Note::entry) {
            entries.push((entry.file.clone(), Err(entry.to_string())));
        }

        // The results come last on a terminal.
        for (name, answer) in &mut entries {
            *name = name.trim_start_matches("./").to_owned();
            print_remarks(name, answer);
        }
        super::write(
            destinations,
            (&[&args.paths[..], &self.paths].concat(), &args.settings),
            Access::LikeInputs,
            color,
            |format, look, out| match &*format_name(&format) {
                "json" => write_json(&entries, format, look, out),
                _ => write_text(&entries, format, look, out),
            },
        )?;
        let statuses = entries.iter().map(|(_, answer)| exit_status(answer));
        Ok(statuses.max().unwrap_or(EXIT_ERROR))
    }
}

fn exit_status<F>(answer: &Result<Answer<'_, F>, String>) -> u8 {
    answer.as_ref().map_or(EXIT_ERROR, |it| it.exit_status)
}

fn print_remarks<F>(name: &str, answer: &Result<Answer<'_, F>, String>) {
    match answer {
        Ok(answer) => {
            for remark in &answer.remarks {
                output::print_message(&format_args!("{}: {remark}", plain(name)));
            }
        }
        Err(error) => output::print_messages(&error.lines().collect::<Vec<_>>()),
    }
}

fn write_text<F: Copy>(
    entries: &[Entry<'_, F>],
    format: F,
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (name, answer) in entries {
        if let Ok(answer) = answer {
            writeln!(out, "==> {} <==\n", plain(name))?;
            (answer.write)(format, look, out)?;
            writeln!(out)?;
        }
    }

    let widths = entries.iter().map(|(name, _)| visible_width(&plain(name)));
    let column = widths.max().unwrap_or_default() + 2;
    let mut page = Page::new(look.color, look.width);
    page.line(0, "==> Summary <==", Style::Normal);
    page.blank_line();
    for (name, answer) in entries {
        let result = match answer {
            Ok(answer) => answer.result_line.clone(),
            Err(error) => format!("Incomplete: {}", error.lines().next().unwrap_or_default()),
        };
        let style = match exit_status(answer) {
            0 => Style::Normal,
            _ => Style::Bad,
        };
        page.line(0, &(pad(&plain(name), column) + &result), style);
    }
    page.write(out)
}

fn write_json<F: Copy>(
    entries: &[Entry<'_, F>],
    format: F,
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (name, answer) in entries {
        let mut document: Value = match answer {
            Ok(answer) => {
                let mut bytes = Vec::new();
                (answer.write)(format, look, &mut bytes)?;
                serde_json::from_slice(&bytes)?
            }
            Err(error) => json!({ "outcome": Outcome::Incomplete, "error": error }),
        };
        document["input"] = name.as_str().into();
        writeln!(out, "{document}")?;
    }
    Ok(())
}
