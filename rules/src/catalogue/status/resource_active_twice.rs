//! `resource-active-twice`: a resource that is active on several nodes

use cib_model::cluster::{History, Membership};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-active-twice",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A resource that can run only once is active on several nodes",
    why: "Two active instances of a file system, a database or an IP address can destroy data. \
          Pacemaker stops all of them and starts one, unless `multiple-active` is set otherwise. \
          The usual causes are a service that something else starts, mostly at boot, and a node \
          that was wrongly considered dead.",
    remedy: "Make sure that only the cluster starts the service (`systemctl disable`), and that \
             fencing works.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "Active on both nodes",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources>
        <lrm_resource id="«db»" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "Active on one node",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let histories = cluster.histories();
    let mut places: HashMap<&str, Vec<&History<'_, '_>>> = HashMap::new();
    let mut moved = HashSet::new();
    let memberships = cluster.memberships().into_iter();
    let offline: HashSet<_> = memberships
        .filter(|(_, membership)| *membership == Membership::Offline)
        .map(|(status, _)| std::ptr::from_ref(status.state))
        .collect();

    for history in &histories {
        let is_single = history.of.is_some_and(|of| {
            // Pacemaker allows several active instances of a fence device: they do no harm.
            let in_group = of
                .container
                .is_none_or(|container| container.tag() == "group");
            in_group && of.class() != "stonith"
        });
        if history.has_migrated() {
            moved.insert(history.id);
        }
        let may_run = !offline.contains(&std::ptr::from_ref(history.node.state));
        if is_single && may_run && history.is_active() {
            places.entry(history.id).or_default().push(history);
        }
    }

    for history in &histories {
        let Some(active) = places.get(history.id) else {
            continue;
        };
        let is_last = active
            .last()
            .is_some_and(|last| std::ptr::eq(*last, history));
        if active.len() > 1 && is_last && !moved.contains(history.id) {
            report(cx, active);
        }
    }
}

fn report(cx: &mut Context<'_>, active: &[&History<'_, '_>]) {
    let [others @ .., last] = active else { return };
    let nodes: Vec<_> = active
        .iter()
        .map(|history| quote_value(history.node.name))
        .collect();
    let message = format!(
        "the resource {} is active, or may be active, on {}: this can destroy its data",
        quote_value(last.id),
        nodes.join(" and ")
    );
    let place = |history: &History<'_, '_>| {
        let id = history.resource.id.as_ref();
        id.map_or(history.resource.place.tag, cib_model::cib::Attr::span)
    };
    let finding = Finding::new(Subject::new("primitive", last.id), place(last), message)
        .consists_of(active.iter().map(|history| history.node.name))
        .help("make sure that only the cluster starts the service");
    let finding = others.iter().fold(finding, |finding, history| {
        finding.related(
            place(history),
            format!("on {}", quote_value(history.node.name)),
        )
    });
    cx.report(finding);
}
