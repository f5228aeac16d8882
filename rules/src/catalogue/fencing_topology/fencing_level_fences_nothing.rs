//! `fencing-level-fences-nothing`: a fencing level has no device that stops the node

use cib_model::Cluster;
use cib_model::cib::FencingLevel;
use cib_model::cluster::ClusterNode;
use cib_model::facts::FenceAgent;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-fences-nothing",
    area: Area::FencingTopology,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fencing level has no device that stops the node",
    why: "An agent such as `fence_heuristics_ping` stops nothing: it checks whether the devices after it in \
          the level may be used. Alone in a level, it succeeds: the node counts as fenced, and its resources \
          start elsewhere while it still runs. `fence_kdump` succeeds only if the node has crashed: without \
          another level, a node that hangs is never fenced.",
    remedy: "Put the check before a device that stops the node, in the same level. After the level of \
          `fence_kdump`, add a level with a device that stops the node.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Only a check",
        r#"<configuration>
  <resources>
    <primitive id="ping" class="stonith" type="fence_heuristics_ping"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="«ping»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A check before a device that stops the node",
        r#"<configuration>
  <resources>
    <primitive id="ping" class="stonith" type="fence_heuristics_ping"/>
    <primitive id="pdu" class="stonith" type="fence_apc"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ping,pdu"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() == Some(false) || !cluster.has_fence_agent(|agent| agent.heuristic)
    {
        return;
    }

    for level in cluster.cib.fencing_levels() {
        let Some((name, span)) = level.device_names().next() else {
            continue;
        };

        let lies = |agent: &FenceAgent| agent.heuristic && !agent.confirms;
        let levels = cluster.levels_like(level);
        let is_first = levels
            .first()
            .is_some_and(|first| std::ptr::eq(*first, level));
        let id = level.id();
        let (severity, message, help) = if all_agents_match(cluster, level, lies) {
            let message = format!(
                "fencing level {} reports success but leaves the node running: {} only runs a check",
                quote_value(id),
                quote_value(name)
            );
            let help = format!(
                "after {} in fencing level {}, add a device that can power the node off",
                quote_value(name),
                quote_value(id)
            );
            (Severity::Error, message, help)
        } else if is_first
            && levels
                .iter()
                .all(|level| all_agents_match(cluster, level, |agent| agent.heuristic))
            && !is_overridden(cluster, level)
        {
            let target = match &level.target {
                Some(node) => quote_value(node.as_str()),
                None => format!("each target of {}", quote_value(id)),
            };
            let message = format!(
                "{target} is fenced only by {}, which detects a kernel crash but cannot power a node off",
                quote_value(name)
            );
            let help =
                format!("add a later fencing level with a device that can power off {target}");
            (Severity::Warning, message, help)
        } else {
            continue;
        };
        cx.report(
            Finding::new(Subject::new("fencing-level", id), span, message)
                .severity(severity)
                .help(help),
        );
    }
}

/// Returns whether every node that a level matches has more specific levels, which Pacemaker uses instead.
fn is_overridden<'c>(cluster: &Cluster<'c>, level: &'c FencingLevel<'c>) -> bool {
    let nodes = cluster.meant_by(level).unwrap_or_default();
    let has_other_levels = |node: &&ClusterNode<'c>| {
        let levels = cluster.levels_for(node);
        levels.is_some_and(|levels| !levels.iter().any(|it| std::ptr::eq(*it, level)))
    };
    !nodes.is_empty() && nodes.iter().all(has_other_levels)
}

/// Returns whether the agents of all devices in a level are known and satisfy the predicate.
fn all_agents_match(
    cluster: &Cluster<'_>,
    level: &FencingLevel<'_>,
    such: impl Fn(&FenceAgent) -> bool,
) -> bool {
    let mut names = level.device_names();
    names.all(|(name, _)| {
        let known = cluster.fence_device(name).and_then(|device| device.known);
        known.is_some_and(&such)
    })
}
