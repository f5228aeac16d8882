//! `node-discovery-attribute`: a node attribute that disables probes

use cib_model::Version;

use crate::prelude::*;

const DEPRECATED: Version = Version::new(2, 1, 8);
const ATTRIBUTE: &str = "resource-discovery-enabled";

pub(crate) const RULE: Rule = Rule {
    id: "node-discovery-attribute",
    area: Area::Nodes,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node attribute disables probes, which is deprecated",
    why: "`resource-discovery-enabled` still works, but is deprecated since Pacemaker 2.1.8. When a \
          later release ignores it, Pacemaker probes the node for every resource again: a probe \
          can fail because the agent is not installed, or find something running.",
    remedy: "Add location constraints with `resource-discovery=\"never\"` for that node.",
    references: &[references::CONSTRAINTS, references::CHANGE_LOG],
    bad: &[Example::new(
        "A remote node without probes",
        r#"<nodes>
  <node id="remote1" uname="remote1" type="remote">
    <instance_attributes id="remote1-attributes">
      <nvpair id="remote1-discovery" name="«resource-discovery-enabled»" value="false"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    good: &[Example::new(
        "Another attribute",
        r#"<nodes>
  <node id="remote1" uname="remote1" type="remote">
    <instance_attributes id="remote1-attributes">
      <nvpair id="remote1-rack" name="rack" value="1"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    check,
};

fn check(cx: &mut Context<'_>) {
    if cx
        .upgrade
        .is_none_or(|upgrade| !upgrade.reaches(DEPRECATED))
    {
        return;
    }

    for node in cx.cluster.cib.nodes() {
        let name = node.uname.as_ref().map_or("", |name| name.as_str());
        let pairs = node.instance_attributes.iter().flat_map(|set| &set.pairs);
        let names = pairs.filter_map(|pair| pair.name.as_ref());
        for attribute in names.filter(|attribute| attribute.as_str() == ATTRIBUTE) {
            let message = format!(
                "`{ATTRIBUTE}` of the node {} is deprecated since Pacemaker {DEPRECATED}",
                quote_value(name)
            );
            cx.report(
                Finding::new(Subject::new("node", name), attribute.span(), message)
                    .help("use location constraints with `resource-discovery=never` instead"),
            );
        }
    }
}
