//! Writes rules on one line, in a syntax close to that of crm and pcs.

use crate::cib::{Attr, Condition, DateExpression, DateParts, Rule};
use crate::cluster::Cluster;

const DATE_PARTS: [&str; 11] = [
    "years",
    "weekyears",
    "months",
    "weeks",
    "yeardays",
    "monthdays",
    "weekdays",
    "days",
    "hours",
    "minutes",
    "seconds",
];

impl<'c> Cluster<'c> {
    /// Describes the rules of an nvset, of which one must be satisfied.
    pub(crate) fn describe_rules(&self, rules: &'c [Rule<'c>]) -> String {
        let rules: Vec<_> = rules.iter().map(|rule| self.describe_rule(rule)).collect();
        rules.join(" or ")
    }

    /// Describes the conditions of a rule, as in `not_defined pingd or pingd lte 0`.
    pub(crate) fn describe_rule(&self, rule: &'c Rule<'c>) -> String {
        describe(self.resolved_rule(rule))
    }
}

fn describe(rule: &Rule<'_>) -> String {
    let conditions = rule.conditions.iter().map(|condition| match condition {
        Condition::Rule(inner) => match &inner.id_ref {
            Some(id) => format!("rule {}", id.as_str()),
            None => format!("({})", describe(inner)),
        },
        Condition::Expression(expression) => {
            let attribute = text(expression.attribute.as_ref());
            let operation = text(expression.operation.as_ref());
            if operation.ends_with("defined") {
                return format!("{operation} {attribute}");
            }

            // crmsh omits the type `string`. It matters only in an ordering comparison with a number.
            let is_numeric = !matches!(operation, "eq" | "ne")
                && text(expression.value.as_ref()).parse::<f64>().is_ok();
            let kind = expression
                .kind
                .as_ref()
                .filter(|kind| is_numeric || kind.as_str() != "string");
            let source = expression
                .value_source
                .as_ref()
                .filter(|source| source.as_str() != "literal");
            format!(
                "{attribute} {operation} {}",
                words([kind, source, expression.value.as_ref()])
            )
        }
        Condition::Date(date) => describe_date(date),
        Condition::Resource(resource) => format!(
            "resource {}",
            words([
                resource.class.as_ref(),
                resource.provider.as_ref(),
                resource.kind.as_ref()
            ])
        ),
        Condition::Operation(operation) => {
            format!(
                "op {}",
                words([operation.name.as_ref(), operation.interval.as_ref()])
            )
        }
    });
    let operator = if rule.is_any() { " or " } else { " and " };
    conditions.collect::<Vec<_>>().join(operator)
}

fn describe_date(date: &DateExpression<'_>) -> String {
    let mut words = vec!["date".to_owned(), text(date.operation.as_ref()).to_owned()];
    words.extend(date.start.iter().map(|it| format!("start={}", it.as_str())));
    words.extend(date.end.iter().map(|it| format!("end={}", it.as_str())));
    let parts = |parts: &DateParts<'_>| {
        let present = DATE_PARTS
            .iter()
            .filter_map(|name| Some(format!("{name}={}", parts.part(name)?.as_str())));
        present.collect::<Vec<_>>()
    };
    words.extend(
        date.durations
            .iter()
            .chain(&date.date_specs)
            .flat_map(parts),
    );
    words.join(" ")
}

fn text<'a>(attribute: Option<&'a Attr<'_>>) -> &'a str {
    attribute.map_or("", Attr::as_str)
}

fn words<const N: usize>(attributes: [Option<&Attr<'_>>; N]) -> String {
    let present: Vec<_> = attributes.into_iter().flatten().map(Attr::as_str).collect();
    present.join(" ")
}
