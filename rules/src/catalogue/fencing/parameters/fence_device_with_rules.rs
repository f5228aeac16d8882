//! `fence-device-with-rules`: a setting of a fence device depends on a rule

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-with-rules",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A setting of a fence device depends on a rule, which is evaluated only once",
    why: "Pacemaker evaluates the rule when it reads the device, and not again when the time or a node \
          attribute changes. The value therefore depends on the time of the last change to the configuration. \
          Each node evaluates the rule itself, so two nodes can use different values.",
    remedy: "Write values that are always valid. For different values on different nodes, create one device per \
          node.",
    references: &[references::FENCING, references::RULES],
    bad: &[Example::new(
        "A rule in meta-attributes",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <meta_attributes id="f-meta">
      <«rule» id="f-rule" score="0">
        <date_expression id="f-date" operation="gt" start="2030-01-01"/>
      </rule>
      <nvpair id="f-role" name="target-role" value="Stopped"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "No rule",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="30s"/>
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
        let sets = primitive
            .instance_attributes
            .iter()
            .chain(&primitive.meta_attributes);
        for rule in sets.filter_map(|set| set.rules.first()) {
            let id = quote_value(device.id());
            let message = format!(
                "the fence device {id} depends on a rule that Pacemaker evaluates only once, when it reads the device"
            );
            cx.report(
                Finding::for_device(device, rule.place.tag, message)
                    .help("write values that are always valid, or create one device for each case"),
            );
        }
    }
}
