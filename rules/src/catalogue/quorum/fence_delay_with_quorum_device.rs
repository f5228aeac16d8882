//! `fence-delay-with-quorum-device`: a fencing delay is unnecessary with a quorum device

use crate::prelude::*;
use crate::shared::corosync::has_quorum_device;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delay-with-quorum-device",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fencing delay is unnecessary with a quorum device",
    why: "A delay decides which of two nodes fences first when they lose each other. With a \
          quorum device, only one of them has quorum and can fence. The delay then only prolongs \
          the outage after a node failure.",
    remedy: "Remove the delay, unless the quorum device is often unreachable.",
    references: &[references::FENCING, references::QDEVICE],
    bad: &[Example::with_files(
        "A delay with a quorum device",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="«10s»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
  }
}
",
        )],
    )],
    good: &[Example::new(
        "A delay without a quorum device",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="10s"/>
      </instance_attributes>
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
    if cluster.two_members().is_none() || !has_quorum_device(cx) {
        return;
    }

    for device in cluster.fence_devices() {
        let Some((setting, delay)) = cluster.longest_delay(device) else {
            continue;
        };

        let message = format!(
            "{} delays fencing by up to {delay}, but the quorum device already decides which \
             node can fence",
            quote_value(device.id())
        );
        let help = format!(
            "remove `{}` from {}",
            setting.name,
            quote_value(device.id())
        );
        cx.report(Finding::for_device(device, setting.value.span(), message).help(help));
    }
}
