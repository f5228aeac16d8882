//! `constraint-with-instance`: a constraint names a single instance of a clone

use cib_model::Version;
use cib_model::cib::Attr;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-with-instance",
    area: Area::Colocation,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A constraint names a single instance of a clone",
    why: "`rsc-instance`, `with-rsc-instance`, `first-instance` and `then-instance` belong to a schema that \
          was never released. They are deprecated since Pacemaker 2.1.5, and Pacemaker 3.0 ignores them: \
          the constraint then applies to every instance.",
    remedy: "Remove the attribute, and use separate resources for instances that must differ. `cib-lint --fix \
          --unsafe-fixes` removes it; the constraint then applies to every instance.",
    references: &[references::CONSTRAINTS, references::CHANGE_LOG],
    bad: &[Example::new(
        "A colocation with one instance",
        r#"<cib validate-with="none">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </resources>
    <constraints>
      <rsc_colocation id="together" rsc="web" with-rsc="db" score="100" «with-rsc-instance»="0"/>
    </constraints>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "All instances",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 1, 5)))
    else {
        return;
    };

    let (severity, then) = if upgrade.reaches(Version::new(3, 0, 0)) {
        (
            Severity::Warning,
            "Pacemaker 3.0 applies the constraint to all instances",
        )
    } else {
        (Severity::Info, "this is deprecated since Pacemaker 2.1.5")
    };
    let cib = cx.cluster.cib;

    let colocations = cib
        .colocations()
        .map(|c| ("rsc_colocation", c.id.as_ref(), &c.extra));
    let orders = cib.orders().map(|c| ("rsc_order", c.id.as_ref(), &c.extra));
    for (kind, id, extra) in colocations.chain(orders) {
        for attribute in extra
            .attributes
            .iter()
            .filter(|attribute| names_instance(kind, &attribute.name))
        {
            let id = id.map_or("", Attr::as_str);
            let message = format!(
                "the constraint {} selects an instance with {}: {then}",
                quote_value(id),
                quote_value(&attribute.name)
            );
            cx.report(
                Finding::new(Subject::new(kind, id), attribute.value.name_span(), message)
                    .severity(severity)
                    .help(format!("remove {}", quote_value(&attribute.name)))
                    .fix_by_removing_attribute(cx.cluster, &attribute.value, Safety::Unsafe),
            );
        }
    }
}

fn names_instance(kind: &str, name: &str) -> bool {
    match kind {
        "rsc_colocation" => matches!(name, "rsc-instance" | "with-rsc-instance"),
        _ => matches!(name, "first-instance" | "then-instance"),
    }
}
