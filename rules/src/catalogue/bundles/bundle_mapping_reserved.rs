//! `bundle-mapping-reserved`: a bundle maps a port or directory that Pacemaker maps itself

use cib_model::{Span, facts};
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-mapping-reserved",
    area: Area::Bundles,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A bundle maps a port or directory that Pacemaker maps itself",
    why: "For each container, Pacemaker maps the control port, a directory for the logs to \
          `/var/log`, and the key of the cluster to `/etc/pacemaker/authkey`. If the same port or \
          directory is mapped again, the container engine refuses to start the container, or the \
          mapping hides files that the cluster needs.",
    remedy: "Remove the mapping. If the service itself listens on that port, set another \
             `control-port`.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "The control port",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network ip-range-start="192.0.2.10" host-interface="eth0">
      <port-mapping id="dbs-port" port="«3121»"/>
    </network>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    good: &[Example::new(
        "Another port and directory",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network ip-range-start="192.0.2.10" host-interface="eth0">
      <port-mapping id="dbs-port" port="5432"/>
    </network>
    <storage>
      <storage-mapping id="dbs-logs" source-dir="/var/log/dbs" target-dir="/var/log/db"/>
    </storage>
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
        let ports = bundle.network.iter().flat_map(|it| &it.port_mappings);
        let control = bundle.control_port();
        let id = quote_value(resource.id());

        for mapping in ports {
            let inner = mapping.internal_port.as_ref().or(mapping.port.as_ref());
            let Some(port) = inner.filter(|port| port.get().ok() == Some(control)) else {
                continue;
            };

            let message = format!(
                "the bundle {id} maps the control port {}, which Pacemaker maps itself",
                quote_value(port.as_str())
            );
            cx.report(
                Finding::for_resource(resource, port.span(), message)
                    .help("remove the mapping, or set another `control-port`"),
            );
        }

        let mut taken: HashMap<&str, Span> = HashMap::new();
        for mapping in bundle.storage.iter().flat_map(|it| &it.storage_mappings) {
            let Some(target) = &mapping.target_dir else {
                continue;
            };

            let dir = target.as_str().trim_end_matches('/');
            let message = if facts::reserved_dirs().contains(&dir) {
                format!(
                    "the bundle {id} maps the directory {}, which Pacemaker maps itself",
                    quote_value(target.as_str())
                )
            } else if taken.contains_key(dir) {
                format!(
                    "the bundle {id} maps the directory {} twice",
                    quote_value(target.as_str())
                )
            } else {
                taken.insert(dir, target.span());
                continue;
            };
            let mut finding = Finding::for_resource(resource, target.span(), message)
                .help(format!("remove this `storage-mapping` from {id}"));
            if let Some(first) = taken.get(dir) {
                finding = finding.related(*first, "the first mapping");
            }
            cx.report(finding);
        }
    }
}
