//! The properties that every generated result must have.

use std::collections::BTreeSet;

use cib_gen::{ClusterContext, Format, Generated, Note};
use cib_lint::{Config, Linter, Severity};
use cib_model::{SourceFile, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::tools;
use proptest::prelude::*;

use super::bases::Recipe;
use super::documents::Documents;
use super::specs::RandomSpec;
use crate::bases::{generate, output};

/// The exit status of `cibadmin` for "Update was older than existing configuration".
const OLD: i32 = 103;

/// Rules that fire on leftovers of an earlier specification with another domain, host or kind of SBD. cib-gen keeps and
/// reports those.
const LEFTOVER_RULES: [&str; 4] = [
    "fence-board-shared",
    "fence-plug-shared",
    "fence-plugs-differ",
    "watchdog-timeout-with-sbd-disk",
];

type CheckResult = Result<(), TestCaseError>;

/// Checks all properties of the result. Discards the case if the specification conflicts with the base.
pub(crate) fn check_case(
    wanted: &RandomSpec,
    recipe: Option<&Recipe>,
    results: &Documents,
) -> CheckResult {
    let base = recipe.map(|recipe| SourceFile::new("base", recipe.document(&wanted.spec)));
    let context = ClusterContext {
        base: base.as_ref(),
        ..ClusterContext::default()
    };
    let made = generate(&wanted.spec, &context);
    let made = made.map_err(|error| TestCaseError::reject(error.to_string()))?;
    let case = Case {
        wanted,
        base: base.as_ref(),
        made: &made,
    };
    results.keep(&made.document);
    case.check_idempotent()?;
    case.check_no_new_findings()?;
    case.check_preserves_base()?;
    case.check_version_guard()?;
    case.check_placement()
}

struct Case<'c> {
    wanted: &'c RandomSpec,
    base: Option<&'c SourceFile>,
    made: &'c Generated,
}

impl Case<'_> {
    /// Formats the specification, base and result for a failure message.
    fn describe(&self) -> String {
        let base = self.base.map_or("none", SourceFile::text);
        format!(
            "--- specification\n{}\n--- base\n{base}\n--- result\n{}",
            self.wanted.text, self.made.document
        )
    }

    fn check_idempotent(&self) -> CheckResult {
        for text in [&self.made.document, &self.made.configuration] {
            let source = SourceFile::new("the result", text.as_str());
            let again = generate(&self.wanted.spec, &ClusterContext::of(&source));
            let again = again.map_err(|error| {
                TestCaseError::fail(format!("refused: {error}\n{}", self.describe()))
            })?;
            prop_assert_eq!(&again.edits, &[], "{}", self.describe());
        }
        Ok(())
    }

    /// Checks that the result has no errors or warnings that the base did not have.
    fn check_no_new_findings(&self) -> CheckResult {
        let before = self.base.map(|base| self.findings(base.text()));
        let before = before.unwrap_or_default();
        let after = self.findings(&self.made.document);
        let new: Vec<_> = after.difference(&before).collect();
        prop_assert!(new.is_empty(), "{:#?}\n{}", new, self.describe());
        Ok(())
    }

    fn findings(&self, text: &str) -> BTreeSet<String> {
        let mut config = Config::default();
        config.pacemaker = Some(self.made.plan.version);
        let report = Linter::new(config)
            .review(&[SourceFile::new("cib", text)])
            .report;
        let findings = report.findings();
        let findings = findings.filter(|finding| finding.severity > Severity::Info);
        let is_alone = self.wanted.spec.guests().len() == 1;
        let is_planned = |id: &str| self.made.plan.devices.iter().any(|device| device.id == id);
        let findings = findings.filter(|finding| match finding.rule.id {
            // Without a list of nodes, the new devices name them, which reveals a device of the base that none may use.
            "fence-device-unusable"
                if text.contains("<nodes/>") && !is_planned(&finding.subject.id) =>
            {
                false
            }
            // A single node has no peer that could fence it.
            "fence-device-unusable" => !is_alone,
            // Enabling fencing reveals the other nodes that the base cannot fence.
            "node-without-fencing" => {
                let mut guests = self.wanted.spec.guests().iter();
                !is_alone && guests.any(|it| it.node.eq_ignore_ascii_case(&finding.subject.id))
            }
            // The random specification gave a domain the name of another node, or a hypervisor most guests or no
            // second level. The command reports these.
            "fence-domain-of-another-node"
            | "fence-shared-hypervisor"
            | "quorum-depends-on-one-hypervisor" => false,
            // The specification requested this, and a note reports it.
            "priority-fencing-delay-without-priority" => {
                !self.made.plan.notes.contains(&Note::NoPriorities)
            }
            // An earlier device for a whole host can be left with one guest, which the specification no longer has.
            "fence-device-without-ban" => is_planned(&finding.subject.id),
            rule => !LEFTOVER_RULES.contains(&rule),
        });
        findings
            .map(|finding| format!("{}: {}", finding.rule.id, finding.message))
            .collect()
    }

    /// Checks that the base and the result are identical apart from cib-gen's own elements.
    fn check_preserves_base(&self) -> CheckResult {
        let Some(base) = self.base else { return Ok(()) };
        let mut text = self.made.configuration.clone();
        let edits = &self.made.edits;
        for (at, edit) in edits.iter().enumerate().rev() {
            let before = &edits[..at];
            let grown: usize = before.iter().map(|edit| edit.text.len()).sum();
            let gone: usize = before.iter().map(|edit| edit.span.range().len()).sum();
            let start = edit.span.range().start + grown - gone;
            text.replace_range(
                start..start + edit.text.len(),
                &base.text()[edit.span.range()],
            );
        }
        prop_assert_eq!(&text, base.text());
        let result = SourceFile::new("result", self.made.document.as_str());
        let [before, after] = [base, &result].map(|source| self.unmanaged_elements(source));
        prop_assert_eq!(before, after, "{}", self.describe());
        Ok(())
    }

    /// Returns the XML of all resources, constraints and levels that do not belong to a planned device.
    fn unmanaged_elements(&self, source: &SourceFile) -> Vec<String> {
        let parsed = parse(source).unwrap();
        let own = |id: &str| self.made.plan.devices.iter().any(|device| device.id == id);
        let mut others = Vec::new();
        for primitive in parsed.cib.primitives() {
            let id = primitive.id.as_ref().map_or("", |id| id.as_str());
            if !own(id) {
                // A guest that has moved leaves the host list of its earlier device. `existing/sequences.rs` tests that.
                let xml = primitive.to_xml("primitive");
                let lists = [
                    "hostlist",
                    "pcmk_host_map",
                    "pcmk_host_list",
                    "pcmk_delay_base",
                ]
                .map(|name| format!("id=\"{id}-{name}\""));
                others.push(
                    xml.lines()
                        .filter(|line| !lists.iter().any(|list| line.contains(list)))
                        .collect(),
                );
            }
        }
        for location in parsed.cib.locations() {
            // The device of an earlier host is no longer banned from a guest that has moved.
            let is_on_guest = location.node.as_ref().is_some_and(|node| {
                self.wanted
                    .spec
                    .guests()
                    .iter()
                    .any(|guest| guest.node.eq_ignore_ascii_case(node.as_str()))
            });
            let is_own = |id: &str| own(id) || (is_on_guest && id.starts_with("fence-host-"));
            if !location
                .rsc
                .as_ref()
                .is_some_and(|rsc| is_own(rsc.as_str()))
            {
                others.push(location.to_xml("rsc_location"));
            }
        }
        let planned = &self.made.plan.levels;
        for level in parsed.cib.fencing_levels() {
            let id = level.id.as_ref().map_or("", |id| id.as_str());
            if !planned.iter().any(|own| own.id == id) {
                others.push(level.to_xml("fencing-level"));
            }
        }
        // What only served the earlier host of a guest is removed, with a note.
        for note in &self.made.plan.notes {
            if let Note::Pruned { id } = note
                && id.starts_with("fence-")
            {
                others.retain(|xml: &String| !xml.contains(&format!("=\"{id}\"")));
            }
        }
        others
    }

    fn check_version_guard(&self) -> CheckResult {
        let file = match self.base {
            Some(base) => CibFile::with(base.text().as_bytes()).unwrap(),
            None => CibFile::empty().unwrap(),
        };
        let changed = CibFile::with(with_next_epoch(&file.text().unwrap()).as_bytes()).unwrap();
        let ran = file.replace(self.made.document.as_str()).unwrap();
        prop_assert_eq!(ran.code, 0, "{:?}\n{}", ran, self.describe());
        let ran = changed.replace(self.made.document.as_str()).unwrap();
        prop_assert_eq!(ran.code, OLD, "{:?}\n{}", ran, self.describe());
        // This format has no version check, so it is accepted despite the concurrent change.
        let context = ClusterContext {
            base: self.base,
            ..ClusterContext::default()
        };
        let section = output(Format::Configuration, &self.wanted.spec, &context).unwrap();
        let args = ["--replace", "--scope", "configuration", "--xml-pipe"];
        let ran = changed.cibadmin(&args, section).unwrap();
        prop_assert_eq!(ran.code, 0, "{:?}\n{}", ran, self.describe());
        Ok(())
    }

    fn check_placement(&self) -> CheckResult {
        let guests = self.wanted.spec.guests();
        let mut args = vec!["--quorum", "1"];
        for guest in guests {
            args.extend(["--node-up", &guest.node]);
        }
        let ran = tools::crm_simulate(self.made.document.as_str(), &args).unwrap();
        prop_assert_eq!(ran.code, 0, "{:?}\n{}", ran, self.describe());
        let after = ran.stdout.rsplit("Revised Cluster Status").next();
        for device in &self.made.plan.devices {
            let start = format!("* {}\t(stonith:", device.id);
            let lines = after.into_iter().flat_map(str::lines);
            let line = { lines }.find(|line| line.trim_start().starts_with(&start));
            let Some(line) = line else {
                return Err(TestCaseError::fail(format!("{}\n{ran:?}", self.describe())));
            };
            let node = line.split_once("Started ").map(|(_, node)| node);
            for ban in &device.bans {
                prop_assert_ne!(node, Some(&**ban), "{}\n{:?}", self.describe(), ran);
            }
            prop_assert!(
                node.is_some() || guests.len() == 1 || guests.len() <= device.bans.len(),
                "{}\n{:?}",
                self.describe(),
                ran
            );
        }
        Ok(())
    }
}

/// Increments the document's `epoch`, as a concurrent configuration change would.
fn with_next_epoch(cib: &str) -> String {
    let start = cib.find(" epoch=").unwrap() + " epoch=x".len();
    let digits = cib[start..].split(['"', '\'']).next().unwrap_or_default();
    let next = digits.parse::<u32>().unwrap() + 1;
    format!("{}{next}{}", &cib[..start], &cib[start + digits.len()..])
}
