//! Reviews a cluster as it will be once the nodes have joined that a change adds only to `corosync.conf`.
//!
//! A new node gets its fence device first, and Pacemaker adds it to the CIB when it joins. Until then, the device names an
//! unknown node, and quorum depends on a node that the CIB lacks.

use cib_model::corosync::CorosyncConf;
use cib_model::input::FileKind;
use cib_model::internal::Play;
use cib_model::text::quote_value;
use cib_model::{SourceFile, parse};
use cib_rules::Severity;
use cib_rules::internal::ids;
use foldhash::HashSet;

use super::SavedCluster;
use crate::linter::review::Review;
use crate::linter::{LintOptions, Linter};
use crate::report::ReportedFinding;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked};

/// A node by its name and its id in corosync.
type Node = (String, u64);

/// Gives a cluster the verdicts that it has with the new nodes, and replaces the findings about their absence with a caution.
/// Returns its files with these nodes, or `None` if the change adds none.
pub(super) fn assume_joined(
    review: &mut Review,
    id: ClusterId,
    old: &SavedCluster,
    sources: &[SourceFile],
    linter: &Linter,
) -> Option<Vec<SourceFile>> {
    let unjoined = unjoined_nodes(review, id);
    if unjoined.is_empty() {
        return None;
    }
    let old_nodes = corosync_nodes(&old.sources);
    let mut added = corosync_nodes(sources);
    added.retain(|(name, _)| {
        unjoined.contains(name)
            && old_nodes.iter().all(|(old, _)| old != name)
            && old.verdicts.iter().flatten().all(|old| old.node != *name)
    });
    // Without the old file, the node may have been missing before.
    if added.is_empty() || old_nodes.is_empty() {
        return None;
    }

    let completed: Vec<_> = sources
        .iter()
        .map(|source| with_nodes(source, &added))
        .collect();
    let mut joined = linter.lint(&completed, None, LintOptions::VERDICTS);
    let cluster = joined.clusters.pop().filter(|_| joined.is_complete())?;
    let has_joined = |(name, _): &Node| cluster.verdicts.iter().any(|node| node.node == *name);
    if !added.iter().all(has_joined) {
        return None;
    }

    remove_passing_findings(review, id, &joined);
    let own = review.cluster_mut(id);
    own.verdicts = cluster.verdicts;
    own.preliminary_checks = cluster.preliminary_checks;
    own.excused_nodes = cluster.excused_nodes;
    for (name, _) in added {
        let message = format!(
            "{} has not joined yet: this review assumes that it does as soon as corosync.conf is loaded",
            quote_value(&name)
        );
        review.not_checked.push(NotChecked {
            help: Some(
                "start the cluster there right away; until then, another failure can cost quorum"
                    .to_owned(),
            ),
            cluster: Some(id),
            ..NotChecked::new(Cause::Regression, &review.main_file(id).name, message)
        });
    }
    Some(completed)
}

fn findings_of(review: &Review, id: ClusterId) -> impl Iterator<Item = &ReportedFinding> {
    let files = review.report.files.iter();
    let own = files.filter(move |file| file.cluster == Some(id));
    own.flat_map(|file| &file.all_findings)
}

fn unjoined_nodes(review: &Review, id: ClusterId) -> Vec<String> {
    let findings =
        findings_of(review, id).filter(|finding| finding.rule.id == ids::COROSYNC_NODE_NOT_IN_CIB);
    findings.map(|finding| finding.subject.id.clone()).collect()
}

/// Returns the nodes of the `corosync.conf` files whose names need no escaping.
fn corosync_nodes(sources: &[SourceFile]) -> Vec<Node> {
    let is_plain = |name: &str| {
        name.chars()
            .all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
    };
    let mut nodes = Vec::new();
    for source in sources {
        if FileKind::of(source) != Some(FileKind::Corosync) {
            continue;
        }
        for member in CorosyncConf::parse(source).members() {
            if let (Some(name), Some(id)) = (member.name(), member.id())
                && is_plain(name.value)
                && nodes.iter().all(|(known, _)| known != name.value)
            {
                nodes.push((name.value.to_owned(), id));
            }
        }
    }
    nodes
}

/// Returns a CIB in XML or crm syntax with further nodes, and any other file as it is. No line moves.
fn with_nodes(source: &SourceFile, nodes: &[Node]) -> SourceFile {
    if !FileKind::is_read_as_cib(source) || Play::of(source).is_some() {
        return source.clone();
    }

    let mut text = source.text().to_owned();
    let end_of_nodes = parse(source)
        .ok()
        .and_then(|parsed| Some(parsed.cib.nodes().last()?.place.whole.end()));
    for (name, id) in nodes {
        match end_of_nodes {
            Some(end) => text.insert_str(
                end as usize,
                &format!(r#"<node id="{id}" uname="{name}"/>"#),
            ),
            None => text = format!("{text}\nnode {id}: {name}\n"),
        }
    }
    source.with_text(text)
}

/// Removes the findings that end when the nodes join. If that brings a problem of its own, the finding about them stays.
fn remove_passing_findings(review: &mut Review, id: ClusterId, joined: &Review) {
    let key = |finding: &ReportedFinding| (finding.rule.id, finding.subject.to_string());
    let before: HashSet<_> = findings_of(review, id).map(key).collect();
    let after: HashSet<_> = joined.report.all_findings().map(key).collect();
    let mut open = joined.report.findings();
    let has_new_problem =
        open.any(|finding| finding.severity > Severity::Info && !before.contains(&key(finding)));

    for file in &mut review.report.files {
        if file.cluster == Some(id) {
            file.all_findings.retain(|finding| {
                after.contains(&key(finding))
                    || (has_new_problem && finding.rule.id == ids::COROSYNC_NODE_NOT_IN_CIB)
            });
        }
    }
}
