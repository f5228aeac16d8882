//! `host-map-ignored`: an `external/` fence agent never sees `pcmk_host_map`

use cib_model::cluster::{HostEntry, host_domain_entries};
use foldhash::HashSet;

use crate::host_lists::syntax::Syntax;
use crate::host_lists::syntax_of;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-map-ignored",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An `external/` fence agent never sees `pcmk_host_map`",
    why: "Pacemaker uses the map to decide which nodes the device can fence, but passes only the \
          node name to agents of cluster-glue. The agent looks up this name in its own list, so \
          the plug from the map is lost. Fencing fails, or stops the domain that has the name of \
          the node.",
    remedy: "Set the domain in the agent's own parameter, for `external/libvirt` in \
          `hostlist=\"node:domain\"`, and remove `pcmk_host_map`.",
    references: &[references::FENCING, references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "The domain is only in `pcmk_host_map`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-pcmk_host_map" name="pcmk_host_map" value="«node1:vm1»"/>
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`fence_xvm` receives the plug",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    concerns_whole_list: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let map = device.parameter("pcmk_host_map");
        let Some(map) = map.filter(|_| device.agent().starts_with("external/")) else {
            continue;
        };

        let entries = cib_model::cluster::host_map_entries(map.value.as_str(), cluster.version);
        // A map that only repeats `hostlist=node1:vm1` does no harm.
        let own = device
            .parameter("hostlist")
            .filter(|_| syntax_of(device, "hostlist") == Some(Syntax::Domains));
        if own.is_some_and(|list| list.is_hidden()) {
            continue;
        }
        let own = host_domain_entries(own.map_or("", |list| list.value.as_str()));
        let own: HashSet<_> = own.iter().map(|entry| (entry.host, entry.plug)).collect();
        let renamed = |entry: &&HostEntry<'_>| {
            entry.plug.is_some_and(|plug| plug != entry.host)
                && !own.contains(&(entry.host, entry.plug))
        };
        let Some(entry) = entries
            .iter()
            .find(renamed)
            .filter(|_| !cx.has_broken_list(device))
        else {
            continue;
        };

        let id = quote_value(device.id());
        let agent = quote_value(device.agent());
        let host = quote_value(entry.host);
        let plug = quote_value(entry.plug.unwrap_or_default());
        let message = format!(
            "{id} maps {host} to {plug} in `pcmk_host_map`, but that map is never passed to {agent}"
        );
        let own_list = device.known.and_then(|agent| agent.targets);
        let help = match own_list.and_then(|list| Some((list.name, syntax_of(device, list.name)?))) {
            Some((name, syntax)) => format!(
                "set the domain in the agent's own parameter, for example {} in `{name}`",
                quote_value(&syntax.pair(entry.host, entry.plug.unwrap_or_default()))
            ),
            None => "list the nodes in `pcmk_host_list` instead, and check that the agent finds each machine without the map".to_owned(),
        };
        cx.report(Finding::for_device(device, map.value.part(&entry.range), message).help(help));
    }
}
