//! `node-without-fencing`: no fence device can fence a node

use cib_model::{
    Cluster, ClusterNode, Connection, FenceDevice, FencingStep, NodeKind, StepDevice, Target,
};

use crate::finding::{Finding, Subject, shown};
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;
use crate::suggestions::Suggestions;

pub(crate) const RULE: Rule = Rule {
    id: "node-without-fencing",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "No fence device can fence a node",
    why: "When this node fails, the cluster cannot fence it. It then waits indefinitely and \
          recovers none of the node's resources, because they may still run. A common cause is a \
          different name: the full host name in the device, the short one in the cluster.",
    remedy: "Add the node to `hostlist`, `pcmk_host_list` or `pcmk_host_map` of a device that can \
          stop it, spelt as in `<node uname=\"...\">`.",
    references: &[sources::FENCING],
    bad: &[Example::new(
        "No device has the target `node2`",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="«node2»"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A device for both nodes",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() != Some(true) || cluster.fence_devices().is_empty() {
        return;
    }
    let mut suggestions = Suggestions::new();
    for node in cluster.nodes().unwrap_or_default() {
        let needs_none = matches!(node.kind, NodeKind::Guest | NodeKind::Leftover);
        if needs_none || cluster.is_fenced_by_watchdog(node) {
            continue;
        }
        cx.report_if(match cluster.levels_for(node).as_deref() {
            Some([]) => without_device(cluster, node, &mut suggestions),
            Some(levels) if cluster.has_failing_level(node, levels) => without_level(cluster, node),
            _ => None,
        });
    }
}

/// A node without fencing levels that no device has as a target.
fn without_device(
    cluster: &Cluster<'_>,
    node: &ClusterNode<'_>,
    suggestions: &mut Suggestions,
) -> Option<Finding> {
    if cluster.has_device_for(&node.name)? {
        return None;
    }
    let name = shown(&node.name);
    let message = format!(
        "no fence device can fence the node {name}: if the node fails, its resources are not recovered"
    );
    let mut finding = Finding::new(Subject::new("node", node.name.as_ref()), node.span, message)
        .help(format!(
            "add {name} to the targets of a device that can stop it"
        ));
    if let Some((device, target)) = suggestions.find(|| namesake(cluster, node)) {
        let words = format!("{} has a target with a similar name", shown(device.id()));
        finding = finding.related(target.span, words);
    }
    Some(finding)
}

/// A node whose levels all fail, so that other devices do not help.
fn without_level<'c>(cluster: &Cluster<'c>, node: &ClusterNode<'c>) -> Option<Finding> {
    let steps = cluster.fencing_steps(node)?;
    // `fence-address-invalid` reports an address that the agent rejects.
    let fails = |step: &FencingStep<'_, '_>| {
        let mut devices = step.devices.iter();
        devices.any(|it| it.is_usable() == Some(false) && it.connection != Connection::Refused)
    };
    let stops_nothing = |step: &FencingStep<'_, '_>| {
        !step.only_pretends() && step.devices.iter().all(StepDevice::is_heuristic)
    };
    let (failing, rest): (Vec<_>, Vec<_>) = steps.iter().partition(|step| fails(step));
    // `fencing-level-fences-nothing` reports nodes that have only such levels.
    if failing.is_empty() || !rest.iter().all(|step| stops_nothing(step)) {
        return None;
    }
    let name = shown(&node.name);
    let words = if rest.is_empty() {
        "fails"
    } else {
        "fails or stops nothing"
    };
    let message =
        format!("every fencing level of the node {name} {words}: Pacemaker tries no other devices");
    let mut finding = Finding::new(Subject::new("node", node.name.as_ref()), node.span, message)
        .help("correct one level: all its devices must exist and be able to fence the node");
    for step in &steps {
        let mut devices = step.devices.iter();
        if let Some(device) = devices.find(|device| device.is_usable() == Some(false)) {
            finding = finding.related(device.span, "fails for this node");
        }
    }
    Some(finding)
}

/// A target that is the same host under a longer or shorter name.
fn namesake<'d, 'c>(
    cluster: &'d Cluster<'c>,
    node: &ClusterNode<'c>,
) -> Option<(&'d FenceDevice<'c>, &'d Target<'c>)> {
    let mut targets = cluster.fence_devices().iter().flat_map(|device| {
        device
            .known_targets()
            .iter()
            .map(move |target| (device, target))
    });
    targets.find(|(_, target)| node.is_namesake(target.name))
}
