//! `fence-device-without-ban`: a fence device can run on its own target

use cib_model::change::Change;
use cib_model::cluster::OnOwnTarget;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-without-ban",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device can run on the node that it fences",
    why: "If the device runs on its own target, its monitor does not show whether other nodes can reach it. \
          When the target fails, only other nodes can fence it. Pacemaker uses another node for fencing if \
          possible, so this is only advice; vendors recommend a ban.",
    remedy: "Ban the device from its target: add an `rsc_location` with this node and the score -INFINITY.",
    references: &[references::FENCING, references::CONSTRAINTS],
    bad: &[Example::new(
        "No location constraint",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="«fence-node1»" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence-node1` is banned from `node1`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="ban-1" rsc="fence-node1" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    if !cx.cluster.knows_constraints() {
        return;
    }
    let on_own = cx.single_target_devices();
    for (device, target, _) in on_own.filter(|(.., relation)| matches!(relation, OnOwnTarget::Free))
    {
        let (id, name) = (quote_value(device.id()), quote_value(target.name));
        let message = format!(
            "the fence device {id} can run on its own target {name}: its monitor then does not test the connection from other nodes"
        );
        let finding = Finding::for_device(device, device.span(), message);
        let shows_commands = cx.shows_commands;
        cx.report_with_details(finding, |finding| {
            let finding = finding
                .related(target.span, "its only target")
                .help(format!(
                    "add a location constraint for {id} on {name} with the score -INFINITY"
                ));
            if !shows_commands {
                return finding;
            }
            finding.change(Change::Location {
                resource: device.id().to_owned(),
                node: target.name.to_owned(),
                allowed: false,
            })
        });
    }
}
