//! `schema-disabled`: a document that disables schema validation

use cib_model::Version;

use crate::finding::describe_setting;
use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "schema-disabled",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The configuration disables schema validation",
    why: "With `validate-with=\"none\"`, Pacemaker does not check the configuration: it ignores \
          misspelt names without a message. It does not convert the configuration for newer \
          releases either. The value is deprecated since Pacemaker 2.1.8.",
    remedy: "Set `validate-with` to the newest schema that every node knows and that accepts the \
          configuration. `cib-lint --fix --unsafe-fixes` sets the newest one that this release knows; older \
          nodes may not know it.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "Pacemaker 2.1.5",
            r#"<cib validate-with="«none»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
        )
        .for_pacemaker(Version::new(2, 1, 5)),
        Example::new(
            "Pacemaker 3.0.0",
            r#"<cib validate-with="«none»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
        )
        .for_pacemaker(Version::new(3, 0, 0)),
    ],
    good: &[Example::new(
        "A configuration that names a schema",
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(named) = &cx.cluster.cib.validate_with else {
        return;
    };
    if !cx.judgement.is_open() || !schema::disables_validation(named.as_str()) {
        return;
    }

    let message = format!(
        "`validate-with` is {}: Pacemaker does not check the configuration",
        quote_value(named.as_str())
    );
    let is_late = cx.cluster.version >= schema::REQUIRED_SINCE;
    let finding =
        Finding::new(Subject::new("document", ""), named.span(), message).severity(if is_late {
            Severity::Error
        } else {
            Severity::Warning
        });
    let Some(name) = schema::newest_accepting_schema(cx) else {
        cx.report(finding.help(schema::NO_SCHEMA_FITS_HELP));
        return;
    };

    let mut edits = cx.cluster.edits();
    edits.set(named, name);
    let fix = Fix::new(
        Safety::Unsafe,
        describe_setting("validate-with", name),
        edits,
    );
    let help = format!("set `validate-with` to `{name}`, which accepts the configuration");
    cx.report(finding.help(help).fix(fix));
}
