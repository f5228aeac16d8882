//! `fence-device-stopped`: a fence device is disabled

use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::{Cluster, Span};
use foldhash::HashMap;

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;
use crate::shared::disabled_devices::TargetChecks;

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
    let stopped: Vec<_> = cluster
        .fence_devices()
        .iter()
        .filter_map(|device| Some((device, cluster.is_stopped(&device.resource)?)))
        .collect();
    if stopped.is_empty() {
        return;
    }

    let owners = owners_of_target_roles(cluster);
    let checks = TargetChecks::new(cluster);
    let default = cluster
        .default_meta("target-role")
        .map(|role| role.value.span());

    for (device, role) in stopped {
        let span = role.value.span();
        let mut finding = if default == Some(span) {
            disabled_by_default(device, &role)
        } else {
            disabled_explicitly(device, &role, owners.get(&span))
        };

        for level in cluster.cib.fencing_levels() {
            if let Some((_, entry)) = level.device_names().find(|(name, _)| *name == device.id()) {
                finding = finding.related(entry, "this level fails");
            }
        }
        cx.report(
            checks
                .put_first(device, finding)
                .corrected_by(span, "Started"),
        );
    }
}

/// Names the element that has each `target-role`. For a device, that can be its template, group or clone.
fn owners_of_target_roles(cluster: &Cluster<'_>) -> HashMap<Span, String> {
    cluster
        .effective_metas_where("target-role", |_, _| true)
        .into_iter()
        .map(|(owner, role)| (role.value.span(), describe_scope(owner)))
        .collect()
}

fn disabled_explicitly(
    device: &FenceDevice<'_>,
    role: &Setting<'_>,
    owner: Option<&String>,
) -> Finding {
    let id = quote_value(device.id());
    let owner = owner.unwrap_or(&id);
    let message = format!("fence device {id} is disabled, so no node can use it");
    Finding::for_device(device, role.value.span(), message)
        .plural("fence devices are disabled, so no node can use them")
        .help(format!("remove `target-role` from {owner}"))
}

fn disabled_by_default(device: &FenceDevice<'_>, role: &Setting<'_>) -> Finding {
    let id = quote_value(device.id());
    let message = format!("fence device {id} is disabled by `rsc_defaults`, so no node can use it");
    Finding::for_device(device, role.value.span(), message)
        .plural("fence devices are disabled by `rsc_defaults`, so no node can use them")
        .help("set `target-role=Started` on each fence device; removing `target-role` from `rsc_defaults` would start all other resources too")
}
