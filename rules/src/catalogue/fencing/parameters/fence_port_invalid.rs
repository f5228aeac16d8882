//! `fence-port-invalid`: a fence device uses an invalid port, or another service's

use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "fence-port-invalid",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device uses an invalid port, or another service's",
    why: "The agent cannot connect to a port outside the range from 1 to 65535. The port of another service is \
          usually left over from a change of the transport: ssh does not answer on the ports of libvirt, 16509 \
          and 16514. This case is a warning, because a host can run a service on any port.",
    remedy: "Write the port of the service that the agent connects to, or remove the port to use the default.",
    references: &[references::LIBVIRT_REMOTE, references::FENCING_LIBRARY],
    bad: &[Example::new(
        "ssh on the TCP port of libvirt",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com:«16509»/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "ssh on a port of its own",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com:2222/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::Port);
}
