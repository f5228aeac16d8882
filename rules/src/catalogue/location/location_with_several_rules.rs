//! `location-with-several-rules`: a location constraint has several rules

use cib_model::cib::{Attr, Location};
use cib_model::{Cluster, Version};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-with-several-rules",
    area: Area::Location,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A location constraint has several rules",
    why: "Several rules in one constraint are deprecated since Pacemaker 2.1.8. The upgrade to the schema \
          of Pacemaker 3.0 splits the constraint into one for each rule, with new ids. Scripts that use the \
          old id no longer find the constraint.",
    remedy: "Write one constraint for each rule. `cib-lint --fix` does that, which is safe, because Pacemaker \
          evaluates each rule on its own.",
    references: &[
        references::CONSTRAINTS,
        references::CHANGE_LOG,
        references::UPGRADE_TO_4,
    ],
    bad: &[Example::new(
        "Two rules",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule1" score="100">
        <expression id="db-on-node1" attribute="#uname" operation="eq" value="node1"/>
      </rule>
      <«rule» id="db-rule2" score="50">
        <expression id="db-on-node2" attribute="#uname" operation="eq" value="node2"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "One rule",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule1" score="100">
        <expression id="db-on-node1" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 1, 8)))
    else {
        return;
    };

    for location in cx.cluster.cib.locations() {
        let [first, second, ..] = &location.rules[..] else {
            continue;
        };

        let then = if upgrade.transforms(Version::new(4, 0, 0)) {
            "the upgrade splits it into constraints with new ids"
        } else {
            "this is deprecated since Pacemaker 2.1.8"
        };
        let id = location.id();
        let message = format!(
            "the location constraint {} has several rules: {then}",
            quote_value(id)
        );
        let finding = Finding::new(Subject::new("rsc_location", id), second.place.tag, message)
            .related(first.place.tag, "the first rule")
            .help("write one constraint for each rule");
        // Splitting would copy any resource sets and lifetime, and so duplicate their ids.
        let is_whole = location.resource_sets.is_empty() && location.lifetime.is_none();
        cx.report(if is_whole {
            finding.fix(split_constraint_fix(cx.cluster, location, id))
        } else {
            finding
        });
    }
}

/// Builds the fix that moves each rule after the first into its own constraint. This is safe because each rule has its
/// own score.
fn split_constraint_fix(cluster: &Cluster<'_>, location: &Location<'_>, id: &str) -> Fix {
    let mut edits = cluster.edits();
    for (number, rule) in location.rules.iter().enumerate().skip(1) {
        let own = Location {
            id: Some(Attr::new(
                cluster.free_id(&format!("{id}-rule{}", number + 1)),
            )),
            rules: vec![rule.clone()],
            ..location.clone()
        };
        edits.remove(rule.place);
        edits.insert_before(location.place, own.to_xml("rsc_location"));
    }
    Fix::new(Safety::Safe, "write one constraint for each rule", edits)
}
