//! `node-type-normal`: a cluster node has the obsolete type `normal`

use cib_model::Version;
use cib_model::analysis::Upgrade;

use crate::prelude::*;

/// The schema that removed the type `normal`. Its release, below, does not read the type either.
const SCHEMA: Version = Version::new(3, 0, 0);
const RELEASE: Version = Version::new(2, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "node-type-normal",
    area: Area::Nodes,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A cluster node has the type `normal`, which schema 3.0 removed",
    why: "Schema 3.0 removed the type `normal`. The upgrade from an older schema replaces it with `member`, \
          which has the same meaning in all releases. A configuration that names schema 3.0 or later is \
          invalid with `normal`.",
    remedy: "Write `type=\"member\"`, or remove the type. `cib-lint --fix` writes `member`, which is safe.",
    references: &[references::UPGRADE_TO_3],
    bad: &[Example::new(
        "The upgrade replaces `normal`",
        r#"<cib validate-with="pacemaker-1.2" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1" type="«normal»"/>
    </nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 1, 5))],
    good: &[Example::new(
        "A type that the upgrade keeps",
        r#"<cib validate-with="pacemaker-1.2" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1" type="member"/>
    </nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 1, 5))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade.filter(|upgrade| upgrade.reaches(RELEASE)) else {
        return;
    };

    for node in cx.cluster.cib.nodes() {
        let Some(kind) = node.kind.as_ref().filter(|kind| kind.as_str() == "normal") else {
            continue;
        };

        let name = node.uname.as_ref().map_or("", |name| name.as_str());
        let mut edits = cx.cluster.edits();
        edits.set(kind, "member");
        cx.report(
            Finding::new(
                Subject::new("node", name),
                kind.span(),
                message(upgrade, name),
            )
            .help("write `member`, which has the same meaning")
            .fix(Fix::new(Safety::Safe, "set `type` to `member`", edits)),
        );
    }
}

fn message(upgrade: Upgrade, node: &str) -> String {
    let node = quote_value(node);
    if upgrade.transforms(SCHEMA) {
        format!("the node {node} has the type `normal`: the upgrade replaces it with `member`")
    } else {
        format!("the node {node} has the type `normal`, which was removed in schema 3.0")
    }
}
