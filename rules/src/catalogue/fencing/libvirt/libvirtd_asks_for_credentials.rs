//! `libvirtd-asks-for-credentials`: a libvirt daemon asks fence devices for credentials

use cib_model::cluster::HypervisorUri;
use cib_model::input::FileId;
use cib_model::libvirt::LibvirtdConf;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-asks-for-credentials",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A libvirt daemon asks fence devices for credentials",
    why: "With `sasl`, the default over TCP, the daemon asks for a name and password, or for a \
          Kerberos ticket. A fence agent cannot answer a prompt: the credentials must be on the \
          node, in `/etc/libvirt/auth.conf`, in the file that `authfile=` in the URI names, or in \
          a keytab. On a node without them, fencing fails. `polkit` never works over the network: \
          it identifies processes on the same host.",
    remedy: "Put the credentials on every node that can run the device, and test them there: \
          `virsh -c URI list </dev/null`.",
    references: &[references::LIBVIRT_AUTH],
    bad: &[Example::with_files(
        "A password over TCP",
        CIB_WITH_TCP,
        &[("libvirtd.conf", "listen_tcp = 1\nauth_tcp = \"«sasl»\"\n")],
    )],
    good: &[Example::with_files(
        "The URI names a file with the credentials",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+tcp://192.168.122.1/?authfile=/etc/cluster/libvirt-auth.conf"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[("libvirtd.conf", "listen_tcp = 1\nauth_tcp = \"sasl\"\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

const CIB_WITH_TCP: &str = r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+tcp://192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for daemon in &cx.companions.daemons {
        let uris = cluster.uris_to(daemon).filter(|_| daemon.may_listen());
        let Some(uris) = uris else {
            continue;
        };

        for (transport, auth, listen) in [
            ("tcp", "auth_tcp", "listen_tcp"),
            ("tls", "auth_tls", "listen_tls"),
        ] {
            let Some(how @ ("sasl" | "polkit")) = daemon.text(auth) else {
                continue;
            };

            let asked = |uri: &HypervisorUri<'_, '_>| {
                uri.goes_over(transport) && (how == "polkit" || !uri.has_parameter("authfile"))
            };
            let mismatched = uris.at_odds(asked);
            let setting = daemon.get(auth).or_else(|| daemon.get(listen));
            if let (Some(uri), Some(setting)) = (mismatched.first(), setting) {
                let finding = finding(daemon, uri, auth, how, setting.span)
                    .in_file(daemon.file)
                    .affects_all("primitive", mismatched.iter().map(|uri| uri.device.id()));
                let words = "cannot answer a prompt";
                cx.report(finding.related_in(FileId::Cib, uri.transport_span(), words));
            }
        }
    }
}

fn finding(
    conf: &LibvirtdConf<'_>,
    uri: &HypervisorUri<'_, '_>,
    auth: &str,
    how: &str,
    place: cib_model::Span,
) -> Finding {
    let id = quote_value(uri.device.id());
    let subject = Subject::new("setting", auth);
    if how == "polkit" {
        let message = format!(
            "`{auth}` is `polkit`, which works only for local connections: libvirt will always reject fence device {id}"
        );
        return Finding::new(subject, place, message)
            .severity(Severity::Warning)
            .help(format!(
                "use `+ssh` in `hypervisor_uri`, or set `{auth} = \"sasl\"`"
            ))
            .edits_daemon_conf(conf);
    }
    let message = format!(
        "`{auth}` is `{how}`, so fence device {id} can log in only from nodes that store the credentials"
    );
    Finding::new(subject, place, message)
        .help("add the credentials to `/etc/libvirt/auth.conf` on every node, or use `+ssh` in `hypervisor_uri`")
}
