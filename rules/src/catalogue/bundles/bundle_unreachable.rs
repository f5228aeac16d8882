//! `bundle-unreachable`: a bundle whose containers cannot be reached

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-unreachable",
    area: Area::Bundles,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The cluster cannot connect to the resource in a bundle",
    why: "The cluster manages the resource in a container through an address (`ip-range-start`) or a port of \
          the node (`control-port`). Without either, Pacemaker ignores the whole bundle, and `crm_verify` \
          reports an error. If the network of the container is `none`, the cluster cannot connect to it.",
    remedy: "Set `ip-range-start` or `control-port`, and do not set the network of the container \
             to `none`.",
    references: &[references::CLONES],
    bad: &[
        Example::new(
            "No network",
            r#"<resources>
  <bundle id="«dbs»">
    <podman image="example.com/db:1" replicas="2"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
        ),
        Example::new(
            "A network without address and port",
            r#"<resources>
  <bundle id="«dbs»">
    <podman image="example.com/db:1" replicas="2"/>
    <network host-interface="eth0"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A control port",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (resource, bundle) in cluster.bundles() {
        if bundle.primitive.is_none() {
            continue;
        }
        if !bundle.is_reached() {
            let message = format!(
                "the bundle {} has neither `ip-range-start` nor `control-port`: Pacemaker ignores it",
                quote_value(resource.id())
            );
            cx.report(
                Finding::for_resource(resource, resource.span(), message).help(
                    "set `ip-range-start` or `control-port` in the `<network>` of the bundle",
                ),
            );
            continue;
        }

        let network = bundle.container().and_then(|it| it.network.as_ref());
        if let Some(network) = network.filter(|network| network.as_str() == "none") {
            let message = format!(
                "the containers of the bundle {} have no network: the cluster cannot connect to them",
                quote_value(resource.id())
            );
            cx.report(
                Finding::for_resource(resource, network.span(), message)
                    .severity(Severity::Warning)
                    .help("remove `network`, or name a network that the node can reach"),
            );
        }
    }
}
