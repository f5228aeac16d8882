//! `storage-used-before-fencing`: a storage resource can start before a lost node is fenced

use crate::prelude::*;
use crate::shared::single_node::is_single_node;
use crate::shared::storage::is_storage;

pub(crate) const RULE: Rule = Rule {
    id: "storage-used-before-fencing",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A storage resource can start before a lost node is fenced",
    why: "With `requires=nothing` or `requires=quorum`, Pacemaker starts the resource on another node while the lost node may \
          still write to the same device. Two nodes then write at the same time, and data is lost.",
    remedy: "Remove `requires`, or set it to `fencing`.",
    references: &[references::RESOURCES, references::FENCING],
    bad: &[Example::new(
        "A file system that does not wait",
        r#"<resources>
  <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
    <meta_attributes id="data-meta">
      <nvpair id="data-requires" name="requires" value="«nothing»"/>
    </meta_attributes>
    <instance_attributes id="data-parameters">
      <nvpair id="data-device" name="device" value="/dev/vg/data"/>
      <nvpair id="data-directory" name="directory" value="/srv"/>
      <nvpair id="data-type" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A mount from a file server",
        r#"<resources>
  <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
    <meta_attributes id="data-meta">
      <nvpair id="data-requires" name="requires" value="nothing"/>
    </meta_attributes>
    <instance_attributes id="data-parameters">
      <nvpair id="data-device" name="device" value="nas.example.com:/data"/>
      <nvpair id="data-directory" name="directory" value="/srv"/>
      <nvpair id="data-type" name="fstype" value="nfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() == Some(false) || is_single_node(cx) {
        return;
    }

    let mut findings = Vec::new();
    for primitive in cluster.primitives() {
        let Some(setting) = cluster.meta(primitive, "requires") else {
            continue;
        };

        let value = setting.value.as_str();
        let waits = !matches!(value, "nothing" | "quorum");
        if waits || setting.conditional || !is_storage(cluster, primitive) {
            continue;
        }

        let message = format!(
            "{} can start while a lost node is still writing to the same storage, because `requires` is {}",
            quote_value(primitive.id()),
            quote_value(value)
        );
        let subject = Subject::new("primitive", primitive.id());
        let help = "remove `requires` so that the resource waits for fencing";
        let finding = Finding::new(subject, setting.value.span(), message).help(help);
        findings.push(finding.fix_by_removing(cluster, setting.pair, Safety::Unsafe));
    }
    cx.report_once_per_value(findings);
}
