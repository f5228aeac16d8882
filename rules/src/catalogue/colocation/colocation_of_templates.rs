//! `colocation-of-templates`: a colocation has a template or tag on both sides

use cib_model::cib::Attr;
use cib_model::cluster::ConstraintTarget;
use cib_model::value::IdRef;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-of-templates",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A colocation has a template or tag on both sides",
    why: "Pacemaker logs an error and ignores a colocation between two templates or tags, even if each of \
          them has only one resource. One side has to be a resource.",
    remedy: "Name a resource on one side, or use resource sets, which can contain templates and tags.",
    references: &[references::REUSING, references::CONSTRAINTS],
    bad: &[Example::new(
        "Two templates",
        r#"<configuration>
  <resources>
    <template id="small" class="ocf" provider="example" type="database"/>
    <template id="site" class="ocf" provider="example" type="web"/>
    <primitive id="db" template="small"/>
    <primitive id="web" template="site"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="«site»" with-rsc="small" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A template and a resource",
        r#"<configuration>
  <resources>
    <template id="small" class="ocf" provider="example" type="database"/>
    <primitive id="db" template="small"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="small" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for colocation in cluster.cib.colocations() {
        let (Some(rsc), Some(with)) = (&colocation.rsc, &colocation.with_rsc) else {
            continue;
        };

        let stands_for_some = |name: &Attr<'_, IdRef>| {
            let meant = cluster.resolve_constraint_target(name.as_str());
            meant.is_some_and(|meant| {
                !matches!(meant, ConstraintTarget::Resource(_)) && !meant.resources().is_empty()
            })
        };
        if !stands_for_some(rsc) || !stands_for_some(with) {
            continue;
        }

        let id = colocation.id();
        let message = format!(
            "the colocation {} has templates or tags on both sides, {} and {}: Pacemaker ignores it",
            quote_value(id),
            quote_value(rsc.as_str()),
            quote_value(with.as_str())
        );
        let subject = Subject::new("rsc_colocation", id);
        cx.report(
            Finding::new(subject, rsc.span(), message)
                .related(with.span(), "the other side")
                .help("name a resource on one side, or use resource sets"),
        );
    }
}
