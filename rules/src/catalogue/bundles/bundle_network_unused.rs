//! `bundle-network-unused`: a bundle has address settings, but no `ip-range-start`

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-network-unused",
    area: Area::Bundles,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A bundle has settings for addresses, but no `ip-range-start`",
    why: "`host-interface`, `host-netmask` and `add-host` apply to the addresses that start with \
          `ip-range-start`. Without it, the containers use the network of the node, and Pacemaker \
          ignores these settings.",
    remedy: "Set `ip-range-start`, or remove the other settings.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "Only a control port",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121" «host-interface»="eth0"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    good: &[Example::new(
        "With addresses",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network ip-range-start="192.0.2.10" host-interface="eth0" host-netmask="24"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (resource, bundle) in cluster.bundles() {
        let Some(network) = &bundle.network else {
            continue;
        };
        if network.ip_range_start.is_some() || !bundle.is_reached() {
            continue;
        }

        let interface = network
            .host_interface
            .as_ref()
            .map(|it| ("host-interface", it.name_span()));
        let mask = network
            .host_netmask
            .as_ref()
            .map(|it| ("host-netmask", it.name_span()));
        let add_host = network
            .add_host
            .as_ref()
            .map(|it| ("add-host", it.name_span()));
        let Some((name, span)) = interface.or(mask).or(add_host) else {
            continue;
        };

        let message = format!(
            "`{name}` of the bundle {} has no effect without `ip-range-start`",
            quote_value(resource.id())
        );
        cx.report(
            Finding::for_resource(resource, span, message)
                .help(format!("set `ip-range-start`, or remove `{name}`")),
        );
    }
}
