//! What `--fix` has done to one file, as a part of the JSON report.

use serde::{Serialize, Serializer};

use crate::fix::{Attempt, FixEffect, FixRejection, Fixed};
use crate::report::effect::Effect;

#[derive(Serialize)]
pub(super) struct JsonFixed<'a> {
    file: &'a str,
    changed: bool,
    applied: Vec<JsonAttempt<'a>>,
    refused: Vec<JsonRefusal<'a>>,
    effect: FixEffect,
    predicted_effect: Option<&'a Effect>,
}

#[derive(Serialize)]
struct JsonAttempt<'a> {
    rule: &'static str,
    title: &'a str,
    line: u32,
}

#[derive(Serialize)]
struct JsonRefusal<'a> {
    #[serde(flatten)]
    attempt: JsonAttempt<'a>,
    #[serde(serialize_with = "kind")]
    reason: FixRejection,
    message: String,
    effect: Option<&'a str>,
    command: Option<&'a str>,
}

impl<'a> JsonFixed<'a> {
    pub(super) fn new(fixed: &'a Fixed) -> Self {
        let refused = fixed.refused.iter().map(|(attempt, reason)| JsonRefusal {
            attempt: JsonAttempt::new(attempt),
            reason: *reason,
            message: reason.to_string(),
            effect: attempt.effect.as_deref(),
            command: attempt.command.as_deref(),
        });
        Self {
            file: fixed.source.name(),
            changed: !fixed.applied.is_empty(),
            applied: fixed.applied.iter().map(JsonAttempt::new).collect(),
            refused: refused.collect(),
            effect: fixed.effect,
            predicted_effect: fixed.predicted_effect.as_ref(),
        }
    }
}

impl<'a> JsonAttempt<'a> {
    fn new(attempt: &'a Attempt) -> Self {
        Self {
            rule: attempt.rule.id,
            title: &attempt.title,
            line: attempt.edited_line,
        }
    }
}

/// Writes each reason as a string, even the one that names a rule.
fn kind<S: Serializer>(reason: &FixRejection, serializer: S) -> Result<S::Ok, S::Error> {
    match reason {
        FixRejection::MoreFindings(_) => serializer.serialize_str("more-findings"),
        _ => reason.serialize(serializer),
    }
}
