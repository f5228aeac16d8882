//! `bundle-replicas-per-host-reset`: a bundle cannot run several containers per node without addresses

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-replicas-per-host-reset",
    area: Area::Bundles,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A bundle cannot run several containers per node without addresses",
    why: "Without their own addresses, the containers listen on the `control-port` of the node, and only one \
          can do so. Pacemaker treats `replicas-per-host` as 1, and `crm_verify` reports an error.",
    remedy: "Set `ip-range-start` to give each container an address, or remove \
             `replicas-per-host`.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "Containers that share a port",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="4" replicas-per-host="«2»"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    good: &[Example::new(
        "An address for each container",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="4" replicas-per-host="2"/>
    <network ip-range-start="192.0.2.10" host-interface="eth0"/>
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
        let has_addresses = bundle
            .network
            .as_ref()
            .is_some_and(|it| it.ip_range_start.is_some());
        let per_host = bundle
            .container()
            .and_then(|it| it.replicas_per_host.as_ref());
        let Some(per_host) = per_host.filter(|it| it.get().is_ok_and(|number| number > 1)) else {
            continue;
        };
        if bundle.primitive.is_none() || has_addresses || !bundle.is_reached() {
            continue;
        }

        let message = format!(
            "the containers of the bundle {} have no addresses: Pacemaker treats `replicas-per-host` as 1",
            quote_value(resource.id())
        );
        cx.report(
            Finding::for_resource(resource, per_host.span(), message)
                .help("set `ip-range-start`, or remove `replicas-per-host`"),
        );
    }
}
