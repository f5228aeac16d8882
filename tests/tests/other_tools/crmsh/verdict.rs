//! Compares crmsh's complaints, cib-lint's findings and the injected mistakes.

use std::collections::{BTreeMap, BTreeSet};

use cib_lint::{Config, Linter, Report, ReportedFinding};
use cib_model::{SourceFile, Version};
use cib_tests::lint::ReportOnly as _;

use crate::crmsh::cases::{Case, Cases};
use crate::crmsh::complaints::Complaint;
use crate::crmsh::issue::{Issue, Kind};
use crate::crmsh::reasons::{
    ONLY_CIB_LINT, ONLY_CRMSH, REPORTED_BY_NEITHER, RULES, RULES_NOT_NAMING_OPERATION, Reason,
};

/// The Pacemaker release in Debian 12.
const PACEMAKER: Version = Version::new(2, 1, 5);

/// A cib-lint finding for a case.
struct OurFinding<'r> {
    rule: &'static str,
    text: &'r str,
}

/// cib-lint's findings about agents, by case number.
type Findings<'r> = BTreeMap<usize, Vec<OurFinding<'r>>>;

fn findings_by_case<'r>(cases: &Cases, report: &'r Report) -> Findings<'r> {
    let mut findings = Findings::new();
    for finding in report.findings() {
        let rule = finding.rule.id;
        if !RULES.iter().any(|(_, rules)| rules.contains(&rule)) {
            continue;
        }
        let mut add = |case: Option<&Case>, text| {
            if let Some(case) = case {
                let ours = findings.entry(case.number).or_default();
                ours.push(OurFinding { rule, text });
            }
        };
        add(case_containing_finding(cases, finding), &finding.message);
    }
    findings
}

fn lint_cases(cases: &Cases) -> Report {
    let mut config = Config::default();
    config.pacemaker = Some(PACEMAKER);
    Linter::new(config).report_only(&[SourceFile::new("cib.xml", cases.text.as_str())])
}

/// Returns the case that contains a finding's span, or else its subject, because a default is defined outside the case.
fn case_containing_finding<'c>(cases: &'c Cases, finding: &'c ReportedFinding) -> Option<&'c Case> {
    let place = finding.primary.span.range().start;
    let at = cases.case_at_offset(place);
    at.or_else(|| cases.cases_with_id_or_agent(&finding.subject.id).next())
}

/// Returns whether a finding reports this issue and names its parameter, operation or agent.
fn finding_reports_issue(finding: &OurFinding<'_>, issue: &Issue) -> bool {
    let (_, rules) = RULES.iter().find(|(kind, _)| *kind == issue.kind).unwrap();
    let rule = finding.rule;
    rules.contains(&rule)
        && (names_issue(finding, issue) || RULES_NOT_NAMING_OPERATION.contains(&rule))
}

fn names_issue(finding: &OurFinding<'_>, issue: &Issue) -> bool {
    // One message lists all operations that use the default: `... 40s for start, 1min for stop`.
    let name = match issue.kind {
        Kind::DefaultTimeoutLow => format!(" for {}", issue.name),
        _ => format!("`{}`", issue.name),
    };
    finding.text.contains(&name)
}

/// A kind of disagreement between the two tools and the injected mistakes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Difference {
    /// Only crmsh reports the issue, wrongly.
    Refuted,
    /// Only cib-lint reports the issue.
    Further,
    /// Neither tool reports the injected mistake.
    Unsaid,
}

impl Difference {
    const ALL: [Self; 3] = [Self::Refuted, Self::Further, Self::Unsaid];

    fn reasons(self) -> &'static [Reason] {
        match self {
            Self::Refuted => &ONLY_CRMSH,
            Self::Further => &ONLY_CIB_LINT,
            Self::Unsaid => &REPORTED_BY_NEITHER,
        }
    }
}

/// The counts of agreements and differences, and the differences without a reason.
#[derive(Default)]
pub(crate) struct Verdict {
    primitives: usize,
    agents: BTreeSet<String>,
    agreed: BTreeMap<Kind, usize>,
    /// Issues that follow from the agent's metadata, but are known to be false.
    corrected: BTreeMap<Kind, usize>,
    differences: BTreeMap<(Difference, &'static Reason), usize>,
    unexplained: Vec<String>,
    /// The rules that have reported an issue without naming it.
    rules_without_name: BTreeSet<&'static str>,
}

impl Verdict {
    /// Compares crmsh's complaints about a document with cib-lint's findings, and adds the result.
    pub(crate) fn add_document(&mut self, cases: &Cases, complaints: &BTreeSet<Complaint>) {
        let report = lint_cases(cases);
        let findings = findings_by_case(cases, &report);
        self.primitives += cases.cases.len();
        let mut of_case = BTreeMap::<_, BTreeSet<_>>::new();
        for complaint in complaints {
            let mut about = cases.cases_with_id_or_agent(&complaint.about).peekable();
            assert!(about.peek().is_some(), "of nothing known: {complaint:?}");
            for case in about {
                of_case
                    .entry(case.number)
                    .or_default()
                    .insert(&complaint.issue);
            }
        }
        for case in &cases.cases {
            self.agents.insert(case.agent.name.clone().into_owned());
            let complaints = of_case.remove(&case.number).unwrap_or_default();
            self.compare_case(
                case,
                &complaints,
                findings.get(&case.number).map_or(&[], Vec::as_slice),
            );
        }
    }

    fn compare_case(
        &mut self,
        case: &Case,
        complaints: &BTreeSet<&Issue>,
        ours: &[OurFinding<'_>],
    ) {
        for issue in complaints {
            if ours
                .iter()
                .any(|finding| finding_reports_issue(finding, issue))
            {
                *self.agreed.entry(issue.kind).or_default() += 1;
            } else {
                self.record_difference(Difference::Refuted, case, issue, "");
            }
        }
        for finding in ours {
            let mut issues = case.wrong.iter().chain(complaints.iter().copied());
            if issues.any(|it| finding_reports_issue(finding, it) && !names_issue(finding, it)) {
                self.rules_without_name.insert(finding.rule);
            }
            let issue = case
                .wrong
                .iter()
                .find(|issue| finding_reports_issue(finding, issue));
            if complaints
                .iter()
                .any(|issue| finding_reports_issue(finding, issue))
            {
                continue;
            }
            match issue {
                Some(issue) => {
                    self.record_difference(Difference::Further, case, issue, finding.text);
                }
                None => self.unexplained.push(format!(
                    "not done wrong: p{} {} {}: {}",
                    case.number, case.agent.name, case.mistake, finding.text
                )),
            }
        }
        for issue in &case.wrong {
            let is_said = complaints.contains(issue);
            if !is_said
                && !ours
                    .iter()
                    .any(|finding| finding_reports_issue(finding, issue))
            {
                self.record_difference(Difference::Unsaid, case, issue, "");
            }
        }
    }

    fn record_difference(
        &mut self,
        difference: Difference,
        case: &Case,
        issue: &Issue,
        message: &str,
    ) {
        let is_silent = matches!(difference, Difference::Refuted | Difference::Unsaid);
        if is_silent && case.is_corrected(issue) {
            *self.corrected.entry(issue.kind).or_default() += 1;
            return;
        }
        let mut reasons = difference.reasons().iter();
        let reason = reasons.find(|reason| {
            reason.kind == issue.kind
                && case.agent.name.starts_with(reason.agents)
                && ["", case.mistake].contains(&reason.mistake)
                && ["", &issue.name].contains(&reason.name)
        });
        match reason {
            Some(reason) => *self.differences.entry((difference, reason)).or_default() += 1,
            None => self.unexplained.push(format!(
                "{difference:?}: p{} {} {}: {:?} `{}` {message}",
                case.number, case.agent.name, case.mistake, issue.kind, issue.name
            )),
        }
    }

    /// Prints the counts, and asserts that every difference has a reason.
    ///
    /// # Panics
    ///
    /// If a difference has no reason.
    #[expect(
        clippy::print_stdout,
        reason = "the list is for whoever reads the test"
    )]
    pub(crate) fn assert_all_explained(&self) {
        println!(
            "{} primitives of {} agents",
            self.primitives,
            self.agents.len()
        );
        for (kind, count) in &self.agreed {
            println!("{count:>5} {kind:?}: crmsh and cib-lint");
        }
        for (kind, count) in &self.corrected {
            println!("{count:>5} {kind:?}: the agent's metadata errs");
        }
        for ((difference, reason), count) in &self.differences {
            println!("{count:>5} {difference:?}: {reason:?}");
        }
        println!("{}", self.unexplained.join("\n"));
        assert!(
            self.unexplained.is_empty(),
            "differences without a reason; see above"
        );
    }

    /// Asserts that every listed reason was needed.
    ///
    /// # Panics
    ///
    /// If a reason matches no difference.
    pub(crate) fn assert_all_reasons_used(&self) {
        assert_eq!(self.rules_without_name, RULES_NOT_NAMING_OPERATION.into());
        let all = Difference::ALL.iter();
        let all = all.flat_map(|it| it.reasons().iter().map(|reason| (*it, reason)));
        let unneeded: Vec<_> = all
            .filter(|reason| !self.differences.contains_key(reason))
            .collect();
        assert!(
            unneeded.is_empty(),
            "reasons for what is not there: {unneeded:#?}"
        );
    }
}
