//! `node-releases-mixed`: nodes with different releases of Pacemaker

use cib_model::Version;
use cib_model::value::Scalar as _;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-releases-mixed",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The nodes run different releases of Pacemaker",
    why: "While the releases differ, the cluster uses only the features of the oldest one. Once all \
          other nodes are newer, an older node that leaves the cluster cannot join it again. Mixed \
          releases are meant only for the duration of a rolling upgrade.",
    remedy: "Upgrade all nodes to the same release.",
    references: &[references::NODES],
    bad: &[Example::new(
        "An unfinished upgrade",
        r##"<status>
  <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="1"><instance_attributes id="t1">
      <nvpair id="t1-0" name="#feature-set" value="3.19.0"/>
    </instance_attributes></transient_attributes>
  </node_state>
  <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="2"><instance_attributes id="t2">
      <nvpair id="t2-0" name="#feature-set" value="«3.16.2»"/>
    </instance_attributes></transient_attributes>
  </node_state>
</status>
"##,
    )],
    good: &[Example::new(
        "The same release on both nodes",
        r##"<status>
  <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="1"><instance_attributes id="t1">
      <nvpair id="t1-0" name="#feature-set" value="3.19.0"/>
    </instance_attributes></transient_attributes>
  </node_state>
  <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="2"><instance_attributes id="t2">
      <nvpair id="t2-0" name="#feature-set" value="3.19.0"/>
    </instance_attributes></transient_attributes>
  </node_state>
</status>
"##,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let statuses = cluster.node_statuses().into_iter();
    let present = statuses.filter(|status| status.state.is_in_cluster() == Some(true));
    let sets: Vec<_> = present
        .filter_map(|status| {
            let setting = cluster.transient_attribute(&status, "#feature-set")?;
            Some((status, setting, Version::read(setting.value.as_str()).ok()?))
        })
        .collect();
    let (Some(oldest), Some(newest)) = (
        sets.iter().min_by_key(|(_, _, version)| *version),
        sets.iter().max_by_key(|(_, _, version)| *version),
    ) else {
        return;
    };
    if oldest.2 == newest.2 {
        return;
    }

    let message = format!(
        "the node {} runs an older release of Pacemaker (feature set {}) than {} ({})",
        quote_value(oldest.0.name),
        oldest.2,
        quote_value(newest.0.name),
        newest.2
    );
    cx.report(
        Finding::new(
            Subject::new("node_state", oldest.0.name),
            oldest.1.value.span(),
            message,
        )
        .consists_of(
            sets.iter()
                .filter(|set| set.2 < newest.2)
                .map(|set| set.0.name),
        )
        .related(newest.1.value.span(), "the newest feature set")
        .help(format!(
            "upgrade Pacemaker on {} before you restart it: an older node that leaves the cluster may be unable to rejoin",
            quote_value(oldest.0.name)
        )),
    );
}
