//! Damages one line or value of a healthy cluster at a time, and compares the lint with the program that reads it.
//!
//! `CIB_SWEEPS=1` takes all variants.

mod corosync;
mod devices;
mod values;

use std::collections::BTreeMap;
use std::fs;

use crate::command::{Report, text};

/// What the real program does with a variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Judgement {
    Accepted,
    Refused,
    /// It looks at the value only later, or the result depends on the machine, as for a missing file.
    Open,
}

/// One damaged cluster, with both answers.
struct Variant {
    /// The agent or daemon.
    program: &'static str,
    damage: String,
    judgement: Judgement,
    /// The core checks that must not pass if the program refuses, the nearest first.
    checks: &'static [&'static str],
    report: Report,
}

impl Variant {
    fn is_missed(&self) -> bool {
        self.judgement == Judgement::Refused
            && (self.report.code == 0 || self.checks.iter().any(|check| self.passes(check)))
    }

    fn passes(&self, check: &str) -> bool {
        self.report.core_check(check)["result"] == "passed"
    }

    fn has_untrue_error(&self) -> bool {
        let mut alarms = self.report.alarms();
        self.judgement == Judgement::Accepted && alarms.any(|alarm| alarm["severity"] == "error")
    }
}

fn lint(cib: &str, corosync_conf: &str) -> Report {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("cib.xml"), cib).unwrap();
    fs::write(folder.path().join("corosync.conf"), corosync_conf).unwrap();
    Report::of_lint(folder.path())
}

/// Prints the counts for each program, and fails for each wrong answer.
fn assert_agreement(variants: &[Variant]) {
    let mut by_program: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let mut wrong = Vec::new();
    for variant in variants {
        by_program.entry(variant.program).or_default().push(variant);
        if variant.is_missed() || variant.has_untrue_error() {
            let alarms = variant.report.alarms();
            let rules: Vec<_> = alarms.map(|alarm| text(&alarm["rule"])).collect();
            wrong.push(format!(
                "{}: {}: {:?}, but {rules:?}",
                variant.program, variant.damage, variant.judgement
            ));
        }
    }

    for (program, own) in by_program {
        let count = |counts: fn(&Variant) -> bool| own.iter().filter(|one| counts(one)).count();
        println!(
            "{program}: {} variants; {} refused, {} missed ({} with exit 0, {} more by the nearest check); {} accepted, {} with an error",
            own.len(),
            count(|variant| variant.judgement == Judgement::Refused),
            count(Variant::is_missed),
            count(|variant| variant.is_missed() && variant.report.code == 0),
            count(|variant| variant.is_missed()
                && variant.report.code != 0
                && variant.passes(variant.checks[0])),
            count(|variant| variant.judgement == Judgement::Accepted),
            count(Variant::has_untrue_error),
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
