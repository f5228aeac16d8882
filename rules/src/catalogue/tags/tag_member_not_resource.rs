//! `tag-member-not-resource`: a tag in a constraint contains something that is not a resource

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "tag-member-not-resource",
    area: Area::Tags,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A tag in a constraint contains something that is not a resource",
    why: "In a constraint, a tag means the resources that it lists. Pacemaker does not resolve tags or \
          templates inside a tag, and reports an error for everything that is not a resource. The \
          constraint then does not apply as intended.",
    remedy: "List the resources themselves, or use another tag for the constraint.",
    references: &[references::TEMPLATES, references::CONSTRAINTS],
    bad: &[Example::new(
        "A node in the tag",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="where" rsc="mine" node="node1" score="-INFINITY"/>
  </constraints>
  <tags>
    <tag id="mine">
      <obj_ref id="db"/>
      <obj_ref id="«1»"/>
    </tag>
  </tags>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Only resources in the tag",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="where" rsc="mine" node="node1" score="-INFINITY"/>
  </constraints>
  <tags>
    <tag id="mine">
      <obj_ref id="db"/>
      <obj_ref id="web"/>
    </tag>
  </tags>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.cib.tags().next().is_none() || !cluster.knows_resources() {
        return;
    }

    let named = cluster.named_in_constraints();
    for tag in cluster.cib.tags() {
        let id = tag.id();
        if !named.contains(id) || cluster.resource(id).is_some() {
            continue;
        }

        for member in tag
            .references
            .iter()
            .filter_map(|member| member.id.as_ref())
        {
            let name = member.as_str();
            // Another rule reports names that do not exist.
            if cluster.resource(name).is_some() || !cluster.is_configured_id(name) {
                continue;
            }

            let message = format!(
                "the tag {} is used in a constraint, but {} is not a resource: Pacemaker reports an error",
                quote_value(id),
                quote_value(name)
            );
            cx.report(
                Finding::new(Subject::new("tag", id), member.span(), message)
                    .help("list the resources themselves, or use another tag for the constraint"),
            );
        }
    }
}
