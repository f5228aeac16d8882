//! `fence-device-cloned`: a fence device is cloned unnecessarily

use cib_model::Version;
use cib_model::change::Change;
use cib_model::cib::Resource;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-cloned",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device is cloned unnecessarily",
    why: "Every node that is allowed to use a fence device can use it, even if the device runs elsewhere. A \
          clone only adds monitors on all nodes, including the targets of the device. Its instances have their \
          own ids, which a fencing level does not name.",
    remedy: "Move the primitive out of the clone.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "A cloned fence device",
        r#"<resources>
  <clone id="c">
    <primitive id="«f»" class="stonith" type="fence_xvm"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "A fence device without a clone",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

/// The first release in which a node can use fence devices that do not run on it.
const CLONE_UNNEEDED_SINCE: Version = Version::new(2, 0, 0);

fn check(cx: &mut Context<'_>) {
    if cx.cluster.version < CLONE_UNNEEDED_SINCE {
        return;
    }

    for device in cx.cluster.fence_devices() {
        let Some(clone @ (Resource::Clone(_) | Resource::Master(_))) = device.resource.container
        else {
            continue;
        };

        let clone = clone.id();
        let id = quote_value(device.id());
        let message = format!(
            "fence device {id} does not need to be cloned: every allowed node can already use it"
        );
        let mut finding = Finding::for_device(device, device.span(), message)
            .help(format!("move {id} out of the clone"))
            .change(Change::Release {
                primitives: vec![device.id().to_owned()],
            });
        if let Some(clone) = clone {
            finding = finding.related(clone.span(), "the clone");
        }
        cx.report(finding);
    }
}
