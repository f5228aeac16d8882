//! Gets the verdict of `cib-lint fencing` on the result.

use cib_lint::NodeVerdict;
use cib_lint::fencing::FencingReport;
use cib_model::input::{Companions, HostFiles};
use cib_model::internal::with_votes;
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, parse};

use super::new_nodes::with_nodes;
use crate::diagnostic::note::Note;
use crate::plan::Plan;
use crate::spec::Spec;

/// Returns a warning for each guest whose fencing a finding shows to be broken.
pub(super) fn note_broken_guests(
    report: &FencingReport,
    verdicts: &[NodeVerdict],
    spec: &Spec,
) -> Vec<Note> {
    let mut notes = Vec::new();
    for (node, verdict) in report.nodes.iter().zip(verdicts) {
        let mut weaknesses = node.weaknesses.iter();
        if node.coverage.is_gap()
            && spec.has_guest(&node.name)
            && let Some(reason) = weaknesses.find(|weakness| weakness.explains_verdict())
        {
            notes.push(Note::FencingBroken {
                node: node.name.clone(),
                reason: reason.text.clone(),
                rules: verdict.rules.clone(),
            });
        }
    }
    notes
}

/// Returns the reason why a single guest cannot be fenced. The plan has it only if the nodes of the cluster are known.
pub(super) fn note_only_guest(report: &FencingReport, plan: &Plan) -> Option<Note> {
    let [only] = &report.nodes[..] else {
        return None;
    };
    let note = Note::OnlyNode {
        node: only.name.clone(),
    };
    let is_banned = plan
        .devices
        .iter()
        .any(|device| device.bans.contains(&only.name));
    (only.coverage.is_gap() && is_banned && !plan.notes.contains(&note)).then_some(note)
}

/// Returns what `cib-lint fencing` shows for the result once its nodes have joined.
pub(super) fn fencing_report(
    result: &SourceFile,
    plan: &Plan,
    related: &[SourceFile],
    now: Option<DateTime>,
) -> Option<(FencingReport, Vec<NodeVerdict>)> {
    let companions = Companions::read(related);
    let hosts = HostFiles::read(related);
    let report = |cluster: Cluster<'_>| {
        FencingReport::with_verdicts(&cluster.with_hosts(&hosts), &companions, HostFiles::NONE)
    };
    let parsed = parse(result).ok()?;
    let cluster = Cluster::new(&parsed, Some(plan.version)).at(now);
    let cluster = with_votes(cluster, &companions);
    if cluster.nodes().is_some() {
        return report(cluster);
    }
    let source = with_nodes(result, (0..).zip(plan.nodes()))?;
    let parsed = parse(&source).ok()?;
    let cluster = Cluster::new(&parsed, Some(plan.version)).at(now);
    report(with_votes(cluster, &companions))
}
