//! `constraint-inside-clone`: a constraint names a resource inside a clone or bundle

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-inside-clone",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A constraint names a resource inside a clone or bundle",
    why: "The instances of a resource in a clone or bundle have their own names. In a new cluster, where no \
          node has a history of the resource yet, Pacemaker logs an error and ignores a constraint that names \
          it. Later, Pacemaker applies the constraint to the whole clone. Pacemaker never finds a group inside \
          a clone by its name.",
    remedy: "Name the clone or the bundle. `cib-lint --fix --unsafe-fixes` does that; the constraint then \
          takes effect.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "A resource inside a clone",
        r#"<configuration>
  <resources>
    <clone id="db-clone">
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="db-not-here" rsc="«db»" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The constraint names the clone",
        r#"<configuration>
  <resources>
    <clone id="db-clone">
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="db-not-here" rsc="db-clone" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for named in cluster.cib.constraint_refs() {
        let Some(resource) = cluster.resource(named.name.as_str()) else {
            continue;
        };
        if !cluster.is_instance(resource) {
            continue;
        }

        let outermost = cluster.outermost(resource);
        let then = if resource.is_group() {
            "Pacemaker ignores the constraint"
        } else {
            "in a new cluster, Pacemaker ignores the constraint"
        };
        let message = format!(
            "the constraint {} names {}, which is inside the {} {}: {then}",
            quote_value(named.constraint),
            quote_value(named.name.as_str()),
            outermost.kind(),
            quote_value(outermost.id())
        );
        let mut edits = cluster.edits();
        edits.set(named.name, outermost.id());
        let title = describe_replacement(named.name.as_str(), outermost.id());
        let subject = Subject::new(named.tag, named.constraint);
        cx.report(
            Finding::new(subject, named.name.span(), message)
                .related(outermost.span(), format!("the {}", outermost.kind()))
                .help(format!(
                    "name the {} {}",
                    outermost.kind(),
                    quote_value(outermost.id())
                ))
                .fix(Fix::new(Safety::Unsafe, title, edits)),
        );
    }
}
