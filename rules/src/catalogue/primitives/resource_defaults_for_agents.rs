//! `resource-defaults-for-agents`: parameters in the resource defaults

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-defaults-for-agents",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The resource defaults contain instance attributes",
    why: "No schema allows `<instance_attributes>` in `<rsc_defaults>`. Before Pacemaker 3.0 they \
          nevertheless apply as parameters of every resource; this is deprecated since 2.1.8. \
          Pacemaker 3.0 ignores them.",
    remedy: "Set the parameters on the resources that need them, or on a template if there are \
             many.",
    references: &[references::RESOURCES, references::CHANGE_LOG],
    bad: &[Example::new(
        "A parameter for every agent",
        r#"<cib validate-with="none">
  <configuration>
    <rsc_defaults>
      <«instance_attributes» id="all-params">
        <nvpair id="all-params-1" name="trace" value="true"/>
      </instance_attributes>
    </rsc_defaults>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "Meta-attributes",
        r#"<rsc_defaults>
  <meta_attributes id="all-meta">
    <nvpair id="all-meta-1" name="resource-stickiness" value="100"/>
  </meta_attributes>
</rsc_defaults>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 1, 8)))
    else {
        return;
    };

    let configuration = cx.cluster.cib.configuration.as_ref();
    let Some(defaults) = configuration.and_then(|c| c.rsc_defaults.as_ref()) else {
        return;
    };

    let (severity, message) = if upgrade.reaches(Version::new(3, 0, 0)) {
        (
            Severity::Warning,
            "instance attributes in the resource defaults have no effect in Pacemaker 3.0 and later",
        )
    } else {
        (
            Severity::Info,
            "instance attributes in the resource defaults are deprecated since Pacemaker 2.1.8",
        )
    };

    for element in &defaults.extra.elements {
        if element.tag() == "instance_attributes" {
            cx.report(
                Finding::new(
                    Subject::new("rsc_defaults", ""),
                    element.place().tag,
                    message,
                )
                .severity(severity)
                .help("set the parameters on the resources that need them"),
            );
        }
    }
}
