//! `bundle-address-invalid`: the IP range of a bundle is invalid

use std::net::Ipv4Addr;

use cib_model::cib::Bundle;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-address-invalid",
    area: Area::Bundles,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The IP range of a bundle is invalid",
    why: "Pacemaker counts up from `ip-range-start`, with one IPv4 address for each container. If \
          the value is an IPv6 address or not an address at all, it cannot create a second one: \
          the resource for it is called `(null)`. After 254, it continues with 1 in the next \
          network, which needs another route.",
    remedy: "Write an IPv4 address that is followed by enough free addresses for all containers.",
    references: &[references::CLONES],
    bad: &[
        Example::new(
            "An incomplete address",
            r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network ip-range-start="«192.0.2»" host-interface="eth0"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
        ),
        Example::new(
            "An IPv6 address",
            r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network ip-range-start="«2001:db8::1»" host-interface="eth0"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Enough addresses for all containers",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="3"/>
    <network ip-range-start="192.0.2.252" host-interface="eth0" host-netmask="24"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    check,
};

/// The highest last octet that Pacemaker assigns (`lib/pengine/bundle.c`; tested with `crm_simulate`).
const MAX_LAST_OCTET: i64 = 254;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (resource, bundle) in cluster.bundles() {
        let Some(network) = &bundle.network else {
            continue;
        };

        if let Some(start) = &network.ip_range_start
            && let Some(message) = ip_range_problem(resource.id(), start.as_str(), bundle)
        {
            cx.report(Finding::for_resource(resource, start.span(), message).help(
                "write an IPv4 address that is followed by enough free addresses for all containers",
            ));
        }
        let mask = network.host_netmask.as_ref();
        let off = |number| !(1..=32).contains(&number);
        if let Some(mask) = mask.filter(|mask| mask.get().is_ok_and(off)) {
            let message = format!(
                "the netmask {} of the bundle {} is not valid for IPv4",
                quote_value(mask.as_str()),
                quote_value(resource.id())
            );
            cx.report(
                Finding::for_resource(resource, mask.span(), message)
                    .help("write a number of bits from 1 to 32"),
            );
        }
    }
}

fn ip_range_problem(id: &str, start: &str, bundle: &Bundle<'_>) -> Option<String> {
    let id = quote_value(id);
    let replicas = bundle.replicas();
    let Ok(address) = start.parse::<Ipv4Addr>() else {
        let then = if replicas > 1 {
            ": only the first container gets an address"
        } else {
            ""
        };
        return Some(format!(
            "the `ip-range-start` {} of the bundle {id} is not an IPv4 address{then}",
            quote_value(start)
        ));
    };

    let [.., last] = address.octets();
    let room = MAX_LAST_OCTET - i64::from(last) + 1;
    (replicas > room.max(1)).then(|| {
        format!(
            "the IP range of the bundle {id} from {} has addresses for only {} of {replicas} \
             containers: the others get addresses of the next network",
            quote_value(start),
            room.max(1)
        )
    })
}
