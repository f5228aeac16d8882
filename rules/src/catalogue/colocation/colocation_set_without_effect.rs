//! `colocation-set-without-effect`: a colocation with a single set has no effect

use cib_model::cib::Attr;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-set-without-effect",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A colocation with a single set has no effect",
    why: "Pacemaker colocates the members of a set with `sequential=\"false\"` only with another set, not with \
          each other. If there is no other set, the colocation has no effect. A single set with only one \
          member has no effect either.",
    remedy: "Remove `sequential=\"false\"`, or add the set with which the members must run.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The only set has `sequential=\"false\"`",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" score="INFINITY">
      <resource_set id="together-set" sequential="«false»">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A sequential set",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" score="INFINITY">
      <resource_set id="together-set">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for colocation in cluster.cib.colocations() {
        let [set] = &colocation.resource_sets[..] else {
            continue;
        };
        if set.id_ref.is_some() {
            continue;
        }

        let names = set.references.iter().filter_map(|it| it.id.as_ref());
        let meant = names.filter_map(|name| cluster.resolve_constraint_target(name.as_str()));
        let count: usize = meant.map(|meant| meant.resources().len()).sum();
        let unordered = set.sequential.as_ref();
        let unordered = unordered.filter(|it| Boolean::read(it.as_str()) != Ok(true));
        let id = colocation.id();
        let set_id = set.id.as_ref();
        let (place, why, help) = match (unordered, count) {
            (_, 1) => (
                set_id.map_or(set.place.tag, Attr::span),
                "only one resource",
                format!(
                    "add another resource to the set, or remove {}",
                    quote_value(id)
                ),
            ),
            (Some(sequential), _) => (
                sequential.span(),
                "only one set, with `sequential=\"false\"`",
                "add another set, or remove `sequential=\"false\"`".to_owned(),
            ),
            _ => continue,
        };

        let message = format!(
            "the colocation {} has {why}: it has no effect",
            quote_value(id)
        );
        let subject = Subject::new("rsc_colocation", id);
        cx.report(Finding::new(subject, place, message).help(help));
    }
}
