//! `fence-file-unusable`: a fence device cannot use a key or certificate file

use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "fence-file-unusable",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device cannot use a key or certificate file",
    why: "Pacemaker runs the agent without a shell, in a directory of its own. Nothing expands `~` or `$HOME`, \
          and a relative path leads nowhere. The agent then refuses every action. In a URI this is usually a warning, \
          because ssh and libvirt can fall back on default files.",
    remedy: "Write the absolute path. For ssh, name the private key, not the file that ends in `.pub`.",
    references: &[references::FENCING_LIBRARY, references::FENCE_VIRT],
    bad: &[Example::new(
        "A path that starts with `~`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="«~/.ssh/id_ed25519»"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An absolute path",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_ed25519"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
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
    report_defects(cx, DefectKind::File);
}
