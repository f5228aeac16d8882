//! `fencing-level-device-spent`: a fencing level reuses a device from an earlier level

use cib_model::cib::{Attr, FencingLevel};
use cib_model::cluster::{ClusterNode, StepDevice};
use cib_model::facts::FenceAction;
use cib_model::{Cluster, Span};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-device-spent",
    area: Area::FencingTopology,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level reuses a device from an earlier level",
    why: "While a target is fenced, each node uses a device only once for the same action. If \
          only one node can use the device, a level that needs it again fails, even if the device \
          worked before. A level of several devices uses `off` and `on`, a level with one device \
          uses `reboot`: only levels of the same kind conflict, unless `stonith-action` is `off`.",
    remedy: "Use other devices in the later level, or remove the level.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Both levels need `xvm`",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="sbd" class="stonith" type="external/sbd"/>
    <primitive id="xvm" class="stonith" type="fence_xvm"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="xvm"/>
    <fencing-level id="l2" target="node1" index="2" devices="«xvm»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Another device in each level",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="sbd" class="stonith" type="external/sbd"/>
    <primitive id="xvm" class="stonith" type="fence_xvm"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="xvm"/>
    <fencing-level id="l2" target="node1" index="2" devices="sbd"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(action) = cluster.fencing_action() else {
        return;
    };

    let mut indices = cluster
        .cib
        .fencing_levels()
        .filter_map(FencingLevel::valid_index);
    let first = indices.next();
    if indices.all(|index| Some(index) == first) {
        return;
    }

    let mut seen = HashSet::new();
    let nodes = cluster.fencing_nodes().unwrap_or_default().iter();
    let has_later_level =
        |node: &&ClusterNode<'_>| cluster.levels_for(node).is_some_and(|it| it.len() > 1);
    for fencing in nodes
        .filter(has_later_level)
        .map(|node| cluster.fencing_of(node))
    {
        let mut used: HashMap<(&str, bool), Span> = HashMap::new();
        for step in fencing.steps.iter().filter(|step| step.level.is_some()) {
            let together = action == FenceAction::Off || step.devices.len() > 1;
            for device in &step.devices {
                let spent = used.get(&(device.name, together));
                if let Some(spent) =
                    spent.filter(|_| at_most_one_other_node_can_run(device, &fencing.node, cluster))
                    && seen.insert(device.span)
                {
                    cx.report(finding(step.level, device, *spent, &fencing.node));
                }
            }

            // Only the first device is certain to be used. The others run only if it succeeds.
            if let Some(first) = step.devices.first() {
                used.entry((first.name, together)).or_insert(first.span);
            }
        }
    }
}

/// Returns whether the device is usable, and at most one node other than the target can run it.
fn at_most_one_other_node_can_run<'c>(
    device: &StepDevice<'_, 'c>,
    target: &ClusterNode<'_>,
    cluster: &Cluster<'c>,
) -> bool {
    let is_usable = device.is_usable() != Some(false);
    let usable = device.device.filter(|_| is_usable);
    usable.is_some_and(|it| cluster.only_other_executor(it, target).is_some())
}

fn finding(
    level: Option<&FencingLevel<'_>>,
    device: &StepDevice<'_, '_>,
    spent: Span,
    target: &ClusterNode<'_>,
) -> Finding {
    let id = level.and_then(|level| level.id.as_ref());
    let id = id.map_or("", Attr::as_str);
    let message = format!(
        "fencing level {} always fails: it reuses {} from an earlier level, but the only node that can fence {} cannot use it twice",
        quote_value(id),
        quote_value(device.name),
        quote_value(&target.name)
    );
    Finding::new(Subject::new("fencing-level", id), device.span, message)
        .related(spent, "already used here")
        .help(format!(
            "use different devices in fencing level {}, or remove the level",
            quote_value(id)
        ))
}
