//! `fencing-disabled`: fencing is disabled

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::internal::Quorum;
use cib_model::internal::has_uncertain_devices;
use cib_model::text::prose_list;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;
use crate::shared::single_node::is_single_node;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-disabled",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Fencing is disabled",
    why: "Pacemaker then considers a node that does not answer as stopped, without stopping it. If the node \
          only lost its network, its resources run on two nodes at once and destroy the data on a shared disk: a split brain. \
          A cluster of one node needs no fencing until a second node joins.",
    remedy: "Configure a fence device for every node, test it, and remove `stonith-enabled`: the default is `true`. \
          cib-lint does not fix this for you: with fencing enabled but without a fence device, Pacemaker \
          starts no resources.",
    references: &[references::FENCING, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "`stonith-enabled` is `false`",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="«false»"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "Fencing is enabled",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced)
};

fn check(cx: &mut Context<'_>) {
    let Some(setting) = cx.cluster.option_at("fencing-enabled", cx.now) else {
        return;
    };
    if Boolean::read(setting.value.as_str()) != Ok(false) {
        return;
    }

    let when = if setting.conditional {
        " while a rule applies"
    } else {
        ""
    };
    let what = format!(
        "`{}` is {}{when}",
        setting.name,
        quote_value(setting.value.as_str())
    );
    if is_single_node(cx) {
        // No other node could fence this one or take over its resources.
        let finding = Finding::for_option(&setting, format!("fencing is disabled: {what}"));
        cx.report(
            finding
                .severity(Severity::Info)
                .help("before a second node joins, configure a fence device for every node and enable fencing"),
        );
        return;
    }

    let message = format!("fencing is disabled ({what}): resources can run on two nodes at once");
    let mut finding = Finding::for_option(&setting, message);
    if cx.cluster.fence_devices().is_empty() && !cx.cluster.has_watchdog() {
        // Enabling fencing without a device or SBD would prevent all resources from starting.
        let members = cx.cluster.members().unwrap_or_default();
        let node = members.first().map_or("NODE", |node| &node.name);
        finding = finding.change(Change::FenceDevice {
            node: node.to_owned(),
        });
    }
    let mut preparation = preparation(cx.cluster);
    // `fence-race` reports this only once fencing is enabled.
    let needs_delay = Quorum::new(cx.cluster, cx.companions).would_race_if_enabled();
    if needs_delay {
        preparation =
            format!("set `pcmk_delay_base` for one node to avoid a fence race, {preparation}");
    }
    let finding = finding.enables_fencing(cx.cluster).help(format!(
        "{preparation}, and set `{}` to `true`",
        setting.name
    ));
    // The fix would become a command, which stops all resources where the script has skipped the devices.
    if has_uncertain_devices(cx.cluster.parsed()) {
        return cx.report(finding);
    }

    let mut edits = cx.cluster.edits();
    edits.set(setting.value, "true");
    let title = format!(
        "set `{}` to `true` once every node has a fence device",
        setting.name
    );
    // A command would skip the delay, and only the user knows which node should survive.
    let finding = finding.after_first_step(needs_delay);
    cx.report(finding.fix(Fix::new(Safety::Manual, title, edits)));
}

/// Says what has to be done before fencing is enabled.
fn preparation(cluster: &Cluster<'_>) -> String {
    /// The largest cluster that Pacemaker supports.
    const MAX_NODES: usize = 32;
    let devices = cluster.fence_devices();
    if devices.is_empty() {
        return "configure a fence device for every node, test it".to_owned();
    }

    let mut uncovered = Vec::new();
    for node in cluster
        .members()
        .unwrap_or_default()
        .into_iter()
        .take(MAX_NODES)
    {
        if devices
            .iter()
            .all(|device| device.can_fence(&node.name) == Some(false))
            && !cluster.is_fenced_by_watchdog(node)
        {
            uncovered.push(quote_value(&node.name));
        }
    }
    if uncovered.is_empty() {
        return "test that every node can be fenced".to_owned();
    }
    format!(
        "configure a fence device for {}, test all devices",
        prose_list(uncovered, "and")
    )
}
