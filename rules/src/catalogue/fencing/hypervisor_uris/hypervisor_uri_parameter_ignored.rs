//! `hypervisor-uri-parameter-ignored`: libvirt ignores a parameter in `hypervisor_uri`

use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-parameter-ignored",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "libvirt ignores a parameter in `hypervisor_uri`",
    why: "libvirt does not report a parameter that it does not know, or that belongs to another transport. It \
          connects without the intended key or certificate. If the defaults do not work, the device cannot \
          fence.",
    remedy: "Correct the name of the parameter or the transport, or remove the parameter.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "A misspelt name",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com/system?«key_file»=/root/.ssh/fence"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The correct name",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com/system?keyfile=/root/.ssh/fence"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::UriParameterIgnored);
}
