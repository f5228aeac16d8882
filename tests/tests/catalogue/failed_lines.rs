//! In all examples, following the help of a failed core check ends the failure that it states.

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

/// Returns the findings behind a result that have the rule of its first cause, each with the index of its file.
fn first_causes<'r>(review: &'r Review, result: &CoreResult) -> Vec<(usize, &'r ReportedFinding)> {
    let causes = result.causes();
    let files = review.report.files.iter().enumerate();
    files
        .flat_map(|(index, file)| file.findings().map(move |finding| (index, finding)))
        .filter(|(_, finding)| {
            causes.first() == Some(&finding.rule.id) && review.contributes_to(result, finding)
        })
        .collect()
}

/// Returns a help without its command and the effect of that.
fn words(help: &str) -> Option<&str> {
    help.lines()
        .next()?
        .trim_end_matches(':')
        .split(" (this ")
        .next()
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
                let causes = first_causes(&review, before);
                let help = before.outcome.help.as_deref().and_then(words);
                let cause = causes
                    .iter()
                    .find(|(_, finding)| finding.help.as_deref().and_then(words) == help);
                let (Some(&(file, finding)), Some(help)) = (cause, help) else {
                    wrong.push(format!("{name} lacks the help of its first cause"));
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
                let after = edited.core_checks().swap_remove(index);
                let remains = |review: &Review| {
                    review
                        .report
                        .findings()
                        .filter(|other| other.rule == finding.rule)
                        .count()
                };
                let is_progress = remains(&edited) < remains(&review)
                    || after.causes().first() != Some(&finding.rule.id);
                let after = after.outcome;
                // The second mistake can have the same rule as the first.
                let is_gone = edited
                    .report
                    .findings()
                    .all(|other| other.help != finding.help);
                if after.status == CoreStatus::Failed
                    && is_gone
                    && SECOND_MISTAKE.contains(&(rule.id, example.title))
                {
                    second_mistakes.insert((rule.id, example.title));
                    continue;
                }
                let announces_more = (before.causes().len() > 1 || causes.len() > 1) && is_progress;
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
