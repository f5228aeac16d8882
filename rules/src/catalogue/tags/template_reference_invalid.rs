//! `template-reference-invalid`: the `template` of a resource is not a template

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "template-reference-invalid",
    area: Area::Tags,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The `template` of a resource is not a template",
    why: "Pacemaker logs an error and ignores a resource whose `template` is not a template: the resource \
          never runs. The schema does not report this if another element has that id.",
    remedy: "Name a template, or write `class` and `type` on the resource itself.",
    references: &[references::TEMPLATES],
    bad: &[
        Example::new(
            "The resource itself",
            r#"<resources>
  <primitive id="db" template="«db»"/>
</resources>
"#,
        ),
        Example::new(
            "Another resource",
            r#"<configuration>
  <resources>
    <primitive id="base" class="ocf" provider="example" type="database"/>
    <primitive id="db" template="«base»"/>
  </resources>
</configuration>
"#,
        ),
    ],
    good: &[Example::new(
        "A template",
        r#"<configuration>
  <resources>
    <template id="base" class="ocf" provider="example" type="database"/>
    <primitive id="db" template="base"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.primitives() {
        let Some(name) = &resource.primitive.template else {
            continue;
        };
        if resource.template.is_some() {
            continue;
        }
        if !cluster.is_configured_id(name.as_str()) {
            continue;
        }

        let message = if name.as_str() == resource.id() {
            format!(
                "the resource {} uses itself as a template: Pacemaker ignores the resource",
                quote_value(resource.id())
            )
        } else {
            format!(
                "the resource {} uses {}, which is not a template: Pacemaker ignores the resource",
                quote_value(resource.id()),
                quote_value(name.as_str())
            )
        };
        let subject = Subject::new("primitive", resource.id());
        cx.report(
            Finding::new(subject, name.span(), message)
                .help("name a template, or write `class` and `type` on the resource"),
        );
    }
}
