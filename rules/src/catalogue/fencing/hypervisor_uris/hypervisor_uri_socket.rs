//! `hypervisor-uri-socket`: `hypervisor_uri` uses a socket that may not exist

use cib_model::libvirt::UriParameter;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-socket",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses a socket that may not exist",
    why: "`libvirt-sock` is the socket of libvirtd. Since libvirt 8, many distributions run one \
          daemon for each driver instead. There, only virtproxyd listens on this socket, if it is \
          enabled. Without it, the connection is refused and fencing fails.",
    remedy: "Remove `socket=` from the URI: libvirt then finds the socket itself. Or enable \
          `virtproxyd.socket` on the hypervisor.",
    references: &[references::LIBVIRT_DAEMONS, references::LIBVIRT_URI],
    bad: &[Example::new(
        "The socket of libvirtd",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@host1/system?socket=«/var/run/libvirt/libvirt-sock»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "libvirt finds the socket",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@host1/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::None);

const DEFAULT_SOCKETS: [&str; 2] = ["/run/libvirt/libvirt-sock", "/var/run/libvirt/libvirt-sock"];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else { continue };
        // libvirt does not find a socket that is mounted into a container, or that of another user's session.
        let is_default = |it: &&UriParameter<'_>| DEFAULT_SOCKETS.contains(&it.value.text);
        let socket = uri.effective_parameter("socket").filter(is_default);
        let Some(socket) = socket.filter(|_| uri.local_socket().is_none()) else {
            continue;
        };

        let id = quote_value(found.device.id());
        let path = quote_value(socket.value.text);
        let message = format!(
            "{id} hard-codes socket {path} in `hypervisor_uri`: it may not exist on a host without libvirtd"
        );
        let span = found.setting.value.part(&socket.value.range);
        cx.report(
            Finding::for_device(found.device, span, message)
                .help("remove `socket=` from `hypervisor_uri` and let libvirt find the socket"),
        );
    }
}
