//! `bundle-port-invalid`: an invalid port

use cib_model::Span;
use cib_model::cluster::ClusterResource;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-port-invalid",
    area: Area::Bundles,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A bundle has an invalid port",
    why: "Ports are numbers from 1 to 65535, and a range has the smaller number first. The schema accepts any \
          number, and `crm_verify` reports nothing: the container engine refuses to start the container, or \
          the cluster cannot connect to it.",
    remedy: "Write a port from 1 to 65535, or a range such as `8000-8010`.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "An invalid control port",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="«99999»"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    good: &[Example::new(
        "Valid ports",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121">
      <port-mapping id="dbs-port" port="8080" internal-port="80"/>
      <port-mapping id="dbs-ports" range="9000-9010"/>
    </network>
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

        let mappings = network.port_mappings.iter();
        let ports = mappings
            .clone()
            .flat_map(|it| [&it.port, &it.internal_port]);
        for port in ports.chain([&network.control_port]).flatten() {
            if port.get().is_ok_and(|number| !is_port(number)) {
                cx.report(finding(resource, port.span(), port.as_str(), "port"));
            }
        }

        for range in mappings.filter_map(|it| it.range.as_ref()) {
            if !is_port_range(range.as_str()) {
                cx.report(finding(
                    resource,
                    range.span(),
                    range.as_str(),
                    "port range",
                ));
            }
        }
    }
}

fn finding(resource: &ClusterResource<'_>, span: Span, text: &str, what: &str) -> Finding {
    let message = format!(
        "the {what} {} of the bundle {} is invalid",
        quote_value(text),
        quote_value(resource.id())
    );
    Finding::for_resource(resource, span, message)
        .help("write ports from 1 to 65535, in a range with the smaller number first")
}

fn is_port(number: i64) -> bool {
    (1..=65535).contains(&number)
}

/// Returns whether `text` is a port, or an ascending range such as `8000-8010`.
fn is_port_range(text: &str) -> bool {
    let port = |text: &str| text.parse().ok().filter(|number| is_port(*number));
    match text.split_once('-') {
        Some((first, last)) => {
            matches!((port(first), port(last)), (Some(first), Some(last)) if first <= last)
        }
        None => port(text).is_some(),
    }
}
