//! `fenced-by-own-board-only`: a node can be fenced only through its own BMC

use cib_model::facts::FenceAgent;
use cib_model::text::{prose_list, truncated_list};

use crate::prelude::*;
use crate::shared::sbd_advice::sbd_needs_disk;
use crate::shared::single_node::is_single_node;

pub(crate) const RULE: Rule = Rule {
    id: "fenced-by-own-board-only",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node can be fenced only through its own BMC",
    why: "The BMC gets its power from the node. If the node loses power, or if its network fails together \
          with that of the BMC, the BMC does not answer. Fencing fails, and the cluster does not recover \
          the resources of a node that is down.",
    remedy: "Add a second method in a later fencing level: a power distribution unit (PDU), or SBD with a \
          watchdog.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`node1` has only its BMC",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-ip" name="ip" value="«192.168.1.1»"/>
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Fencing through the hypervisor",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.has_fence_agent(FenceAgent::is_onboard) || is_single_node(cx) {
        return;
    }

    // `fence-board-shared` reports a BMC that is configured for several nodes.
    let onboard = cluster.nodes_dependent_on_own_bmc();
    let Some(((node, board), others)) = onboard.split_first() else {
        return;
    };

    let names = onboard.iter().map(|(node, _)| quote_value(&node.name));
    let names = if names.len() > 3 {
        truncated_list(names, 3)
    } else {
        prose_list(names, "and")
    };
    let describe = |names: &str, count: usize| {
        let (bmc, node) = if count == 1 {
            ("its own BMC", "the node")
        } else {
            ("their own BMCs", "a node")
        };
        format!(
            "{names} can be fenced only through {bmc}: if {node} loses power, its BMC will not respond"
        )
    };
    let message = describe(&names, onboard.len());
    let subject = Subject::new("node", node.name.as_ref());

    let disk = if sbd_needs_disk(cx) {
        " and a shared disk"
    } else {
        ""
    };
    let mut finding = Finding::new(subject, board.span(), message).help(format!(
        "add a second fencing level: a power distribution unit (PDU), or SBD with a watchdog{disk}"
    ));
    for (node, board) in others.iter().take(3) {
        let words = format!("the only way to fence {}", quote_value(&node.name));
        finding = finding.related(board.span(), words);
    }
    let nodes = onboard.iter().map(|(node, board)| {
        Affected::fencing_of(cluster, &node.name)
            .alone_at(board.span(), describe(&quote_value(&node.name), 1))
    });
    cx.report(finding.affects(nodes));
}
