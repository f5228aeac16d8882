//! `hypervisor-uri-password`: `hypervisor_uri` contains a password

use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-password",
    area: Area::Fencing,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`hypervisor_uri` contains a password",
    why: "libvirt takes no password from a URI, so the login works only with a key or with `auth.conf`. The \
          password is also readable in the configuration, its backups and every support report.",
    remedy: "Remove the password from the URI, and change it. Log in with an ssh key, or write the password into \
          `/etc/libvirt/auth.conf` on every node.",
    references: &[references::LIBVIRT_URI, references::LIBVIRT_AUTH],
    bad: &[Example::new(
        "A password after the user name",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root:«sesame»@kvm1.example.com/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A user name alone",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@kvm1.example.com/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::UriPassword);
}
