//! `schema-unknown`: a schema that Pacemaker does not know

use cib_model::internal::NEWEST_TESTED_RELEASE;
use cib_model::text::{quote_value, suggest};
use cib_model::{Version, facts};

use crate::finding::describe_setting;
use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "schema-unknown",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The configuration names a schema that Pacemaker does not know",
    why: "Pacemaker rejects a configuration if `validate-with` names an unknown schema. Upper and lower case \
          and spaces matter.",
    remedy: "Name a schema that every node knows; `cibadmin --upgrade` names the newest one. `cib-lint --fix \
          --unsafe-fixes` corrects a misspelt name; check whether this schema was meant.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "A misspelt name",
            r#"<cib validate-with="«pacemaker3.9»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
        ),
        Example::new(
            "A schema that Pacemaker no longer knows",
            r#"<cib validate-with="«pacemaker-0.6»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
        ),
    ],
    good: &[Example::new(
        "A known schema",
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

const UPDATE: &str = "update cib-lint, or also run `crm_verify`";

fn check(cx: &mut Context<'_>) {
    let release = stated_release(cx);
    let schema = cx.cluster.cib.validate_with.as_ref();
    if let Some(schema) = schema.filter(|schema| is_from_newer_release(cx, schema.as_str())) {
        let reason = format!(
            "Pacemaker {release} and the schema {} are newer than cib-lint",
            quote_value(schema.as_str())
        );
        return cx.skip(reason, UPDATE);
    }

    if release > NEWEST_TESTED_RELEASE {
        cx.skip(
            format!("Pacemaker {release} is newer than cib-lint"),
            UPDATE,
        );
    }

    let Some(named) = &cx.cluster.cib.validate_with else {
        return;
    };

    let version = cx.cluster.version;
    let value = named.as_str();
    if !cx.judgement.is_open() || schema::disables_validation(value) {
        return;
    }

    let mut former = facts::former_schemas().iter();
    let former = former.find(|former| former.validate_with == value);
    let is_read = former
        .and_then(|former| former.read_until)
        .is_some_and(|end| version < end);
    let message = match former {
        Some(_) if is_read => format!(
            "the schema {} is not meant for clusters: it can change with every release",
            quote_value(value)
        ),
        Some(_) => format!(
            "the schema {} is too old: Pacemaker {version} no longer knows it",
            quote_value(value)
        ),
        None => format!(
            "the schema {} does not exist: Pacemaker rejects the configuration",
            quote_value(value)
        ),
    };
    let finding =
        Finding::new(Subject::new("document", ""), named.span(), message).severity(if is_read {
            Severity::Warning
        } else {
            Severity::Error
        });
    let near = suggest(
        value,
        facts::schemas().iter().map(|schema| schema.validate_with),
    );
    let finding = match near.filter(|_| former.is_none()) {
        Some(near) => {
            let mut edits = cx.cluster.edits();
            edits.set(named, near);
            let fix = Fix::new(
                Safety::Unsafe,
                describe_setting("validate-with", near),
                edits,
            );
            finding.help(format!("did you mean `{near}`?")).fix(fix)
        }
        None => finding.help("name a schema that every node knows, such as `pacemaker-3.9`"),
    };
    cx.report(finding);
}

/// Returns whether a schema is newer than all known ones, and so is the Pacemaker that wrote the CIB.
fn is_from_newer_release(cx: &Context<'_>, schema: &str) -> bool {
    let number = schema.strip_prefix("pacemaker-").and_then(read_version);
    facts::schemas()
        .iter()
        .all(|known| Some(known.version) < number)
        && stated_release(cx) > facts::newest_release()
}

/// Returns the release of the check, or that in `dc-version` if it is newer.
fn stated_release(cx: &Context<'_>) -> Version {
    let build = cx.cluster.option("dc-version");
    let writer = build.and_then(|build| read_version(build.value.as_str()));
    writer.map_or(cx.cluster.version, |writer| writer.max(cx.cluster.version))
}

fn read_version(text: &str) -> Option<Version> {
    text.split(['-', '+']).next()?.parse().ok()
}
