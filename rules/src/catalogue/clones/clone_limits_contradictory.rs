//! `clone-limits-contradictory`: limits of a clone that contradict each other

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-limits-contradictory",
    area: Area::Clones,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two limits of a clone contradict each other",
    why: "`clone-min` is the number of instances that must run before anything that depends on the \
          clone can start. If it exceeds `clone-max`, nothing that depends on the clone ever \
          starts. A node cannot promote more instances than it runs (`promoted-node-max` above \
          `clone-node-max`), and a clone not more than it has (`promoted-max` above `clone-max`).",
    remedy: "Lower the limit that is too high, or raise the other one.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "More instances required than possible",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-min" name="clone-min" value="«3»"/>
      <nvpair id="dbs-clone-max" name="clone-max" value="2"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "All instances required",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-min" name="clone-min" value="2"/>
      <nvpair id="dbs-clone-max" name="clone-max" value="2"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    check,
};

/// Limits that must not exceed another limit, as (name, former name, other limit, default of the other limit).
const LIMIT_PAIRS: [(&str, &str, &str, Option<i64>); 3] = [
    ("clone-min", "clone-min", "clone-max", None),
    (
        "promoted-node-max",
        "master-node-max",
        "clone-node-max",
        Some(1),
    ),
    ("promoted-max", "master-max", "clone-max", None),
];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.resources().iter().filter(|it| it.is_clone()) {
        let is_promotable = cluster.is_promotable(resource) == Some(true);
        for (name, old, limit, default) in LIMIT_PAIRS {
            let number = cluster.clone_number(resource, name);
            let Some((number, setting)) = number.or_else(|| cluster.clone_number(resource, old))
            else {
                continue;
            };

            let found = cluster.clone_number(resource, limit);
            // An unknown or invalid value is not compared.
            if found.is_none() && cluster.meta_of(resource, limit).is_some() {
                continue;
            }
            let Some(most) = found.map(|(most, _)| most).or(default) else {
                continue;
            };
            if number <= most || most == 0 || (name.starts_with("promoted") && !is_promotable) {
                continue;
            }

            let message = format!(
                "`{}={number}` of {} exceeds `{limit}={most}`: the clone can never reach it",
                setting.name,
                quote_value(resource.id())
            );
            let mut finding = Finding::for_resource(resource, setting.value.span(), message)
                .help(format!("lower `{}`, or raise `{limit}`", setting.name));
            if let Some((_, found)) = found {
                finding = finding.related(found.value.span(), "the limit");
            }
            cx.report(finding);
        }
    }
}
