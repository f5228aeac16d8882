//! `schema-missing`: a document that names no schema

use cib_model::Version;
use cib_model::facts;
use cib_model::text::{quote_value, suggest};

use crate::prelude::*;
use crate::shared::schema;

const NAME: &str = "validate-with";

pub(crate) const RULE: Rule = Rule {
    id: "schema-missing",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`validate-with` is missing: the configuration names no schema",
    why: "Without `validate-with`, Pacemaker before 3.0 does not enforce a schema: it accepts and ignores misspelt \
          names. Pacemaker 3.0 and later reject the configuration.",
    remedy: "Set `validate-with` to the newest schema that every node knows and that accepts the \
          configuration. `cib-lint --fix --unsafe-fixes` sets the newest one that the release knows. If the \
          release is unknown, it prefers one that both Pacemaker 2.1 and 3 accept.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "Pacemaker 2.1.5 does not check the configuration",
            r#"<«cib» epoch="1" num_updates="0" admin_epoch="0">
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
            "Pacemaker 3.0.0 rejects the configuration",
            r#"<«cib» epoch="1" num_updates="0" admin_epoch="0">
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
    let cib = cx.cluster.cib;
    if !cx.judgement.is_open() || cib.validate_with.is_some() {
        return;
    }

    let version = cx.cluster.version;
    let (severity, effect) = if version >= schema::REQUIRED_SINCE {
        (Severity::Error, "rejects the configuration")
    } else {
        (Severity::Warning, "does not check the configuration")
    };
    let finding = |span, message: String| {
        let message = format!("{message}: Pacemaker {version} {effect}");
        Finding::new(Subject::new("document", ""), span, message).severity(severity)
    };
    let mut strangers = cib.extra.attributes.iter();
    let typo = strangers.find(|it| suggest(&it.name, [NAME].into_iter()).is_some());
    if let Some(typo) = typo {
        let span = typo.value.name_span();
        let mut edits = cx.cluster.edits();
        edits.rename_attribute(&typo.value, NAME);
        let fix = Fix::new(
            Safety::Unsafe,
            format!("rename {} to `{NAME}`", quote_value(&typo.name)),
            edits,
        );
        let message = format!(
            "{} is not an attribute of `cib`, and `{NAME}` is missing",
            quote_value(&typo.name)
        );
        return cx.report(
            finding(span, message)
                .help(format!("did you mean `{NAME}`?"))
                .fix(fix),
        );
    }

    let finding = finding(cx.cluster.root_tag, format!("`{NAME}` is missing"));
    let Some(name) = schema::newest_accepting_schema(cx) else {
        cx.report(finding.help(help_without_schema(cx)));
        return;
    };

    let mut edits = cx.cluster.edits();
    edits.add_attribute(cib.place, NAME, name);
    let fix = Fix::new(Safety::Unsafe, format!("add `{NAME}=\"{name}\"`"), edits);
    let help = format!("add `{NAME}=\"{name}\"`: this schema accepts the configuration");
    cx.report(finding.help(help).fix(fix));
}

/// Returns the help for a document that no schema accepts. A hand-typed `<cib>` also lacks the counters that all require.
fn help_without_schema(cx: &Context<'_>) -> String {
    let cib = cx.cluster.cib;
    let mut attributes = Vec::new();
    for (name, is_missing) in [
        ("admin_epoch", cib.admin_epoch.is_none()),
        ("epoch", cib.epoch.is_none()),
        ("num_updates", cib.num_updates.is_none()),
    ] {
        if is_missing {
            attributes.push(format!("{name}=\"0\""));
        }
    }

    match facts::newest_schema(schema::oldest_likely_release(cx)) {
        Some(newest) if !attributes.is_empty() => {
            format!(
                "add `{NAME}=\"{}\" {}` to `cib`",
                newest.validate_with,
                attributes.join(" ")
            )
        }
        _ => schema::NO_SCHEMA_FITS_HELP.to_owned(),
    }
}
