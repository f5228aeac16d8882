//! `requires-unfencing-on-fence-device`: a fence device requires unfencing

use cib_model::change::{Change, ChangeTarget};
use cib_model::facts::Agent;
use cib_model::value::{Requires, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "requires-unfencing-on-fence-device",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device requires unfencing",
    why: "A fence device cannot wait for unfencing that it may have to do itself. Pacemaker treats the value \
          as `quorum` and logs a warning, which `crm_verify` also shows.",
    remedy: "If the device unfences nodes, replace `requires` with `provides`: without either, Pacemaker no longer \
          unfences them. Otherwise remove `requires`. `cib-lint --fix --unsafe-fixes` does this.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`requires` on a fence device",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <meta_attributes id="f-meta">
      <nvpair id="f-requires" name="requires" value="«unfencing»"/>
    </meta_attributes>
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`requires` on another resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-requires" name="requires" value="unfencing"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A value from the defaults is not meant for the device.
    for device in cluster.fence_devices() {
        let Some(setting) = cluster.own_meta(&device.resource, "requires") else {
            continue;
        };
        if Requires::read(setting.value.as_str()) != Ok(Requires::Unfencing) {
            continue;
        }

        let message = format!(
            "{} is a fence device and cannot require unfencing: Pacemaker falls back to `quorum`",
            quote_value(device.id())
        );
        let finding = Finding::for_device(device, setting.value.span(), message);

        // The ignored value still switches unfencing on for the cluster, as `crm_simulate` shows. A removal would end that.
        let may_unfence = device.resource.known_agent().is_none_or(Agent::unfences);
        let provides = cluster.own_meta(&device.resource, "provides");
        if may_unfence && provides.is_none_or(|provides| provides.value.as_str() != "unfencing") {
            let meta = ChangeTarget::MetaAttributes(device.id().to_owned());
            cx.report(
                finding
                    .help("replace `requires=unfencing` with `provides=unfencing`")
                    .fix_by(Change::set(meta.clone(), "provides", "unfencing"))
                    .fix_by(Change::unset(meta, "requires")),
            );
        } else {
            cx.report(
                finding
                    .help("remove `requires` from the fence device")
                    .fix_by_removing(cluster, setting.pair, Safety::Unsafe),
            );
        }
    }
}
