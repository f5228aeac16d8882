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
        FencingReport::with_verdicts(&cluster.with_hosts(&hosts), &companions, &hosts)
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

#[cfg(test)]
mod tests {
    use cib_model::SourceFile;

    use crate::review::generate_for_running_votes;
    use crate::{ClusterContext, Encryption, Note, ReviewOptions, Spec};

    const BASE: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
        <crm_config/><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources/><constraints/>
        </configuration><status/></cib>"#;
    /// corosync would not start with this version.
    const CONF: &str = "totem {\nversion: 1\n}\nnodelist {\n\
        node {\nring0_addr: 192.0.2.1\nname: a\nnodeid: 1\n}\n\
        node {\nring0_addr: 192.0.2.2\nname: b\nnodeid: 2\n}\n}\n\
        quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\n";
    const VOTES: &str = "Quorum information\nHighest expected: 2\nFlags: 2Node Quorate WaitForAll\n1 1 a (local)\n2 1 b\n";

    #[test]
    fn running_corosync_keeps_the_guests_fenceable() {
        let spec = Spec::new(
            "lxc+ssh://root@192.0.2.9/",
            ["a", "b"],
            Encryption::Required,
        )
        .unwrap();
        let (base, conf) = (
            SourceFile::new("cib.xml", BASE),
            SourceFile::new("corosync.conf", CONF),
        );
        let mut context = ClusterContext::of(&base);
        context.corosync = Some(&conf);
        let options = ReviewOptions {
            force: true,
            ..ReviewOptions::default()
        };

        let is_broken = |votes: Option<&SourceFile>| {
            let reviewed = generate_for_running_votes(&spec, &context, votes, options).unwrap();
            let mut notes = reviewed.generated.plan.notes.iter();
            notes.any(|note| matches!(note, Note::FencingBroken { .. }))
        };
        assert!(is_broken(None));
        assert!(!is_broken(Some(&SourceFile::new(
            "corosync-quorumtool -s",
            VOTES
        ))));
    }
}
