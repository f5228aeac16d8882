//! `not-in-schema`: a setting that only another version of the schema has

use cib_model::facts;
use cib_model::schema::{Problem, SchemaRange};

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "not-in-schema",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The configuration uses a setting that its schema version does not have",
    why: schema::REJECTED,
    remedy: "Set `validate-with` to a version that has the setting (`cibadmin --upgrade` does \
             that), or write the configuration as this version requires. `validate-with` decides \
             which version applies, not the Pacemaker release.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "A bundle in a schema without bundles",
        r#"<cib validate-with="pacemaker-1.3" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <«bundle» id="web"><docker image="nginx"/></bundle>
    </resources>
    <constraints></constraints>
  </configuration>
</cib>
"#,
    )],
    good: &[Example::new(
        "A schema that has bundles",
        r#"<cib validate-with="pacemaker-2.8" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <bundle id="web"><docker image="nginx"/></bundle>
    </resources>
    <constraints></constraints>
  </configuration>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(judged) = cx.judgement.schema else {
        return;
    };

    let names_it = cx.cluster.cib.validate_with.is_some() && !cx.judgement.is_asked;
    let names = if names_it {
        "the configuration uses"
    } else {
        "the configuration is checked with"
    };
    let judged_by = judged.validate_with;
    schema::report_problems(cx, |problem| {
        let (what, name, versions) = describe_setting(problem)?;
        if versions.first.version > judged.version {
            let first = versions.first.validate_with;
            let message = format!(
                "{what} requires schema {}: {names} `{judged_by}`",
                schema::describe_range(versions)
            );
            return Some((
                message,
                format!(
                    "set `validate-with` to `{first}`, or remove {}",
                    quote_value(name)
                ),
            ));
        }

        let instead = facts::replacement(name);
        let message = format!(
            "{what} was removed{}: {names} `{judged_by}`",
            describe_removal(versions)
        );
        let help = match instead {
            Some(instead) => format!("use {instead}"),
            None => format!("remove {}", quote_value(name)),
        };
        Some((message, help))
    });
}

/// Returns a description of the unsupported setting, its name, and the schema versions that have it.
fn describe_setting<'p>(problem: &'p Problem<'_>) -> Option<(String, &'p str, SchemaRange)> {
    let subject = match problem {
        Problem::ElementOfOtherVersion {
            name,
            parent,
            versions,
        } => {
            let within = match *parent {
                "" => String::new(),
                parent => format!(" in {}", quote_value(parent)),
            };
            (format!("{}{within}", quote_value(name)), *name, *versions)
        }
        Problem::AttributeOfOtherVersion {
            name,
            element,
            versions,
        } => {
            let what = format!("{} of {}", quote_value(name), quote_value(element));
            (what, *name, *versions)
        }
        Problem::InvalidValue {
            name,
            element,
            value,
            versions: Some(versions),
            ..
        } => {
            let name = quote_value(name);
            let element = quote_value(element);
            let what = format!("{} as {name} of {element}", quote_value(value));
            (what, value.as_ref(), *versions)
        }
        _ => return None,
    };
    Some(subject)
}

/// Returns " in schema X" for the first version after the range, or an empty string if there is none.
fn describe_removal(versions: SchemaRange) -> String {
    let later = facts::schemas()
        .iter()
        .find(|schema| schema.version > versions.last.version);
    later.map_or_else(String::new, |later| {
        format!(" in schema {}", schema::version_number(later))
    })
}
