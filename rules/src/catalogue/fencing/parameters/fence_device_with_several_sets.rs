//! `fence-device-with-several-sets`: a fence device has several attribute sets of the same kind

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-with-several-sets",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device has several attribute sets of the same kind",
    why: "Pacemaker supports only one set of parameters and one set of meta-attributes on a fence device. If \
          several sets contain the same name, the order and the scores of the sets decide which value counts, \
          and this differs between releases.",
    remedy: "Put all parameters into one set, and all meta-attributes into another.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Two sets of parameters",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
    <«instance_attributes» id="f-more">
      <nvpair id="f-max" name="pcmk_delay_max" value="10s"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "One set of each kind",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <meta_attributes id="f-meta">
      <nvpair id="f-priority" name="priority" value="1"/>
    </meta_attributes>
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    for device in cx.cluster.fence_devices() {
        let primitive = device.resource.primitive;
        for (kind, sets) in [
            ("parameters", &primitive.instance_attributes),
            ("meta-attributes", &primitive.meta_attributes),
        ] {
            let has_rules = sets.iter().any(|set| !set.rules.is_empty());
            let Some(second) = sets.get(1).filter(|_| !has_rules) else {
                continue;
            };

            let id = quote_value(device.id());
            let message = format!(
                "fence device {id} has {} sets of {kind}, but Pacemaker supports only one",
                sets.len()
            );
            cx.report(
                Finding::for_device(device, second.place.tag, message)
                    .help(format!("merge the device's {kind} into one set")),
            );
        }
    }
}
