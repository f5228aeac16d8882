//! `fence-plugs-differ`: two fence devices name different domains for one node

use cib_model::cluster::Plug;
use cib_model::text::quote_value;
use foldhash::{HashMap, HashMapExt as _};

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-plugs-differ",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two fence devices name different domains for one node",
    why: "A node runs in one domain. If two fence devices on the same host name different domains for it, one \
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

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Maps each hypervisor and node to its plugs and their devices.
    let mut seen: HashMap<_, Vec<(Plug<'_>, &str)>> = HashMap::new();
    for device in cluster.fence_devices() {
        let libvirt = device.known.filter(|agent| agent.libvirt);
        let Some(endpoint) = libvirt.and_then(|_| cluster.endpoint(device)) else {
            continue;
        };
        // Skip UUIDs and numeric ids, which only the host can resolve to names.
        let plugs = cx.intact_plugs(device).into_iter();
        for plug in plugs.filter(|plug| !is_uuid(plug.name) && plug.name.parse::<u64>().is_err()) {
            let node = plug.node.to_ascii_lowercase();
            let seen = seen
                .entry((endpoint.through, endpoint.host.clone(), node))
                .or_default();
            if let Some((taken, other)) = seen.iter().find(|(taken, _)| taken.name != plug.name) {
                let (node, name) = (quote_value(plug.node), quote_value(plug.name));
                let message = format!(
                    "{} fences the node {node} as the domain {name}, but {} as {}: one of them stops another machine",
                    quote_value(device.id()),
                    quote_value(other),
                    quote_value(taken.name)
                );
                cx.report(
                    Finding::for_device(device, plug.span, message)
                        .related(taken.span, "another domain")
                        .help(format!("write the domain of {node} in both devices")),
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
