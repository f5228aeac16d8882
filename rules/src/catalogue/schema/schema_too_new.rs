//! `schema-too-new`: a schema that the release does not know

use cib_model::{Version, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "schema-too-new",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The configuration names a schema that its Pacemaker release does not know",
    why: "Pacemaker rejects a configuration with an unknown schema: a node with this release cannot load the \
          configuration.",
    remedy: "Name a schema that the release knows, or upgrade every node first.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "A schema of Pacemaker 3.0 for 2.1.5",
        r#"<cib validate-with="«pacemaker-4.0»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "A schema that Pacemaker 2.1.5 knows",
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
    .for_pacemaker(Version::new(2, 1, 5))],
    check,
};

fn check(cx: &mut Context<'_>) {
    let (Some(named), Some(release)) = (&cx.cluster.cib.validate_with, cx.judgement.pacemaker)
    else {
        return;
    };
    let Some(schema) = facts::schema(named.as_str()).filter(|schema| schema.release > release)
    else {
        return;
    };

    let message = format!(
        "the schema {} is new in Pacemaker {}: Pacemaker {release} rejects the configuration",
        quote_value(named.as_str()),
        schema.release
    );
    let help = match facts::newest_schema(release) {
        Some(newest) => format!("name `{}` or an older schema", newest.validate_with),
        None => "upgrade every node first".to_owned(),
    };
    cx.report(Finding::new(Subject::new("document", ""), named.span(), message).help(help));
}
