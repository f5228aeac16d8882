//! `fence-device-stopped`: a fence device is disabled

use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-stopped",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device is disabled, so no node can use it",
    why: "Pacemaker can use a fence device that does not run anywhere, but not a disabled one: with \
          `target-role=Stopped`, every node drops the device. Nodes that only this device can fence are then \
          not fenced.",
    remedy: "Remove `target-role`, or set it to `Started`. If you no longer need the device, remove its \
          primitive.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "A disabled fence device",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="fence_xvm">
    <meta_attributes id="fence-node1-meta">
      <nvpair id="fence-node1-role" name="target-role" value="«Stopped»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An enabled fence device",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="fence_xvm">
    <meta_attributes id="fence-node1-meta">
      <nvpair id="fence-node1-role" name="target-role" value="Started"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(setting) = cluster.is_stopped(&device.resource) else {
            continue;
        };
        let id = quote_value(device.id());
        let message = format!("the fence device {id} is disabled: no node can use it");
        let mut finding = Finding::for_device(device, setting.value.span(), message)
            .related(device.span(), "the fence device")
            .help("remove `target-role`, or set it to `Started`");
        for level in cluster.cib.fencing_levels() {
            let mut names = level.device_names();
            if let Some((_, span)) = names.find(|(name, _)| *name == device.id()) {
                finding = finding.related(span, "this level fails");
            }
        }
        cx.report(finding);
    }
}
