//! `fence-parameter-repeated`: a fence device has conflicting values for one setting

use cib_model::Version;
use cib_model::cib::Attr;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-parameter-repeated",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device has conflicting values for one setting",
    why: "Pacemaker uses the first value of a name in a set, and ignores the others without a message. A new \
          address, password or list of nodes may never take effect, and you notice this only when a node must \
          be fenced.",
    remedy: "Keep the correct value, and remove the others.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "Pacemaker ignores the list with `node3`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-list2" name="«pcmk_host_list»" value="node1 node2 node3"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The same value twice",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-list2" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let upgrade = cx.upgrade;
    if upgrade.is_some_and(|upgrade| upgrade.transforms(Version::new(4, 0, 0))) {
        return;
    }

    for device in cx.cluster.fence_devices() {
        let primitive = device.resource.primitive;
        let sets = [&primitive.instance_attributes, &primitive.meta_attributes];
        for (dropped, kept) in sets
            .into_iter()
            .flatten()
            .flat_map(|set| set.dropped_pairs())
        {
            let value = |pair: &cib_model::cib::NvPair<'_>| {
                pair.value.as_ref().map(|value| value.as_str().to_owned())
            };
            let Some(name) = dropped
                .name
                .as_ref()
                .filter(|_| value(dropped) != value(kept))
            else {
                continue;
            };

            let message = format!(
                "{} has {} more than once in the same set: Pacemaker uses only the first value",
                quote_value(device.id()),
                quote_value(name.as_str())
            );
            let span = kept.name.as_ref().map_or(kept.place.tag, Attr::span);
            cx.report(
                Finding::for_device(device, name.span(), message)
                    .related(span, "Pacemaker uses this value")
                    .help(format!(
                        "keep the correct {} value, and remove the other",
                        quote_value(name.as_str())
                    )),
            );
        }
    }
}
