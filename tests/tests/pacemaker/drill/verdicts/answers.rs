//! The answers of monitoring and `diff`, from this build or from another one.

use std::ffi::OsString;
use std::fs;

use cib_lint::compare::{self, DiffReport};
use cib_lint::status::{self, StatusOptions, StatusReport};
use cib_lint::{Config, Linter, Project};
use cib_model::SourceFile;
use cib_model::value::DateTime;
use cib_tests::run::Invocation;
use serde_json::Value;

#[derive(Debug)]
pub(super) enum Build {
    This,
    /// The path of another `cib-lint`.
    Other(OsString),
}

/// The line of `status --format nagios`.
pub(super) struct Check(pub(super) String);

/// The report of `diff --format json`.
pub(super) struct Review(pub(super) Value);

impl Build {
    pub(super) fn check(&self, cib: &str) -> Check {
        if let Self::Other(program) = self {
            return Check(output(program, &["status", "--format=nagios"], &[cib]));
        }
        let source = SourceFile::new("cib.xml", cib);
        let options = StatusOptions::at(DateTime::from_epoch_seconds(1_900_000_000));
        let report = Project::load(&[source], &Config::live(), |project| {
            StatusReport::of_project(project, &options)
        });
        let report = report.unwrap().unwrap();
        let mut line = Vec::new();
        status::nagios(Ok(&report), &mut line).unwrap();
        Check(String::from_utf8(line).unwrap())
    }

    /// Compares a CIB with a new one, or with the result of a script.
    pub(super) fn review(&self, old: &str, new: &str) -> Review {
        if let Self::Other(program) = self {
            let json = output(program, &["diff", "--format=json"], &[old, new]);
            return Review(serde_json::from_str(&json).unwrap());
        }
        let [old, new] = [old, new].map(|text| [SourceFile::new(file_name(text), text)]);
        let report = DiffReport::new(&old, &new, &Linter::new(Config::default())).unwrap();
        let mut json = Vec::new();
        compare::json(&report, &mut json).unwrap();
        Review(serde_json::from_slice(&json).unwrap())
    }
}

impl Check {
    /// Returns the state, such as `OK`.
    pub(super) fn state(&self) -> &str {
        self.0.split(' ').nth(1).unwrap()
    }

    /// Returns whether the check claims more than a risk, or more services without failover than `healthy` does.
    pub(super) fn claims_loss(&self, healthy: &Self) -> bool {
        !matches!(self.state(), "OK" | "WARNING")
            || self.without_failover() > healthy.without_failover()
    }

    fn without_failover(&self) -> Option<usize> {
        let (_, rest) = self.0.split_once("services_without_failover=")?;
        rest.split(';').next()?.parse().ok()
    }
}

impl Review {
    /// Returns whether `--fail-on regression,unknown` accepts the change.
    pub(super) fn passes(&self) -> bool {
        self.0["regression"] == false && self.0["known"] == true
    }

    /// Returns whether the report claims that a service goes down, or does not know.
    pub(super) fn claims_loss(&self) -> bool {
        let mut worse = self.0["worse"].as_array().unwrap().iter();
        self.0["known"] == false
            || worse.any(|item| item["kind"] == "outage" || item["kind"] == "interruption")
    }
}

fn file_name(text: &str) -> &'static str {
    if text.starts_with('<') {
        "cib.xml"
    } else {
        "change.sh"
    }
}

fn output(program: &OsString, arguments: &[&str], inputs: &[&str]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let mut invocation = Invocation::new(program).args(arguments);
    for (number, text) in inputs.iter().enumerate() {
        let path = folder.path().join(format!("{number}-{}", file_name(text)));
        fs::write(&path, text).unwrap();
        invocation = invocation.arg(path);
    }
    invocation.run().unwrap().stdout
}
