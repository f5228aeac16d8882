//! `invalid-value`: a value that no version of the schema allows

use cib_model::internal::is_unknown;
use cib_model::schema::{Datatype, Problem};
use cib_model::text::{quote_value, suggest};
use cib_model::value::{Boolean, Scalar as _};

use crate::finding::describe_setting;
use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "invalid-value",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An attribute has a value that no version of the schema allows",
    why: schema::REJECTED,
    remedy: "Write an allowed value.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "An unknown value",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <operations>
      <op id="web-monitor" name="monitor" interval="10s" on-fail="«restarts»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "An id that starts with a digit",
            r#"<resources>
  <primitive id="«1web»" class="systemd" type="nginx"/>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "An allowed value",
        r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <operations>
      <op id="web-monitor" name="monitor" interval="10s" on-fail="restart"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if cx.judgement.is_open() {
        check_scores_without_schema(cx);
    }
    for violation in &cx.judgement.violations {
        let Problem::InvalidValue {
            name,
            element,
            value,
            expected,
            versions: None,
        } = &violation.problem
        else {
            continue;
        };

        let message = format!(
            "{} of {} is {}",
            quote_value(name),
            quote_value(element),
            quote_value(value)
        );
        let message = format!(
            "{message}, which is {}",
            describe_mismatch(*expected, value)
        );
        let meant = match expected {
            Datatype::OneOf(values) => suggest(value, values.iter().copied()),
            Datatype::Score => suggest_score(value),
            Datatype::Boolean => suggest_boolean(value),
            _ => None,
        };
        let Some(meant) = meant else {
            cx.report(schema::finding(violation, message).help(help(*expected)));
            continue;
        };

        let mut edits = cx.cluster.edits();
        edits.replace(violation.span, meant.to_owned());
        let fix = Fix::new(Safety::Unsafe, describe_setting(name, meant), edits);
        let finding = schema::finding(violation, message).fix(fix);
        cx.report(finding.help(format!("did you mean `{meant}`?")));
    }
}

/// Without a schema, nothing rejects `score="-inf"`, and the constraint has no effect.
fn check_scores_without_schema(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for location in cluster.cib.locations() {
        let Some(score) = location
            .score
            .as_ref()
            .filter(|score| score.get().is_err() && !is_unknown(score.as_str()))
        else {
            continue;
        };
        let message = format!(
            "`score` of `rsc_location` is {}, which is not a score",
            quote_value(score.as_str())
        );
        let mut finding = Finding::new(
            Subject::new("rsc_location", location.id()),
            score.span(),
            message,
        )
        .help(help(Datatype::Score));
        if let Some(meant) = suggest_score(score.as_str()) {
            let mut edits = cluster.edits();
            edits.set(score, meant);
            finding = finding
                .help(format!("did you mean `{meant}`?"))
                .fix(Fix::new(
                    Safety::Unsafe,
                    describe_setting("score", meant),
                    edits,
                ));
        }
        cx.report(finding);
    }
}

/// Suggests the spelling of XML for a typo, or for the `inf` of crmsh.
fn suggest_score(value: &str) -> Option<&'static str> {
    match &*value.to_ascii_lowercase() {
        "inf" | "+inf" => Some("INFINITY"),
        "-inf" => Some("-INFINITY"),
        _ => suggest(value, ["INFINITY", "-INFINITY"].into_iter()),
    }
}

/// Returns the phrase that explains why the value is invalid, such as "not a boolean".
fn describe_mismatch(expected: Datatype, value: &str) -> &'static str {
    match expected {
        Datatype::Id | Datatype::IdRef if value.trim().is_empty() => "empty",
        Datatype::Id | Datatype::IdRef => "not a valid id",
        Datatype::Boolean => "not a boolean",
        Datatype::Integer => "not a whole number",
        Datatype::NonNegativeInteger => "not a whole number of 0 or more",
        Datatype::PositiveInteger { max: None } => "not a whole number of 1 or more",
        Datatype::PositiveInteger { .. } => "outside the allowed range",
        Datatype::Score => "not a score",
        Datatype::IdList => "not a list of ids",
        Datatype::PortRange => "not a port or a range of ports",
        Datatype::SchemaName => "not a schema",
        Datatype::Text | Datatype::Literal(_) | Datatype::NoneOf(_) | Datatype::OneOf(_) => {
            "not allowed"
        }
    }
}

fn help(expected: Datatype) -> String {
    let text = match expected {
        Datatype::OneOf(&[only]) | Datatype::Literal(only) => return format!("write `{only}`"),
        Datatype::OneOf(values) => {
            return format!("write one of {}", schema::quote_list(values, "or"));
        }
        Datatype::PositiveInteger { max: Some(max) } => {
            return format!("write a number from 1 to {max}");
        }
        Datatype::Id | Datatype::IdRef => {
            "start with a letter or `_`, then use only letters, digits, `.`, `-` and `_`"
        }
        Datatype::Boolean => "write `true` or `false`",
        Datatype::Integer => "write a whole number",
        Datatype::NonNegativeInteger => "write a whole number of 0 or more",
        Datatype::PositiveInteger { max: None } => "write a whole number of 1 or more",
        Datatype::Score => "write a number, `INFINITY` or `-INFINITY`",
        Datatype::IdList => "separate the ids with commas, without spaces",
        Datatype::PortRange => "write a port such as `3306`, or a range such as `3306-3310`",
        Datatype::SchemaName => "write the name of a schema, such as `pacemaker-3.9`",
        Datatype::Text | Datatype::NoneOf(_) => "write another value",
    };
    text.to_owned()
}

/// Suggests `true` or `false` for the value. The schema allows only these two, although Pacemaker's options allow more.
fn suggest_boolean(value: &str) -> Option<&'static str> {
    let read = Boolean::read(value).ok();
    let typo = || suggest(value, ["true", "false"].into_iter());
    read.map(|read| if read { "true" } else { "false" })
        .or_else(typo)
}
