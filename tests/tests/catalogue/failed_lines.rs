//! In all examples, following the line of a failed core check ends the failure that it states.

#![expect(clippy::print_stdout, reason = "the test prints its figures")]

use std::collections::BTreeSet;

use cib_lint::{CoreResult, CoreStatus, Linter, ReportedFinding, Review};
use cib_model::SourceFile;
use cib_rules::ALL;
use cib_rules::internal::may_concern_core_check;
use cib_tests::cases::{self, completed};
use cib_tests::remedy::Advice;

use crate::examples::config;

/// The examples with a second mistake that shows only once the first is corrected. The line then states that one.
const SECOND_MISTAKE: [(&str, &str); 2] = [
    // Without the wrong domain, the map does not name `node1` at all.
    (
        "fence-domain-of-another-node",
        "`node2` is mapped to the domain of `node1`",
    ),
    // The section has neither a host nor votes.
    ("qdevice-setting-refused", "An unknown model"),
];

/// Returns the finding that a line quotes, with the index of its file.
fn quoted<'r>(review: &'r Review, result: &CoreResult) -> Option<(usize, &'r ReportedFinding)> {
    let (reason, help) = result
        .outcome
        .reason
        .as_ref()
        .zip(result.outcome.help.as_ref())?;
    let is_quoted = |finding: &&ReportedFinding| {
        let start = finding.message.split(": ").next().unwrap_or_default();
        let advice = finding
            .help
            .as_deref()
            .and_then(|help| help.lines().next()?.split(" (this ").next());
        reason.contains(&start.replace("the fence device `", "`"))
            && reason.contains(&format!("[{}]", finding.rule.id))
            && advice.is_some_and(|advice| help.starts_with(advice))
    };
    let mut files = review.report.files.iter().enumerate();
    files.find_map(|(index, file)| Some((index, file.findings.iter().find(is_quoted)?)))
}

#[test]
#[ignore = "slow: many combinations"]
fn following_a_failed_line_ends_its_failure() {
    let (mut failed, mut followed, mut wrong) = (0, 0, Vec::new());
    let mut second_mistakes = BTreeSet::new();
    for rule in ALL.iter().filter(|rule| may_concern_core_check(rule)) {
        for example in cases::bad(rule) {
            let linter = Linter::new(config(ALL, example));
            let sources = completed(example);
            let review = linter.review(&sources);
            for (index, before) in review.core_checks().iter().enumerate() {
                if before.outcome.status != CoreStatus::Failed {
                    continue;
                }
                failed += 1;
                let name = format!("{}: {}: {:?}", rule.id, example.title, before.outcome);
                let (Some((file, finding)), Some(help)) =
                    (quoted(&review, before), &before.outcome.help)
                else {
                    wrong.push(format!("{name} quotes no finding"));
                    continue;
                };
                let advice = Advice {
                    help,
                    subject: &finding.subject.id,
                    span: finding.primary.span.range(),
                };
                let Some(text) = advice.follow(sources[file].text()) else {
                    continue;
                };
                followed += 1;

                let mut edited = completed(example);
                edited[file] = SourceFile::new(sources[file].name(), text);
                let edited = linter.review(&edited);
                let after = edited.core_checks().swap_remove(index).outcome;
                let remains = |review: &Review| {
                    review
                        .report
                        .findings()
                        .filter(|other| other.rule == finding.rule)
                        .count()
                };
                let is_progress = remains(&edited) < remains(&review)
                    || !after
                        .reason
                        .iter()
                        .any(|reason| reason.contains(finding.rule.id));
                if after.status == CoreStatus::Failed
                    && is_progress
                    && SECOND_MISTAKE.contains(&(rule.id, example.title))
                {
                    second_mistakes.insert((rule.id, example.title));
                    continue;
                }
                let announces_more = help.contains("lso correct ") && is_progress;
                if after.status == CoreStatus::Failed && !announces_more {
                    wrong.push(format!("{name}\n  becomes {:?}", after.reason));
                }
            }
        }
    }
    println!("{failed} failed lines, {followed} followed");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!(Vec::from_iter(second_mistakes), SECOND_MISTAKE);
    assert!(followed >= 300, "{followed}");
}
