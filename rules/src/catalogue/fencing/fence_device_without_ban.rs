//! `fence-device-without-ban`: a fence device can run on its own target

use std::cell::LazyCell;

use cib_model::change::Change;
use cib_model::cluster::OnOwnTarget;
use cib_model::internal::fencing_nodes;
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-without-ban",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device can run on the node that it fences",
    why: "If the device runs on its own target, its monitor does not show whether other nodes can reach it, \
          and when the target fails, only other nodes can fence it. This is a warning for `external/libvirt` \
          and `fence_virsh`: each node needs its own login to the hypervisor, and the monitor then tests the \
          wrong one. For other agents it is advice; vendors recommend a ban.",
    remedy: "Ban the device from its target: add an `rsc_location` with this node and the score -INFINITY. For \
          the two libvirt agents, `cib-lint --fix --unsafe-fixes` adds it; the device then moves to another \
          node.",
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
    has_fix: true,
    ..Traits::core(CoreCheck::SelfFencing, FencingEffect::None)
};

/// The agents that log in to the hypervisor from each node.
const LIBVIRT_AGENTS: [&str; 2] = ["external/libvirt", "fence_virsh"];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A script with the devices of several nodes usually has their bans, too.
    let is_fencing_script = cluster.parsed().is_script && fencing_nodes(cluster).is_some();
    if !cluster.knows_constraints() && !is_fencing_script {
        return;
    }
    let colocated = cx.colocations();
    let colocated = LazyCell::new(|| -> HashSet<_> {
        colocated
            .flat_map(|pair| [pair.dependent.resource.id(), pair.primary.resource.id()])
            .collect()
    });
    for (device, target, relation) in cx.single_target_devices() {
        // Pacemaker also uses the device for a node with the name of the plug, and a ban could prevent that.
        let plug = target
            .plug
            .filter(|plug| !target.is(plug) && device.can_fence(plug) == Some(true));
        let has_second_target = plug.is_some_and(|plug| cluster.node(plug).is_some());
        if !matches!(relation, OnOwnTarget::Free) || has_second_target || cx.has_broken_list(device)
        {
            continue;
        }
        let (id, name) = (quote_value(device.id()), quote_value(target.name));
        let message = format!(
            "the fence device {id} can run on its own target {name}: its monitor then does not test the connection from other nodes"
        );
        let is_libvirt = LIBVIRT_AGENTS.contains(&device.agent());
        let mut finding = Finding::for_device(device, device.span(), message);
        if is_libvirt {
            finding = finding.severity(Severity::Warning);
        }
        finding = finding.related(target.span, "its only target");
        let ban = format!("a location constraint for {id} on {name} with the score -INFINITY");
        // A ban would also apply to the rest of a group, and to colocated resources.
        if device.resource.container.is_some() || colocated.contains(device.id()) {
            let help =
                format!("separate {id} from its group, clone or colocations, then add {ban}");
            cx.report(finding.help(help));
            continue;
        }
        let node = cluster
            .node(target.name)
            .map_or(target.name, |node| &node.name);
        cx.report(finding.help(format!("add {ban}")).fix_by(Change::Location {
            resource: device.id().to_owned(),
            node: node.to_owned(),
            allowed: false,
        }));
    }
}
