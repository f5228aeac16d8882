//! `set-order-listed`: a resource set uses `ordering="listed"`, which is deprecated

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "set-order-listed",
    area: Area::Colocation,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource set uses `ordering=\"listed\"`, which is deprecated",
    why: "`ordering=\"listed\"` in the resource set of a colocation is deprecated since Pacemaker 2.1.7. It \
          still works.",
    remedy: "List the resources in the order in which a group would list them, and remove `ordering`.",
    references: &[references::CONSTRAINTS, references::CHANGE_LOG],
    bad: &[Example::new(
        "A deprecated order",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" score="INFINITY">
      <resource_set id="together-set" «ordering»="listed">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The order of a group",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" score="INFINITY">
      <resource_set id="together-set" ordering="group">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(2, 1, 7)))
    {
        return;
    }

    let sets = cx
        .cluster
        .cib
        .colocations()
        .flat_map(|colocation| &colocation.resource_sets);

    for set in sets {
        let Some(ordering) = &set.ordering else {
            continue;
        };
        if ordering.as_str().eq_ignore_ascii_case("group") {
            continue;
        }

        let id = set.id();
        let message = format!(
            "the `ordering` of the resource set {} is {}, which is deprecated since Pacemaker 2.1.7",
            quote_value(id),
            quote_value(ordering.as_str())
        );
        cx.report(
            Finding::new(
                Subject::new("resource_set", id),
                ordering.name_span(),
                message,
            )
            .help("list the resources in the order of a group, and remove `ordering`"),
        );
    }
}
