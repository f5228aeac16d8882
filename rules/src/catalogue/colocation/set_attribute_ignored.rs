//! `set-attribute-ignored`: a resource set has an attribute that its constraint ignores

use cib_model::cib::{Attr, ResourceSet};
use cib_model::text::{prose_list, quote_value};
use cib_model::value::{Boolean, Scalar as _};
use cib_model::{Span, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "set-attribute-ignored",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource set has an attribute that its constraint ignores",
    why: "The schema allows every attribute in every resource set. But Pacemaker reads `kind`, \
          `require-all` and `action` only in order constraints, `role` only in other constraints, and \
          `sequential` only in colocation and order constraints. Elsewhere it ignores them without a \
          message.",
    remedy: "Remove the attribute, and write a separate constraint for its purpose.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`action` in a colocation",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" score="INFINITY">
      <resource_set id="together-set" «action»="promote">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_colocation>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`action` in an order constraint",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_order id="first">
      <resource_set id="first-set" action="start" sequential="false" require-all="false">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_order>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for held in cluster.cib.scoped_resource_sets() {
        for (name, span, value) in type_specific_attributes(held.set) {
            let used_in = facts::set_attribute_used_in(name);
            if used_in.contains(&held.tag) || is_default(name, value) {
                continue;
            }

            // Another constraint may reference the set and use the attribute.
            let id = held.set.id();
            if cluster.refers_to(id) {
                continue;
            }

            let message = format!(
                "the resource set {} has {}, which has an effect only in {} constraints",
                quote_value(id),
                quote_value(name),
                format_constraint_kinds(used_in)
            );
            let subject = Subject::new("resource_set", id);
            cx.report(
                Finding::new(subject, span, message)
                    .related(held.place.tag, "the constraint")
                    .help(format!(
                        "remove `{name}`; if you need its effect, write another constraint"
                    )),
            );
        }
    }
}

/// Formats constraint tags as a list for a message, such as "colocation and order".
fn format_constraint_kinds(tags: &[&str]) -> String {
    prose_list(tags.iter().map(|tag| tag.trim_start_matches("rsc_")), "and")
}

/// Returns the name, span and value of each set attribute that only some constraint types use.
fn type_specific_attributes<'c>(set: &'c ResourceSet<'c>) -> Vec<(&'static str, Span, &'c str)> {
    fn entry<'c, T>(
        name: &'static str,
        attr: Option<&'c Attr<'c, T>>,
    ) -> Option<(&'static str, Span, &'c str)> {
        let attr = attr?;
        Some((name, attr.name_span(), attr.as_str()))
    }
    let all = [
        entry("sequential", set.sequential.as_ref()),
        entry("require-all", set.require_all.as_ref()),
        entry("ordering", set.ordering.as_ref()),
        entry("action", set.action.as_ref()),
        entry("role", set.role.as_ref()),
        entry("score", set.score.as_ref()),
        entry("kind", set.kind.as_ref()),
    ];
    all.into_iter().flatten().collect()
}

/// Returns whether the value is the default, which some tools write explicitly.
fn is_default(name: &str, value: &str) -> bool {
    match name {
        "sequential" | "require-all" => Boolean::read(value) == Ok(true),
        "action" => value == "start",
        "role" => value == "Started",
        _ => false,
    }
}
