//! Gets the verdict of `cib-lint fencing` on the result.

use cib_lint::fencing::{FencingReport, Kind};
use cib_model::input::Companions;
use cib_model::text::apply_edits;
use cib_model::{Cluster, SourceFile, parse};

use crate::diagnostic::error::Problem;
use crate::generate::output::Generated;
use crate::plan::Plan;
use crate::spec::Spec;

/// Returns the problem of the first guest whose fencing is broken. The only node of a cluster gets a note instead.
pub(super) fn broken_guest(report: &FencingReport, spec: &Spec) -> Option<Problem> {
    report
        .nodes
        .iter()
        .filter(|node| node.kind == Kind::Member)
        .nth(1)?;
    let node = report.gaps().find(|node| spec.has_guest(&node.name))?;
    let findings: Vec<_> = node
        .weaknesses
        .iter()
        .filter(|weakness| weakness.kind == "finding")
        .map(|weakness| weakness.text.as_str())
        .collect();

    Some(Problem::Unfenceable {
        node: node.name.clone(),
        reason: if findings.is_empty() {
            "no fence device works for it".to_owned()
        } else {
            findings.join("; ")
        },
        help: "correct this first, as `cib-lint` advises; `--force` writes the result anyway"
            .to_owned(),
    })
}

/// Returns what `cib-lint fencing` shows for the result once its nodes have joined.
pub(super) fn fencing_report(
    generated: &Generated,
    corosync: Option<&SourceFile>,
) -> Option<FencingReport> {
    let companions = Companions::read(corosync.map_or(&[], std::slice::from_ref));
    let source = SourceFile::new("the result", generated.document.as_str());
    let parsed = parse(&source).ok()?;
    let cluster = Cluster::new(&parsed, Some(generated.plan.version));
    if cluster.nodes().is_some() {
        return FencingReport::for_display(&cluster, &companions);
    }
    let source = source.with_text(with_guests_as_nodes(&cluster, &generated.plan)?);
    let parsed = parse(&source).ok()?;
    let cluster = Cluster::new(&parsed, Some(generated.plan.version));
    FencingReport::for_display(&cluster, &companions)
}

/// Returns the text of a cluster that lists no nodes, with the guests as its nodes.
fn with_guests_as_nodes(cluster: &Cluster<'_>, plan: &Plan) -> Option<String> {
    let section = cluster.cib.configuration.as_ref()?.nodes.as_ref()?;
    let mut edits = cluster.edits();
    for (id, name) in plan.nodes().iter().enumerate() {
        // The specification allows only names that need no escaping.
        edits.append(
            section.place,
            format!(r#"<node id="{id}" uname="{name}"/>"#),
        );
    }
    Some(apply_edits(cluster.parsed().source.text(), &edits.finish()))
}
