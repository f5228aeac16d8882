//! `hypervisor-uri-test-driver`: `hypervisor_uri` uses libvirt's test driver

use cib_model::internal::simulating_driver;

use crate::finding::{Finding, quote_uri_part};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-test-driver",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses libvirt's test driver",
    why: "libvirt's `test` driver only simulates a hypervisor inside the client. The agent \
          reports success, and Pacemaker starts the resources on another node while the first \
          node still runs: both write to the same data.",
    remedy: "Write the driver and host of the real hypervisor.",
    references: &[references::LIBVIRT_URI, "https://libvirt.org/drvtest.html"],
    bad: &[Example::new(
        "A simulated hypervisor",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«test»:///default"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid URI",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };
        let Some(driver) = simulating_driver(uri) else {
            continue;
        };

        let id = quote_value(found.device.id());
        let name = quote_uri_part(found.setting.value.as_str(), &driver);
        let message =
            format!("{id} uses libvirt's {name} driver, which reports success but fences nothing");
        cx.report(
            Finding::for_device(found.device, found.setting.value.part(&driver), message)
                .corrected_by_other_value(&found.setting)
                .help("use the real hypervisor's driver and host in `hypervisor_uri`, for example `lxc+ssh://root@HOST/`"),
        );
    }
}
