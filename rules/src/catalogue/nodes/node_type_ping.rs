//! `node-type-ping`: a node has Heartbeat's obsolete type `ping`

use cib_model::Version;

use crate::prelude::*;

const DEPRECATED: Version = Version::new(2, 1, 3);
const REMOVED: Version = Version::new(3, 0, 0);
const SCHEMA: Version = Version::new(4, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "node-type-ping",
    area: Area::Nodes,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node has the type `ping`, which was removed in Pacemaker 3.0",
    why: "A ping node is an address that a Heartbeat cluster monitored. The upgrade to schema 4.0 \
          turns it into a cluster node: the cluster then waits for this node, and bans all \
          resources from it. Pacemaker warns about ping nodes since 2.1.3.",
    remedy: "Remove the node, and monitor the address with a clone of `ocf:pacemaker:ping`.",
    references: &[references::UPGRADE_TO_4_NODES, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "The upgrade turns it into a cluster node",
            r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="192.168.1.1" type="«ping»"/>
</nodes>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "Pacemaker 2.1.5 warns about it",
            r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="192.168.1.1" type="«ping»"/>
</nodes>
"#,
        )
        .for_target(Version::new(2, 1, 5)),
    ],
    good: &[Example::new(
        "Cluster nodes and remote nodes",
        r#"<nodes>
  <node id="1" uname="node1" type="member"/>
  <node id="remote1" uname="remote1" type="remote"/>
</nodes>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade.filter(|upgrade| upgrade.reaches(DEPRECATED)) else {
        return;
    };

    for node in cx.cluster.cib.nodes() {
        let Some(kind) = node.kind.as_ref().filter(|kind| kind.as_str() == "ping") else {
            continue;
        };

        let name = node.uname.as_ref().map_or("", |name| name.as_str());
        let shown = quote_value(name);
        let (severity, message) = if upgrade.transforms(SCHEMA) {
            let message = format!(
                "the node {shown} has the type `ping`: the upgrade turns it into a cluster node"
            );
            (Severity::Warning, message)
        } else if upgrade.reaches(REMOVED) {
            let message =
                format!("the node {shown} has the type `ping`, which was removed in Pacemaker 3.0");
            (Severity::Warning, message)
        } else {
            let message = format!(
                "the node {shown} has the type `ping`, which is deprecated since Pacemaker {DEPRECATED}"
            );
            (Severity::Info, message)
        };
        cx.report(
            Finding::new(Subject::new("node", name), kind.span(), message)
                .severity(severity)
                .help("remove the node, and monitor the address with `ocf:pacemaker:ping`"),
        );
    }
}
