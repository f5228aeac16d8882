//! `constraint-about-nothing`: a constraint does not apply to any resource

use cib_model::Span;
use cib_model::cib::Attr;
use cib_model::cluster::ConstraintTarget;
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-about-nothing",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A constraint does not apply to any resource",
    why: "A constraint names a resource, a template or a tag. With a template or a tag, it applies to the \
          resources that use the template or have the tag. If there are no such resources, Pacemaker logs \
          an error and ignores the constraint, even if only one name in a resource set is wrong.",
    remedy: "Name an existing resource, use the template in a resource, or remove the constraint.",
    references: &[references::REUSING, references::CONSTRAINTS],
    bad: &[Example::new(
        "No resource uses the template",
        r#"<configuration>
  <resources>
    <template id="small" class="ocf" provider="example" type="database"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="small-not-here" rsc="«small»" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A resource uses the template",
        r#"<configuration>
  <resources>
    <template id="small" class="ocf" provider="example" type="database"/>
    <primitive id="db" template="small"/>
  </resources>
  <constraints>
    <rsc_location id="small-not-here" rsc="small" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_resources() {
        return;
    }

    // The schema check already reports names that do not exist.
    let violations = cx.judgement.violations.iter();
    let reported: HashSet<_> = violations
        .flat_map(|it| it.related.iter().map(|it| it.span).chain([it.span]))
        .collect();

    for named in cluster.cib.constraint_refs() {
        // For a tag without resources, another rule reports its members.
        let (what, place) = match cluster.resolve_constraint_target(named.name.as_str()) {
            Some(ConstraintTarget::Template(template, made)) if made.is_empty() => (
                "a template that no resource uses",
                template.id.as_ref().map(Attr::span),
            ),
            None if !reported.contains(&named.name.span()) => ("which is not a resource", None),
            _ => continue,
        };
        let message = format!(
            "the constraint {} names {}, {what}: Pacemaker ignores the constraint",
            quote_value(named.constraint),
            quote_value(named.name.as_str())
        );
        let subject = Subject::new(named.tag, named.constraint);
        cx.report(
            Finding::new(subject, named.name.span(), message)
                .related(place.unwrap_or(Span::NONE), "the unused template")
                .help(format!(
                    "name an existing resource, or remove {}",
                    quote_value(named.constraint)
                )),
        );
    }
}
