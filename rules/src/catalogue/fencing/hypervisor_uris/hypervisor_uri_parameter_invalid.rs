//! `hypervisor-uri-parameter-invalid`: a parameter in `hypervisor_uri` has an invalid value

use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-parameter-invalid",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A parameter in `hypervisor_uri` has an invalid value",
    why: "libvirt checks the parameters of a URI before it connects. `no_verify`, `no_tty` and `no_sanity` \
          need a number; `mode`, `proxy` and `auth` one of a few words; `name` a URI; and `command` and `netcat` a \
          program without arguments. With any other value, the device fails to start and cannot fence.",
    remedy: "Correct the value, and separate parameters with `&`, written as `&amp;` in XML.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "A word instead of a number",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com/system?«no_tty=true»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A number",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com/system?no_tty=1"/>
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
    report_defects(cx, DefectKind::UriParameterInvalid);
}
