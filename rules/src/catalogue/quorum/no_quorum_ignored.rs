//! `no-quorum-ignored`: quorum loss is ignored

use cib_model::corosync::EvenSplit;
use cib_model::internal::{device_faults, voting_members};

use crate::finding::with_activation;
use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, relies_on_watchdog};
use crate::shared::no_quorum::{QuorumRisk, quorum_risk, replace_ignore};
use crate::shared::quorum_advice::{two_node_advice, two_node_setting};

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-ignored",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Quorum loss is ignored",
    why: "A partition without quorum continues as if nothing had happened. After a split, the \
          partitions fence each other: healthy nodes go down, and the one that is fenced can do the same after \
          its restart. Clusters of two nodes needed this policy before corosync had `two_node`, and \
          still need it with openais, cman and heartbeat.",
    remedy: "With two nodes, first set `two_node: 1` in the `quorum` section of corosync.conf and load it on both, \
          so that one node keeps quorum when the other is lost. Then remove the option. With a quorum device, only \
          remove the option.",
    references: &[references::CLUSTER_OPTIONS, references::VOTEQUORUM],
    bad: &[Example::new(
        "A cluster that ignores quorum loss",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«Ignore»"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "A single node cannot split",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
    </cluster_property_set>
  </crm_config>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let Some((QuorumRisk::Ignored, setting)) = quorum_risk(cx) else {
        return;
    };

    let message = "quorum loss is ignored: in a network split, each side fences the other to take over its resources";
    let finding = Finding::for_option(&setting, message);
    let two_node = corosync_confs(cx).into_iter().find_map(|conf| {
        let entry = conf.value("quorum.two_node");
        let entry = entry.filter(|_| conf.is_two_node())?;
        Some((conf.file, entry.value_span))
    });
    let (advice, change) = replace_ignore(cx.cluster);
    // Without `two_node` or a tie breaker there is no fix: a pair would stop everything when a node fails.
    cx.report(match two_node {
        _ if has_uncertain_votes(cx) => finding.help(format!(
            "first resolve the other corosync findings, because the votes in use may differ from corosync.conf; then {advice}"
        )),
        Some((file, place)) => finding
            .help(format!(
                "{advice}: `two_node` already lets a single node keep quorum"
            ))
            .related_in(file, place, "this already lets one node keep quorum")
            .fix_by(change),
        None if has_tie_breaker(cx) => finding
            .help(format!(
                "{advice}: corosync already decides which partition keeps quorum"
            ))
            .fix_by(change),
        None => {
            let hint = match corosync_confs(cx)[..] {
                [] => " (pass corosync.conf to get a fix)",
                _ => "",
            };
            let (condition, scope) = match voting_members(cx.cluster) {
                Some(_) => ("", ""),
                None => ("if the cluster has two nodes, ", ", whatever the number of nodes"),
            };
            let first = if relies_on_watchdog(cx.cluster) {
                &two_node_advice(cx.cluster)
            } else {
                "set `two_node: 1` in corosync.conf"
            };
            // The policy changes last, once corosync has loaded the new votes.
            let steps = with_activation(first, cx.cluster, &[two_node_setting(cx.cluster)]);
            let steps = Help::first(steps).only_if(condition);
            finding.help(steps.join("; then ", format!("{advice}{scope}{hint}")))
                .needs_fencing_if(!relies_on_watchdog(cx.cluster))
        }
    });
}

/// Returns whether the copies of `corosync.conf` and the running corosync disagree about who keeps quorum, or the
/// quorum device cannot vote.
fn has_uncertain_votes(cx: &Context<'_>) -> bool {
    let confs = corosync_confs(cx);
    let mut splits: Vec<_> = confs.iter().filter_map(|conf| conf.even_split()).collect();
    splits.dedup();
    splits.len() > 1
        || confs.iter().any(|conf| !device_faults(conf).is_empty())
        || cx.hosts.running_votes().is_some_and(|running| {
            confs.iter().any(|conf| {
                !running.unloaded(conf).is_empty()
                    || (conf.quorum_device().is_some() && running.without_device().next().is_some())
            })
        })
}

/// Returns whether `corosync.conf` has a quorum device or `auto_tie_breaker`, neither of which works with `two_node`.
fn has_tie_breaker(cx: &Context<'_>) -> bool {
    let mut splits = corosync_confs(cx).into_iter().map(|conf| conf.even_split());
    splits.any(|split| matches!(split, Some(EvenSplit::Device | EvenSplit::TieBreaker)))
}
