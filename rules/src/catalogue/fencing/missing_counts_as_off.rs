//! `missing-counts-as-off`: a fence device reports a machine that it does not find as switched off

use crate::finding::{Finding, shown};
use crate::fix::Safety;
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "missing-counts-as-off",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device reports a machine that it does not find as switched off",
    why: "With `missing_as_off`, the agent reports success if it does not find the machine. This \
          also happens if a plug is misspelt, a domain was renamed or migrated to another host, \
          or the map is outdated: the node counts as fenced but still runs, while its resources \
          start elsewhere.",
    remedy: "Remove `missing_as_off`, unless machines really disappear when they stop. `cib-lint --fix \
          --unsafe-fixes` removes it; fencing then fails if the machine is not found.",
    references: &[sources::FENCING],
    bad: &[Example::new(
        "`missing_as_off` is enabled",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_rsa"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
      <nvpair id="f-missing_as_off" name="missing_as_off" value="«1»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`missing_as_off` is disabled",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_rsa"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
      <nvpair id="f-missing_as_off" name="missing_as_off" value="0"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let flag = cluster.agent_flag(device, &["missing_as_off"]);
        let Some(flag) = flag.filter(|_| device.agent().starts_with("fence_")) else {
            continue;
        };
        let id = shown(device.id());
        let message = format!(
            "the fence device {id} reports success even if it does not find its target: `missing_as_off` is set"
        );
        cx.report(
            Finding::of_device(device, flag.value.span(), message)
                .help("remove `missing_as_off`")
                .fix_by_removing(cluster, flag.pair, Safety::Unsafe),
        );
    }
}
