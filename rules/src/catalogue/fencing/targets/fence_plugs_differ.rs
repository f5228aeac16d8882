//! `fence-plugs-differ`: a node is mapped to two different machines

use cib_model::cluster::Plug;
use cib_model::facts::Through;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-plugs-differ",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A node is mapped to two different machines",
    why: "A node runs in one domain or virtual machine. \
          If two fence devices on the same host name different domains for it, one \
          of them stops another machine and reports success: the node keeps running while its resources start \
          elsewhere.",
    remedy: "Find the domain of the node (`virsh list` on the host), and correct the other device.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`node1` as `vm1` and as `vm2`",
        r#"<resources>
  <primitive id="f1" class="stonith" type="fence_virsh">
    <instance_attributes id="f1-params">
      <nvpair id="f1-ip" name="ip" value="host1"/>
      <nvpair id="f1-pcmk_host_map" name="pcmk_host_map" value="node1:vm1"/>
    </instance_attributes>
  </primitive>
  <primitive id="f2" class="stonith" type="fence_virsh">
    <instance_attributes id="f2-params">
      <nvpair id="f2-ip" name="ip" value="host1"/>
      <nvpair id="f2-pcmk_host_map" name="pcmk_host_map" value="node1:«vm2»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "One domain for each node",
        r#"<resources>
  <primitive id="f1" class="stonith" type="fence_virsh">
    <instance_attributes id="f1-params">
      <nvpair id="f1-ip" name="ip" value="host1"/>
      <nvpair id="f1-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Maps each hypervisor and node to its plugs and their devices.
    let mut seen: HashMap<_, Vec<(Plug<'_>, &str)>> = HashMap::new();
    for device in cluster.fence_devices() {
        let (Some(agent), Some(endpoint)) = (device.known, cluster.endpoint(device)) else {
            continue;
        };
        // A node can have several outlets, but is only one virtual machine.
        if agent.heuristic
            || !matches!(
                endpoint.through,
                Through::Hypervisor | Through::Manager | Through::Cloud
            )
        {
            continue;
        }

        let (family, machine) = if agent.libvirt {
            ("libvirt", "domain")
        } else {
            (agent.name, "machine")
        };

        for plug in cx.intact_plugs(device) {
            // Only the host can resolve UUIDs, paths and the ids of domains to names.
            if is_uuid(plug.name)
                || plug.name.starts_with('/')
                || (agent.libvirt && plug.name.parse::<u64>().is_ok())
            {
                continue;
            }

            let node = plug.node.to_ascii_lowercase();
            let seen = seen
                .entry((family, endpoint.host.clone(), node))
                .or_default();
            if let Some((taken, other)) = seen.iter().find(|(taken, id)| {
                taken.name != plug.name && (agent.libvirt || *id != device.id())
            }) {
                let node = quote_value(plug.node);
                let name = quote_value(plug.name);
                let message = format!(
                    "{} maps {node} to {machine} {name}, but {} maps it to {}: one of these mappings will power off the wrong machine",
                    quote_value(device.id()),
                    quote_value(other),
                    quote_value(taken.name)
                );
                let help = if *other == device.id() {
                    format!(
                        "map {node} only to the correct {machine} in {}",
                        quote_value(other)
                    )
                } else {
                    format!("map {node} to the correct {machine} in both fence devices")
                };
                cx.report(
                    Finding::for_device(device, plug.span, message)
                        .related(taken.span, format!("a different {machine}"))
                        .help(help),
                );
            }
            // Two distinct names are enough: any further name differs from one of them.
            if seen.len() < 2 && seen.iter().all(|(taken, _)| taken.name != plug.name) {
                seen.push((plug, device.id()));
            }
        }
    }
}

fn is_uuid(name: &str) -> bool {
    let groups: Vec<_> = name.split('-').map(str::len).collect();
    groups == [8, 4, 4, 4, 12] && name.bytes().all(|c| c == b'-' || c.is_ascii_hexdigit())
}
