//! `fence-device-with-rules`: a fence device uses a rule that is evaluated only once

use cib_model::Cluster;
use cib_model::cib::AttributeSet;
use cib_model::cluster::FenceDevice;
use cib_model::internal::is_connection_parameter;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-with-rules",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device uses a rule that is evaluated only once",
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

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    for device in cx.cluster.fence_devices() {
        let primitive = device.resource.primitive;
        let sets = primitive
            .instance_attributes
            .iter()
            .chain(&primitive.meta_attributes);
        for set in sets {
            let Some(rule) = set.rules.first() else {
                continue;
            };

            let id = quote_value(device.id());
            let message = format!(
                "fence device {id} uses a rule, but Pacemaker evaluates it only once, when it loads the device"
            );
            let finding = Finding::for_device(device, rule.place.tag, message)
                .help("replace the rule with values that always apply, or create a separate device for each case");
            cx.report(match check_in_doubt(cx.cluster, device, set) {
                Some(check) => finding.classified_as(check, FencingEffect::DeviceFails),
                None => finding.not_core(),
            });
        }
    }
}

/// Returns the core check that a set with a rule leaves open, because the device may not work with it or without it.
fn check_in_doubt<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    set: &AttributeSet<'_>,
) -> Option<CoreCheck> {
    let mut check = None;
    for name in set.pairs.iter().filter_map(|pair| pair.name.as_ref()) {
        let name = name.as_str();
        let values = cluster.possible_parameters(&device.resource, name);
        let may_be_missing = !values.is_empty() && values.iter().all(|value| value.conditional);
        if may_be_missing && is_connection_parameter(device, name) {
            return Some(CoreCheck::Connections);
        }

        let metadata = device.resource.known_agent();
        let parameter = metadata.and_then(|agent| agent.parameter(name));
        let is_required = parameter.is_some_and(|parameter| parameter.required);
        let selects_machine = matches!(name, "plug" | "port");
        if (may_be_missing && is_required) || selects_machine || name == "target-role" {
            check = Some(CoreCheck::Fencing);
        }
    }
    check
}
