//! Builds the JSON responses that the web page displays.

use std::io;

use cib_lint::compare::{self, DiffReport};
use cib_lint::drill::DrillReport;
use cib_lint::fencing::{FencingReport, Timeouts};
use cib_lint::input::UniqueFile;
use cib_lint::render::ClusterReports;
use cib_lint::status::{StatusOptions, StatusReport};
use cib_lint::{Area, Config, Linter, Review, input, render};
use cib_lint::{Project, show::Overview};
use cib_model::SourceFile;
use cib_model::input::FileKind;
use cib_model::value::DateTime;
use serde::Serialize;

#[derive(Serialize)]
struct Answer<'c> {
    /// Notes about the input, such as unreadable files and which files were selected.
    notes: &'c [String],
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
    summary: String,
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
    let has_corosync = |sources: &[SourceFile]| {
        sources
            .iter()
            .any(|source| FileKind::of(source) == Some(FileKind::Corosync))
    };
    if has_corosync(&old.sources) != has_corosync(&new.sources) {
        notes.push("corosync.conf is not compared, because only one side has it: open it before you press Compare".to_owned());
    }
    let is_complete = !old
        .not_checked
        .iter()
        .chain(&new.not_checked)
        .any(|it| it.cause.is_unread());
    let mut config = Config::default();
    config.now = Some(now);
    config.lacks_options = true;
    let report = DiffReport::new(&old.sources, &new.sources, &Linter::new(config));
    let report = report.map_err(|error| notes.push(error.to_string())).ok();
    let unread = report.iter().flat_map(|it| &it.not_checked);
    notes.extend(unread.map(ToString::to_string));
    let diff = report.filter(|_| is_complete).map(|report| Diff {
        summary: report.summary(),
        text: text(|out| compare::text(&report, false, WIDTH, out)),
        markdown: text(|out| compare::markdown(&report, out)),
    });
    json(&Comparison { notes, diff })
}

/// Returns a JSON array with the [kind](UniqueFile) of each file, or `null`.
pub(crate) fn kinds(files: Vec<(String, Vec<u8>)>) -> Vec<u8> {
    let files = files.into_iter();
    let kinds: Vec<_> = files
        .map(|(name, bytes)| UniqueFile::of(&name, bytes))
        .collect();
    json(&kinds)
}

/// The files of a cluster with their findings.
pub(crate) struct Checked {
    sources: Vec<SourceFile>,
    notes: Vec<String>,
    config: Config,
    review: Review,
    clusters: Vec<Option<ClusterReports>>,
    has_drills: bool,
}

impl Checked {
    /// Lints the files. The slower drills are left to [`add_drills`](Self::add_drills).
    pub(crate) fn new(files: Vec<(String, Vec<u8>)>, now: DateTime) -> Self {
        let input::Inputs {
            sources,
            notes,
            not_checked,
            ..
        } = input::read(files);
        let mut config = saved_cib_config();
        config.now = Some(now);
        let mut review = Linter::new(config.clone()).review(&sources);
        review.not_checked.splice(..0, not_checked);

        let mut clusters = Project::load_each(&sources, &config, |project| {
            let mut reports = ClusterReports::new(FencingReport::of_project(project)?);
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
        Self {
            sources,
            notes,
            config,
            review,
            clusters,
            has_drills: false,
        }
    }

    /// Simulates the failures in each cluster.
    pub(crate) fn add_drills(&mut self) {
        let drills = Project::load_each(&self.sources, &self.config, DrillReport::of_project);
        for (reports, drill) in self.clusters.iter_mut().zip(drills) {
            if let Some(reports) = reports {
                reports.drill = drill;
            }
        }
        self.has_drills = true;
    }

    /// Returns the JSON response.
    pub(crate) fn answer(&self) -> Vec<u8> {
        let mut options = render::HtmlOptions::default();
        options.clusters = &self.clusters;
        options.shows_drills = self.has_drills;
        options.is_body_only = true;
        let report = (!self.sources.is_empty()).then(|| Report {
            html: text(|out| render::html_review(&self.review, &self.sources, &options, out)),
            markdown: text(|out| render::markdown_review(&self.review, out)),
        });
        json(&Answer {
            notes: &self.notes,
            report,
        })
    }
}

/// Returns the default settings without the status rules, as the command has them without `--live`: a saved status is out of date.
fn saved_cib_config() -> Config {
    let mut config = Config::default();
    config.lacks_options = true;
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
