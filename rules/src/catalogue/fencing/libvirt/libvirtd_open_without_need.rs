//! `libvirtd-open-without-need`: libvirt opens a TCP port that no fence device uses

use cib_model::input::FileId;

use crate::prelude::*;
use crate::shared::libvirtd::closing_advice;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-open-without-need",
    area: Area::Fencing,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "libvirt opens a TCP port that no fence device uses",
    why: "Anyone on the network can read the traffic on this port, including passwords, and a \
          client that logs in is root on the hypervisor. Fencing does not need the port: all \
          devices use another transport.",
    remedy: "Unless other programs need the port, set `listen_tcp = 0`, disable and stop the daemon's TCP socket \
          unit, and restart the daemon.",
    references: &[references::LIBVIRT_REMOTE],
    bad: &[Example::with_files(
        "The devices use SSH",
        CIB_WITH_SSH,
        &[("libvirtd.conf", "listen_tcp = «1»\nauth_tcp = \"sasl\"\n")],
    )],
    good: &[Example::with_files(
        "The port is closed",
        CIB_WITH_SSH,
        &[("libvirtd.conf", "listen_tcp = 0\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

const CIB_WITH_SSH: &str = r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for daemon in &cx.companions.daemons {
        let is_open = daemon.may_listen() && daemon.flag("listen_tcp") == Some(true);
        let setting = daemon.get("listen_tcp").filter(|_| is_open);
        let (Some(setting), Some(uris)) = (setting, cluster.uris_to(daemon)) else {
            continue;
        };
        if uris.all().iter().any(|uri| uri.goes_over("tcp")) {
            continue;
        }
        let Some(first) = uris.all().first() else {
            continue;
        };

        let message = "libvirt opens an unencrypted TCP port that no fence device uses";
        let finding = Finding::new(Subject::new("setting", setting.name), setting.span, message)
            .in_file(daemon.file)
            .related_in(
                FileId::Cib,
                first.transport_span(),
                "uses another transport",
            )
            .help(closing_advice(cluster, daemon));
        cx.report(finding);
    }
}
