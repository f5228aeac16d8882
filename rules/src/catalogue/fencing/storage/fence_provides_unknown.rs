//! `fence-provides-unknown`: a fence device has an invalid `provides` value

use crate::finding::disturbance::NEW_UNFENCING;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-provides-unknown",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device has an invalid `provides` value",
    why: "Pacemaker knows only the value `unfencing` for the meta-attribute `provides`, and ignores any other. \
          Resources with `requires=\"unfencing\"` then do not wait for this device.",
    remedy: "Write `unfencing` if the agent can unfence nodes (`fence_scsi`, `fence_mpath`). Otherwise, remove \
          `provides`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`unfence` instead of `unfencing`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <meta_attributes id="f-meta">
      <nvpair id="f-provides" name="provides" value="«unfence»"/>
    </meta_attributes>
    <instance_attributes id="f-params">
      <nvpair id="f-devices" name="devices" value="/dev/vdb"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`unfencing` for `fence_scsi`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <meta_attributes id="f-meta">
      <nvpair id="f-provides" name="provides" value="unfencing"/>
    </meta_attributes>
    <instance_attributes id="f-params">
      <nvpair id="f-devices" name="devices" value="/dev/vdb"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(provides) = cluster.meta(&device.resource, "provides") else {
            continue;
        };

        let value = provides.value.as_str();
        if value.eq_ignore_ascii_case("unfencing") || provides.conditional {
            continue;
        }

        let id = quote_value(device.id());
        let value = quote_value(value);
        let message =
            format!("{id} sets `provides` to {value}, but the only valid value is `unfencing`");
        cx.report(
            Finding::for_device(device, provides.value.span(), message)
                .disturbs(Some(NEW_UNFENCING.to_owned()))
                .help("set `provides=unfencing`, or remove `provides`"),
        );
    }
}
