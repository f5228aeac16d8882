//! `fence-device-stopped`: a fence device is disabled

use std::cell::LazyCell;

use foldhash::HashMap;

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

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

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // The setting can be in a template, or in a clone or group around the device.
    let holders = LazyCell::new(|| {
        let settings = cluster
            .effective_metas_where("target-role", |_, _| true)
            .into_iter();
        let holders = settings.map(|(holder, it)| (it.value.span(), describe_scope(holder)));
        holders.collect::<HashMap<_, _>>()
    });
    for device in cluster.fence_devices() {
        let Some(setting) = cluster.is_stopped(&device.resource) else {
            continue;
        };
        let id = quote_value(device.id());
        let default = cluster.default_meta("target-role");
        let (by, plural, help) = if default.is_some_and(|it| std::ptr::eq(it.pair, setting.pair)) {
            (
                " by `rsc_defaults`",
                "fence devices are disabled by `rsc_defaults`: no node can use them",
                "set `target-role=Started` on each fence device; removing `target-role` from `rsc_defaults` instead also starts all other resources".to_owned(),
            )
        } else {
            let holder = holders.get(&setting.value.span()).unwrap_or(&id);
            (
                "",
                "fence devices are disabled: no node can use them",
                format!("remove `target-role` from {holder}, or set it to `Started`"),
            )
        };
        let message = format!("the fence device {id} is disabled{by}: no node can use it");
        let mut finding = Finding::for_device(device, setting.value.span(), message)
            .plural(plural)
            .corrected_by(setting.value.span(), "Started")
            .help(help);
        for level in cluster.cib.fencing_levels() {
            let mut names = level.device_names();
            if let Some((_, span)) = names.find(|(name, _)| *name == device.id()) {
                finding = finding.related(span, "this level fails");
            }
        }
        cx.report(finding);
    }
}
