//! `fence-device-without-ban`: a fence device can run on its own target

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cluster::{FenceDevice, OnOwnTarget, Target};
use cib_model::internal::{has_one_machine, other_banned_node};

use crate::host_lists::doubt::TargetEvidence;
use crate::host_lists::intent::copy_help;
use crate::prelude::*;
use crate::shared::device_bans::{BanObstacles, ban_to_correct};

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-without-ban",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device can run on the node that it fences",
    why: "When a node fails, another node must fence it. If the device runs on its own target, its monitor \
          does not test the connection from those other nodes. This is a warning for `external/libvirt` \
          and `fence_virsh`: each node needs its own login to the hypervisor, and the monitor then tests the \
          wrong one. For other agents it is advice; vendors recommend a ban. It is also a warning, without a fix, if a libvirt \
          device is banned from another node, and only its list ties the domain to the target: the lists may be crossed.",
    remedy: "Ban the device from its target: add an `rsc_location` with this node and the score -INFINITY. `cib-lint --fix --unsafe-fixes` adds it, or corrects the only ban of the device; the device then moves to another \
          node. If a service is grouped or colocated with the device, or ordered after it, separate them first.",
    references: &[references::FENCING, references::CONSTRAINTS],
    bad: &[Example::new(
        "No location constraint",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="«fence-node1»" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence-node1` is banned from `node1`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="ban-1" rsc="fence-node1" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    fact: Some(Fact::OfDevices(
        "can run on its own target",
        "can run on their own targets",
    )),
    has_fix: true,
    ..Traits::core(CoreCheck::SelfFencing, FencingEffect::None)
};

/// The agents that log in to the hypervisor from each node.
const LIBVIRT_AGENTS: [&str; 2] = ["external/libvirt", "fence_virsh"];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A script with the devices of several nodes usually has their bans, too.
    let is_fencing_script = cluster.parsed().is_script && cluster.fencing_nodes().is_some();
    if !cluster.knows_constraints() && !is_fencing_script {
        return;
    }

    let mut obstacles = None;
    let mut evidence = None;
    for (device, target, relation) in cx.single_target_devices() {
        // A target that only a level or a plug implies is not enough to expect a ban in a script.
        let expects_ban = cluster.knows_constraints() || device.only_target().is_some();
        if !matches!(relation, OnOwnTarget::Free)
            || !expects_ban
            || has_second_target(cluster, device, &target)
            || cx.has_broken_list(device)
        {
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(target.name);
        let message = format!(
            "{id} can run on {name}, the node it fences: while it runs there, its monitor does not test access from the other nodes"
        );
        let mut finding = Finding::for_device(device, device.span(), message)
            .related(target.span, "its only target");
        if LIBVIRT_AGENTS.contains(&device.agent()) {
            finding = finding.severity(Severity::Warning);
        }

        if let Some(help) = copy_help(cluster, device) {
            cx.report(finding.help(help));
            continue;
        }

        let mut ban = format!("ban {id} from {name} with a -INFINITY location constraint");
        // The node without a device may have been forgotten in this host list. Its peer then needs the device.
        if cluster.fence_devices().len() == 1
            && !has_one_machine(cluster, device)
            && cx.has_unfenceable_node()
        {
            ban.push_str(", unless you add another node to this device");
        }
        // The other ban may be right, and the host list wrong. A new ban would hide that, so there is no command.
        if device.known.is_some_and(|agent| agent.libvirt)
            && let Some(domain) = cluster.plug(device, target.name)
            && let Some(other) = other_banned_node(cluster, device, target.name)
            && evidence
                .get_or_insert_with(|| TargetEvidence::new(cluster))
                .doubt(device, target.name, domain)
                .is_some()
        {
            // In a pair, two bans would leave no node for the device.
            let alternative = match cluster.two_members() {
                Some(_) => "",
                None => " (if that ban is deliberate, add a second one)",
            };
            cx.report(finding.severity(Severity::Warning).help(format!(
                "check that {name} runs in {}; if so, ban {id} from {name} instead of {}{alternative}; otherwise correct its target",
                quote_value(domain),
                quote_value(&other.name)
            )));
            continue;
        }
        let obstacles = obstacles.get_or_insert_with(|| BanObstacles::new(cx));
        let preparations = obstacles.preparations(device);
        if !preparations.is_empty() {
            cx.report(finding.help(format!("{}, then {ban}", preparations.join(", "))));
            continue;
        }

        let node = cluster
            .node(target.name)
            .map_or(target.name, |node| &node.name);
        if let Some((location, wrong)) = ban_to_correct(cluster, device, node) {
            let help = format!(
                "replace {} with {name} in constraint {}; if that ban is deliberate, add a second one instead",
                quote_value(wrong.as_str()),
                quote_value(location.id())
            );
            let change = Change::Attributes {
                tag: "rsc_location",
                id: location.id().to_owned(),
                attributes: vec![("node", node.to_owned())],
            };
            cx.report(
                finding
                    .related(wrong.span(), "its only ban is for another node")
                    .help(help)
                    .fix_by(change),
            );
            continue;
        }
        cx.report(finding.help(ban).fix_by(Change::Location {
            resource: device.id().to_owned(),
            node: node.to_owned(),
            allowed: false,
        }));
    }
}

/// Returns whether the plug has the name of another node, as in `hostlist=a:b`. Pacemaker then uses the device for that
/// node too, which a ban could prevent.
fn has_second_target(cluster: &Cluster<'_>, device: &FenceDevice<'_>, target: &Target<'_>) -> bool {
    let Some(plug) = target.plug else {
        return false;
    };
    !target.is(plug) && device.can_fence(plug) == Some(true) && cluster.node(plug).is_some()
}
