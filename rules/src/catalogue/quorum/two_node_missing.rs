//! `two-node-missing`: `two_node` is not set in a two-node cluster

use cib_model::cluster::NoQuorumPolicy;
use cib_model::corosync::Entry;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::two_node_advice;

pub(crate) const RULE: Rule = Rule {
    id: "two-node-missing",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`two_node` is not set in a two-node cluster",
    why: "The majority of two votes is two. When one node is lost, the other has no quorum and, \
          with the default `no-quorum-policy`, stops all resources: the cluster is less available \
          than a single node. With `two_node: 1` one vote is enough, and fencing decides which \
          node continues.",
    remedy: "First make fencing work. Then set `two_node: 1` in the section `quorum` on all nodes, and run \
          `corosync-cfgtool -R`. A quorum device is even better. If sbd runs without a disk, you need \
          the device, and must restart the whole cluster instead of reloading. The old openais stack has neither, and needs \
          `no-quorum-policy=ignore`.",
    references: &[references::VOTEQUORUM],
    bad: &[
        Example::with_files(
            "Two expected votes without `two_node`",
            "",
            &[(
                "corosync.conf",
                "quorum {
  provider: corosync_votequorum
  expected_votes: «2»
}
",
            )],
        ),
        Example::new(
            "Two nodes on openais that stop without quorum",
            r#"<cib validate-with="pacemaker-1.2" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="stack" name="cluster-infrastructure" value="«openais»"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
  </configuration>
</cib>
"#,
        ),
    ],
    good: &[Example::with_files(
        "Two nodes with `two_node`",
        "",
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

const MESSAGE: &str = "`two_node` is not set: if either node fails, the other loses quorum";

fn check(cx: &mut Context<'_>) {
    let ignored = match cx.cluster.no_quorum_policy_at(cx.now) {
        Some((NoQuorumPolicy::Ignore, setting)) => Some(setting),
        _ => None,
    };
    if ignored.is_none() {
        cx.report_if(on_openais(cx));
        cx.report_if(in_running_corosync(cx));
    }

    for conf in corosync_confs(cx) {
        let Some(quorum) = conf.section("quorum") else {
            continue;
        };

        let expected = conf.value("quorum.expected_votes");
        let votes = conf
            .positive_number("quorum.expected_votes")
            .or_else(|| conf.node_votes());
        let count = conf.members().len();
        let is_two = votes == Some(2) && matches!(count, 0 | 2);
        let is_helped = conf.quorum_device().is_some() || conf.is_on("quorum.auto_tie_breaker");
        let is_unknown = conf.value("quorum.two_node").is_some_and(Entry::is_hidden);
        if !is_two || is_helped || is_unknown || conf.is_on("quorum.two_node") {
            continue;
        }

        let message = match ignored {
            Some(_) => {
                "`two_node` is not set: a node on its own has no quorum and keeps running only because \
                 of `no-quorum-policy=ignore`"
            }
            None => MESSAGE,
        };
        let finding = match conf.value("quorum.two_node").or(expected) {
            Some(entry) => Finding::for_corosync_value(conf, entry, message),
            None => {
                Finding::for_corosync_setting(conf.file, "quorum.two_node", quorum.span, message)
            }
        };
        let mut finding = advise(cx, finding);
        if let Some(setting) = &ignored {
            let span = setting.value.span();
            finding = finding.related_in(
                cib_model::input::FileId::Cib,
                span,
                "this keeps a single node running",
            );
        }
        cx.report(finding);
    }
}

fn advise(cx: &Context<'_>, finding: Finding) -> Finding {
    let mut help = Help::from(two_node_advice(cx.cluster));
    // With a third node in the list, `two_node` would give quorum to both sides of a split.
    if cx
        .cluster
        .members()
        .is_some_and(|members| members.len() > 2)
    {
        help = help.only_if("unless you are adding a third node to `nodelist`, ");
    }
    finding.help(help).advises_two_node(cx.cluster, &[])
}

/// Returns a finding for a running pair whose file is unknown. `corosync-not-reloaded` compares it with a known one.
fn in_running_corosync(cx: &Context<'_>) -> Option<Finding> {
    let running = cx.hosts.running_votes()?;
    if !running.is_pair_without_aid() || !corosync_confs(cx).is_empty() {
        return None;
    }
    let finding =
        Finding::for_corosync_setting(running.file, "quorum.two_node", running.span, MESSAGE);
    Some(advise(cx, finding))
}

/// Returns a finding for two nodes on the openais stack, where Pacemaker counts the votes itself.
fn on_openais(cx: &Context<'_>) -> Option<Finding> {
    let cluster = cx.cluster;
    let stack = cluster.option("cluster-infrastructure")?;
    if !stack.value.as_str().contains("openais")
        || !cluster.knows_options()
        || cluster.members()?.len() != 2
    {
        return None;
    }

    let has_open_policy = cluster
        .option("no-quorum-policy")
        .is_some_and(|policy| policy.conditional || policy.is_hidden());
    let has_other_votes = cluster
        .option("expected-quorum-votes")
        .is_some_and(|votes| votes.value.as_str() != "2");
    if has_open_policy || has_other_votes {
        return None;
    }

    let message = "openais does not support `two_node`, and quorum loss is not ignored: if either node fails, the other will not take over its resources";
    Some(
        Finding::for_option(&stack, message)
            .help("set `no-quorum-policy=ignore`")
            .needs_fencing_if(true),
    )
}
