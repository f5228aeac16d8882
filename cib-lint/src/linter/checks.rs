//! Runs a team's own checks on the resolved model. `docs/cib-lint/checks.md` describes them.

pub(crate) mod condition;
pub(crate) mod selection;
pub(crate) mod setting;

use cib_model::input::{Companions, FileId, HostFiles};
use cib_model::resolved::{Model, Object, Origin, Value};
use cib_model::text::quote_value;
use cib_model::{Cluster, Span};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Subject};
use condition::{Condition, Verdict};
use selection::{Selected, Selection};
use setting::{Reading, Section, Setting};

use crate::text::phrases::count;

/// One `[[check]]` of the settings.
#[derive(Debug, Clone)]
pub(crate) struct Check {
    /// The rule that stands for the check in reports and selectors. Its own function reports nothing.
    pub(crate) rule: &'static Rule,
    pub(crate) help: Option<String>,
    /// `None` if the check is only about settings of the whole cluster.
    pub(crate) selection: Option<Selection>,
    /// The conditions under `where`.
    pub(crate) filters: Vec<Requirement>,
    pub(crate) requirements: Vec<Requirement>,
}

#[derive(Debug, Clone)]
pub(crate) struct Requirement {
    pub(crate) setting: Setting,
    pub(crate) condition: Condition,
}

/// The input of the checks.
pub(super) struct Input<'c> {
    pub(super) cluster: &'c Cluster<'c>,
    pub(super) model: &'c Model<'c>,
    pub(super) companions: &'c Companions<'c>,
    pub(super) hosts: &'c HostFiles<'c>,
    /// Tells whether the user wrote a span of the CIB.
    pub(super) is_written: &'c dyn Fn(Span) -> bool,
}

/// The result of one check.
#[derive(Default)]
pub(super) struct Outcome {
    pub(super) findings: Vec<Finding>,
    /// The reason for each value that could not be checked.
    pub(super) unknown: Vec<String>,
}

impl Check {
    pub(super) fn run(&self, input: &Input<'_>) -> Outcome {
        let selection = self.selection.as_ref();
        let selected =
            selection.map_or_else(Selected::default, |it| it.select(&self.filters, input));
        let filters = self.filters.iter().filter(|it| !it.setting.is_of_object());
        let results = filters.map(|filter| match filter.setting.section {
            Section::Count => selected.has_count(&filter.condition.expectation),
            _ => filter.holds(input, None),
        });
        let mut outcome = Outcome::default();
        match all_hold(results) {
            Ok(true) => {}
            Ok(false) => return outcome,
            Err(reason) => {
                outcome.unknown.push(reason);
                return outcome;
            }
        }

        for requirement in &self.requirements {
            if requirement.setting.section == Section::Count {
                match selected.has_count(&requirement.condition.expectation) {
                    Ok(true) => {}
                    Ok(false) => {
                        outcome
                            .findings
                            .extend(self.count_findings(requirement, &selected, input));
                    }
                    Err(reason) => outcome.unknown.push(reason),
                }
                continue;
            }

            outcome.unknown.extend_from_slice(&selected.undecided);
            if let Some(selection) = selection
                && selected.objects.is_empty()
            {
                // Then the settings of the cluster do not matter either.
                outcome.unknown.push(
                    selected
                        .gap
                        .clone()
                        .unwrap_or_else(|| format!("it selects no {}; if the check is optional, add `where.count = {{ min = 1 }}` to it", selection.family)),
                );
            } else if requirement.setting.is_of_object() {
                outcome
                    .unknown
                    .extend(requirement.foreign_parameter(&selected, input));
                for object in &selected.objects {
                    self.verify(requirement, Some(object), input, &mut outcome);
                }
            } else {
                self.verify(requirement, None, input, &mut outcome);
            }
        }

        for finding in &mut outcome.findings {
            finding.help = self.help.as_deref().map(Into::into);
        }
        outcome
    }

    /// Checks one setting of an object or, without one, of the cluster.
    fn verify(
        &self,
        requirement: &Requirement,
        object: Option<&Object<'_>>,
        input: &Input<'_>,
        outcome: &mut Outcome,
    ) {
        let Requirement { setting, condition } = requirement;
        for reading in setting.read(input, object) {
            match condition.evaluate(&reading) {
                Verdict::Pass => {}
                Verdict::Unknown(reason) => outcome.unknown.push(reading.describe(reason)),
                Verdict::Fail(value) => {
                    let problem = reading.describe(&condition.describe_failure(&reading, value));
                    let subject = object.map_or_else(|| setting.subject(), subject_of);
                    let finding =
                        self.finding(subject, Span::new(0, 0), &problem)
                            .involves([format!(
                                "{} {}",
                                setting.name,
                                setting.field.as_deref().unwrap_or_default()
                            )]);
                    outcome
                        .findings
                        .push(locate(finding, &reading, value, object, input));
                }
            }
        }
    }

    /// Returns a finding for each object too many, or one finding if there are too few.
    fn count_findings(
        &self,
        requirement: &Requirement,
        selected: &Selected<'_>,
        input: &Input<'_>,
    ) -> Vec<Finding> {
        let Requirement { setting, condition } = requirement;
        let matching = count(
            selected.objects.len(),
            &format!("matching {}", setting.name),
        );
        let problem = format!("{matching}, expected {}", condition.describe());
        let surplus = selected.surplus(&condition.expectation);
        if surplus.is_empty() {
            let problem = format!("the cluster has {problem}");
            return vec![self.finding(setting.subject(), input.cluster.root_tag, &problem)];
        }

        let findings = surplus.iter().map(|object| {
            let problem = if surplus.len() == selected.objects.len() {
                format!("{} is forbidden", quote_value(object.id))
            } else {
                format!("{} is one of {problem}", quote_value(object.id))
            };
            self.finding(subject_of(object), object.span, &problem)
        });
        findings.collect()
    }

    fn finding(&self, subject: Subject, span: Span, problem: &str) -> Finding {
        Finding::new(subject, span, format!("{problem}: {}", self.rule.summary))
    }
}

impl Requirement {
    /// Describes a parameter that none of the selected agents has, so that a ban of its values could never fail.
    fn foreign_parameter(&self, selected: &Selected<'_>, input: &Input<'_>) -> Option<String> {
        let cluster = input.cluster;
        let name = &self.setting.name;
        let lacks_it = |object: &&Object<'_>| {
            let primitive = cluster
                .resource(object.id)
                .and_then(|resource| cluster.resolved(resource));
            object.kind == "primitive"
                && object.params.get(name).is_empty()
                && primitive.is_some_and(|it| it.reads(name) == Some(false))
        };
        let is_foreign = self.setting.section == Section::Params
            && self.condition.absent.is_none()
            && !self.condition.names_values()
            && selected.objects.iter().all(lacks_it);
        is_foreign.then(|| format!("no selected agent has the parameter {}", quote_value(name)))
    }

    /// Returns whether a filter is met, or the reason why that is unknown.
    fn holds(&self, input: &Input<'_>, object: Option<&Object<'_>>) -> Result<bool, String> {
        let readings = self.setting.read(input, object);
        all_hold(
            readings
                .iter()
                .map(|reading| match self.condition.evaluate(reading) {
                    Verdict::Pass => Ok(true),
                    Verdict::Fail(_) => Ok(false),
                    Verdict::Unknown(reason) => Err(reading.describe(reason)),
                }),
        )
    }
}

/// Combines results that can be unknown. One that is false decides.
fn all_hold(results: impl Iterator<Item = Result<bool, String>>) -> Result<bool, String> {
    let mut all = Ok(true);
    for result in results {
        if result == Ok(false) {
            return result;
        }
        all = all.and(result);
    }
    all
}

/// Points a finding at the wrong value, or else at the place where it is missing.
fn locate(
    mut finding: Finding,
    reading: &Reading<'_>,
    value: Option<&Value<'_>>,
    object: Option<&Object<'_>>,
    input: &Input<'_>,
) -> Finding {
    let is_shown =
        |span: &Span| !span.is_none() && (reading.file != FileId::Cib || (input.is_written)(*span));
    let owner = object.map(|it| it.span).filter(is_shown);
    let spans = [value.map(|it| it.span), Some(reading.span), owner];
    if let Some(span) = spans.into_iter().flatten().find(is_shown) {
        (finding.primary.span, finding.primary.file) = (span, reading.file);
    }
    let is_inherited = value.is_some_and(|it| it.is_configured() && it.origin != Origin::Own);
    finding.related(
        owner.filter(|_| is_inherited).unwrap_or(Span::NONE),
        "inherited here",
    )
}

fn subject_of(object: &Object<'_>) -> Subject {
    let kind = match object.kind {
        "location" => "rsc_location",
        "colocation" => "rsc_colocation",
        "order" => "rsc_order",
        "ticket" => "rsc_ticket",
        "level" => "fencing-level",
        kind => kind,
    };
    Subject::new(kind, object.id)
}
