//! `requires-unfencing-without-device`: a resource requires unfencing, but no device provides it

use cib_model::cluster::FenceDevice;
use cib_model::facts::Agent;
use cib_model::value::{Requires, Scalar as _};

use crate::finding::disturbance::NEW_UNFENCING;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "requires-unfencing-without-device",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource requires unfencing, but no device provides it",
    why: "Unfencing reconnects a node that was cut off from its disks or network. Devices that \
          only switch power have nothing to reconnect: Pacemaker tells them to switch every node \
          on before the resource may start there, and a device that does not answer prevents the \
          start.",
    remedy: "Write `fencing`, or remove `requires`: the default is `unfencing` if a device \
          unfences. If the metadata of such a device does not declare it, set its meta-attribute \
          `provides` to `unfencing`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`fence_ipmilan` only switches power",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan"/>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta"><nvpair id="db-requires" name="requires" value="«unfencing»"/></meta_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence_scsi` unfences nodes",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_scsi"/>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta"><nvpair id="db-requires" name="requires" value="unfencing"/></meta_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let devices = cluster.fence_devices();
    if devices.is_empty() || cluster.fencing_enabled() != Some(true) {
        return;
    }

    let unfences = |device: &FenceDevice<'_>| {
        device.resource.known_agent().is_none_or(Agent::unfences)
            || cluster.meta(&device.resource, "provides").is_some()
    };
    if devices.iter().any(unfences) {
        return;
    }

    for (primitive, setting) in cluster.metas_in_force("requires") {
        let is_device = primitive.class() == "stonith";
        if is_device || Requires::read(setting.value.as_str()) != Ok(Requires::Unfencing) {
            continue;
        }

        let message = format!(
            "{} requires unfencing, but no fence device provides it",
            quote_value(primitive.id())
        );
        let subject = Subject::new("primitive", primitive.id());
        cx.report(Finding::new(subject, setting.value.span(), message).disturbs(Some(NEW_UNFENCING.to_owned())).help(
            "use `requires=fencing`, or set `provides=unfencing` on the device that unfences nodes",
        ));
    }
}
