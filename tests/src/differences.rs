//! The cases in which the product is known to differ from Pacemaker, each with its reason.
//!
//! A comparison fails on a difference that is not listed, and on a listed case that agrees. The folder `tests/differences/` has the
//! text of each known difference, so a new fault cannot hide in a listed case. `UPDATE=1` records the texts.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{env, fs, thread};

use crate::release::pacemaker_release;
use crate::sample_size::sample_or_full;
use crate::skip::announce;

/// Cases that differ for one reason.
#[derive(Debug)]
pub struct Known {
    /// Why the answers differ.
    pub reason: &'static str,
    /// The start of the Pacemaker versions with which they differ, such as `3.` or `2.1.`. Empty for all.
    pub release: &'static str,
    /// The names of the cases.
    pub cases: &'static [&'static str],
}

/// The results of one comparison: for each case, the descriptions of its differences.
#[derive(Debug, Default)]
pub struct Differences(BTreeMap<String, BTreeSet<String>>);

impl Differences {
    /// Records a case that was compared. If a name repeats, the case differs if any of its results does.
    pub fn add(&mut self, case: &str, difference: Option<String>) {
        let result = self.0.entry(case.to_owned()).or_default();
        result.extend(difference);
    }

    /// Checks that exactly the known cases differ. Known cases that were not compared in this run are ignored.
    ///
    /// # Panics
    ///
    /// If they do not, or if nothing was compared.
    #[track_caller]
    pub fn assert_known(&self, known: &[Known]) {
        assert!(!self.0.is_empty(), "nothing was compared");
        let release = pacemaker_release().to_string();
        let unexpected = self.unexpected(known, &release);
        assert!(
            unexpected.is_empty(),
            "with Pacemaker {release}:\n{}",
            unexpected.join("\n")
        );
        self.assert_recorded(&recording(&release));
    }

    /// Like [`assert_known`](Self::assert_known), for a comparison that runs all its cases.
    ///
    /// # Panics
    ///
    /// Also if a known case no longer exists.
    #[track_caller]
    pub fn assert_all_known(&self, known: &[Known]) {
        for case in known.iter().flat_map(|known| known.cases) {
            assert!(
                self.0.contains_key(*case),
                "`{case}` is listed, but was not compared"
            );
        }
        self.assert_known(known);
    }

    #[track_caller]
    fn assert_recorded(&self, path: &Path) {
        let recorded = fs::read_to_string(path).unwrap_or_default();
        let new = self.unrecorded(&recorded);
        if new.is_empty() {
            return;
        }

        if env::var_os("UPDATE").is_some() {
            let is_compared = |line: &str| {
                self.0
                    .contains_key(line.split('\t').next().unwrap_or_default())
            };
            let mut lines = self.unrecorded("");
            lines.extend(
                recorded
                    .split_inclusive('\n')
                    .filter(|line| !is_compared(line))
                    .map(str::to_owned),
            );
            lines.sort();
            assert!(
                fs::write(path, lines.concat()).is_ok(),
                "cannot write {}",
                path.display()
            );
        } else if recorded.is_empty() {
            announce(
                "the texts of the known differences",
                &format!("{}, which `UPDATE=1` writes", path.display()),
            );
        } else {
            assert_eq!(new, [""; 0], "a listed case differs in a new way");
        }
    }

    /// Returns a line for each difference that a recording lacks.
    fn unrecorded(&self, recorded: &str) -> Vec<String> {
        let mut lines = Vec::new();
        for (case, differences) in &self.0 {
            lines.extend(differences.iter().map(|text| {
                format!(
                    "{case}\t{}\n",
                    text.split_whitespace().collect::<Vec<_>>().join(" ")
                )
            }));
        }
        lines.retain(|line| !recorded.contains(line));
        lines
    }

    fn unexpected(&self, known: &[Known], release: &str) -> Vec<String> {
        let known = known.iter().filter(|it| release.starts_with(it.release));
        let unexpected = self.0.iter().filter_map(|(case, difference)| {
            let listed = known.clone().find(|it| it.cases.contains(&case.as_str()));
            match (difference.first(), listed) {
                (Some(difference), None) => Some(format!("`{case}` differs: {difference}")),
                (None, Some(it)) => Some(format!("`{case}` agrees, but is listed: {}", it.reason)),
                _ => None,
            }
        });
        unexpected.collect()
    }
}

/// Returns the file for the running test, whose thread has its name.
fn recording(release: &str) -> PathBuf {
    let test = thread::current()
        .name()
        .unwrap_or_default()
        .replace("::", "-");
    assert!(
        !test.is_empty(),
        "check the differences on the thread of the test"
    );
    let name = format!("{test}-{release}{}.tsv", sample_or_full("", "-full"));
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("differences")
        .join(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn second_fault_of_a_listed_case_is_not_recorded() {
        let mut results = Differences::default();
        results.add("listed", Some("old".to_owned()));
        results.add("listed", Some("new".to_owned()));
        assert_eq!(results.unrecorded("listed\told\n"), ["listed\tnew\n"]);
    }

    #[test]
    fn unlisted_difference_and_listed_agreement_are_unexpected() {
        let known = [Known {
            reason: "why",
            release: "3.",
            cases: &["listed", "repaired", "not run"],
        }];
        let mut results = Differences::default();
        for (case, differs) in [
            ("listed", true),
            ("new", true),
            ("repaired", false),
            ("right", false),
        ] {
            results.add(case, differs.then(|| "how".to_owned()));
        }
        assert_eq!(
            results.unexpected(&known, "3.0.0"),
            [
                "`new` differs: how",
                "`repaired` agrees, but is listed: why"
            ]
        );
        assert_eq!(
            results.unexpected(&known, "2.1.5"),
            ["`listed` differs: how", "`new` differs: how"]
        );
    }
}
