//! Builds the JSON responses that the web page displays.

use std::io;

use cib_lint::compare::{self, DiffReport};
use cib_lint::drill::{self, DrillReport};
use cib_lint::fencing::{FencingReport, Timeouts};
use cib_lint::status::{StatusOptions, StatusReport};
use cib_lint::{Area, Config, Linter, input, render};
use cib_lint::{Project, show::Overview};
use cib_model::SourceFile;
use cib_model::value::DateTime;
use serde::Serialize;

#[derive(Serialize)]
struct Answer {
    /// Notes about the input, such as unreadable files and which files were selected.
    notes: Vec<String>,
    /// The lint report, or `None` if there is nothing to check.
    report: Option<Report>,
}

#[derive(Serialize)]
struct Report {
    html: String,
    markdown: String,
}

#[derive(Serialize)]
struct Comparison {
    notes: Vec<String>,
    /// The report, or `None` if the files cannot be compared.
    diff: Option<Diff>,
}

#[derive(Serialize)]
struct Diff {
    text: String,
    markdown: String,
}

/// Compares two configurations, and returns the JSON response.
pub(crate) fn compare(
    old: Vec<(String, Vec<u8>)>,
    new: Vec<(String, Vec<u8>)>,
    now: DateTime,
) -> Vec<u8> {
    const WIDTH: usize = 90;
    let (old, new) = (input::read(old), input::read(new));
    let mut notes = [old.notes, new.notes].concat();
    let is_complete = !old
        .not_checked
        .iter()
        .chain(&new.not_checked)
        .any(|it| it.cause.is_unread());
    let mut config = Config::default();
    config.now = Some(now);
    let report = DiffReport::new(&old.sources, &new.sources, &Linter::new(config));
    let report = report.map_err(|error| notes.push(error.to_string())).ok();
    let unread = report.iter().flat_map(|it| &it.not_checked);
    notes.extend(unread.map(ToString::to_string));
    let diff = report.filter(|_| is_complete).map(|report| Diff {
        text: text(|out| compare::text(&report, false, WIDTH, out)),
        markdown: text(|out| compare::markdown(&report, out)),
    });
    json(&Comparison { notes, diff })
}

/// Lints the files. Returns the decoded sources and the JSON response.
pub(crate) fn about(files: Vec<(String, Vec<u8>)>, now: DateTime) -> (Vec<SourceFile>, Vec<u8>) {
    let input::Inputs {
        sources,
        notes,
        not_checked,
        ..
    } = input::read(files);
    let report = (!sources.is_empty()).then(|| {
        let mut config = saved_cib_config();
        config.now = Some(now);
        let mut review = Linter::new(config.clone()).review(&sources);
        review.not_checked.splice(..0, not_checked);
        let mut clusters = Project::load_each(&sources, &config, |project| {
            let mut reports = render::ClusterReports::new(FencingReport::of_project(project)?);
            reports.overview = Some(Overview::of(project));
            reports.timeouts = Some(Timeouts::new(
                project.cluster,
                project.companions,
                project.hosts,
            ));
            Some(reports)
        });
        let statuses = Project::load_each(&sources, &Config::default(), |project| {
            StatusReport::of_project(project, &StatusOptions::at(now)).ok()
        });
        for (reports, status) in clusters.iter_mut().zip(statuses) {
            if let Some(reports) = reports {
                reports.status = status;
            }
        }
        let mut options = render::HtmlOptions::default();
        options.clusters = &clusters;
        options.is_body_only = true;
        Report {
            html: text(|out| render::html_review(&review, &sources, &options, out)),
            markdown: text(|out| render::markdown_review(&review, out)),
        }
    });
    let answer = json(&Answer { notes, report });
    (sources, answer)
}

/// Simulates failures, and returns a JSON array with an HTML report or `null` for each file.
pub(crate) fn drills(sources: &[SourceFile]) -> Vec<u8> {
    let drills =
        Project::load_each(sources, &saved_cib_config(), DrillReport::of_project).into_iter();
    let drills = drills.map(|it| it.map(|report| text(|out| drill::html(&report, out))));
    json(&drills.collect::<Vec<_>>())
}

/// Returns the default settings without the status rules, as the command has them without `--live`: a saved status is out of date.
fn saved_cib_config() -> Config {
    let mut config = Config::default();
    config.rules.retain(|rule| rule.area != Area::Status);
    config
}

/// Serializes a response. This cannot fail for strings and lists of strings.
fn json(answer: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(answer).unwrap_or_default()
}

fn text(write: impl FnOnce(&mut Vec<u8>) -> io::Result<()>) -> String {
    let mut out = Vec::new();
    // Writing to memory does not fail.
    let _ = write(&mut out);
    String::from_utf8_lossy(&out).into_owned()
}
