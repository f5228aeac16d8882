//! Compares the answer for a form with that for the XML, and counts the results.

use std::collections::BTreeMap;
use std::fmt;

use cib_lint::fencing::Coverage;
use cib_model::SourceFile;

use super::answer::{Answer, Findings};
use super::clusters::TestCluster;
use super::printers::Form;

/// The answers for one cluster in one form.
pub(super) struct Comparison<'a> {
    pub(super) cluster: &'a TestCluster,
    pub(super) form: Form,
    pub(super) text: &'a SourceFile,
    of_xml: Answer,
    of_form: Answer,
}

impl<'a> Comparison<'a> {
    /// `of_xml` is the answer for the cluster as it is. The commands of pcs create a little more than that.
    pub(super) fn new(
        cluster: &'a TestCluster,
        of_xml: &Answer,
        form: Form,
        text: &'a SourceFile,
    ) -> Self {
        let of_xml = match form {
            Form::PcsCommands => Answer::of_xml(&cluster.with_monitors().with_corosync()),
            Form::PcsCommandsWithoutNodes => Answer::of_xml(&cluster.with_monitors()),
            _ => of_xml.clone(),
        };
        let of_form = if form.is_pcs_script() {
            Answer::new(&cluster.with_platform(), text)
        } else {
            Answer::new(cluster, text)
        };
        Self {
            cluster,
            form,
            text,
            of_xml,
            of_form,
        }
    }

    pub(super) fn lost_findings(&self) -> Findings {
        &self.of_xml.findings - &self.of_form.findings
    }

    pub(super) fn new_findings(&self) -> Findings {
        &self.of_form.findings - &self.of_xml.findings
    }

    /// Returns whether the form says of a node that it can be fenced, and the XML says the opposite.
    pub(super) fn has_false_all_clear(&self) -> bool {
        let (Some(expected), Some(found)) = (&self.of_xml.verdicts, &self.of_form.verdicts) else {
            return false;
        };
        found.iter().any(|(node, verdict)| {
            let is_clear = !verdict.is_gap() && *verdict != Coverage::Undecided;
            is_clear && expected.get(node).is_some_and(|expected| expected.is_gap())
        })
    }

    /// Without the nodes, a verdict may be missing, but not wrong.
    pub(super) fn has_same_verdicts(&self) -> bool {
        if self.form.has_nodes() {
            self.of_xml.verdicts == self.of_form.verdicts
        } else {
            !self.has_false_all_clear()
        }
    }

    /// Returns whether each verdict is the same as for the XML, or undecided.
    pub(super) fn only_leaves_verdicts_open(&self) -> bool {
        let (Some(expected), Some(found)) = (&self.of_xml.verdicts, &self.of_form.verdicts) else {
            return false;
        };
        found.iter().all(|(node, verdict)| {
            *verdict == Coverage::Undecided || expected.get(node) == Some(verdict)
        })
    }

    pub(super) fn has_same_drill(&self) -> bool {
        !self.form.has_nodes() || self.of_xml.drill == self.of_form.drill
    }

    /// Describes the difference, if there is one.
    pub(super) fn difference(&self) -> Option<String> {
        let mut parts = Vec::new();
        for (sign, findings) in [('-', self.lost_findings()), ('+', self.new_findings())] {
            parts.extend(
                findings
                    .iter()
                    .map(|(rule, id)| format!("{sign}{rule} {id}")),
            );
        }
        if self.has_false_all_clear() {
            parts.push("false all-clear".to_owned());
        } else if !self.has_same_verdicts() {
            parts.push("verdict".to_owned());
        }
        if !self.has_same_drill() {
            let has_run = self.of_form.has_drill();
            parts.push(if has_run { "drill" } else { "no drill" }.to_owned());
        }
        (!parts.is_empty()).then(|| parts.join(", "))
    }
}

/// For each form and measure: the number of clusters that agree, and the number that were compared.
#[derive(Default)]
pub(super) struct Tally(BTreeMap<(Form, &'static str), (usize, usize)>);

impl Tally {
    pub(super) fn of(comparison: &Comparison<'_>) -> Self {
        let Comparison {
            form,
            of_xml,
            of_form,
            ..
        } = comparison;
        let lost = comparison.lost_findings().len();
        let mut results = vec![("no other finding", comparison.new_findings().is_empty())];
        if !of_xml.findings.is_empty() {
            results.push(("all findings", lost == 0));
            results.push(("any finding", lost < of_xml.findings.len()));
        }
        if form.has_nodes() {
            results.push(("same verdicts", comparison.has_same_verdicts()));
        }
        if form.has_nodes() && of_xml.has_drill() {
            results.push(("drill runs", of_form.has_drill()));
            results.push(("same drill", comparison.has_same_drill()));
        }
        let count = |(measure, agrees)| ((*form, measure), (usize::from(agrees), 1));
        Self(results.into_iter().map(count).collect())
    }

    pub(super) fn add(&mut self, other: Self) {
        for (key, (agreeing, all)) in other.0 {
            let sum = self.0.entry(key).or_default();
            *sum = (sum.0 + agreeing, sum.1 + all);
        }
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for ((form, measure), (agreeing, all)) in &self.0 {
            writeln!(f, "{form:?}: {measure}: {agreeing} of {all}")?;
        }
        Ok(())
    }
}
