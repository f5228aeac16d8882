//! Evaluates a rule as true, false or unknown. The lint, `status` and the drill differ only in their [`Environment`].

use std::cmp::Ordering;

use super::compare::compare;
use crate::cib::{Attr, Condition, Expression, Operation, RscExpression, Rule};
use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive};
use crate::text::Span;
use crate::value::placeholder::is_unknown;
use crate::value::{DateTime, Duration, Scalar as _, Version};

/// The first release in which a resource expression without a provider matches OCF agents.
const MATCHES_ANY_PROVIDER: Version = Version::new(2, 1, 8);

/// The input of a rule.
#[derive(Clone, Copy)]
pub(crate) struct Environment<'e, 'c> {
    /// The time, and the offset of the time zone in seconds.
    pub(crate) clock: Option<(DateTime, i64)>,
    pub(crate) subject: Subject<'e, 'c>,
}

/// The object that a rule is evaluated for.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'e, 'c> {
    /// A node, for a location constraint. The function looks up its attributes.
    Node(&'e dyn Fn(&str) -> AttributeValue<'e>),
    /// A resource, for a meta-attribute. `None` for a cluster option, or a resource that Pacemaker creates.
    Resource(Option<&'e ClusterResource<'c>>),
    /// An operation of a resource, for `op_defaults`.
    Operation(&'e ClusterResource<'c>, &'e Operation<'c>),
}

/// The value of a node attribute.
#[derive(Debug, Clone, Copy)]
pub(crate) enum AttributeValue<'e> {
    Is(&'e str),
    Undefined,
    Unknown,
}

/// The first condition whose result is unknown, if the result of the rule depends on it.
#[derive(Debug, Clone, Copy)]
#[cfg_attr(
    not(feature = "simulation"),
    expect(dead_code, reason = "only that feature reads it")
)]
pub(crate) enum Undecided<'r> {
    /// The value of this node attribute is unknown.
    Attribute(&'r str),
    /// A date expression, without a clock.
    Time(Span),
    /// An expression with `value-source`.
    Parameter(Span),
    /// A condition whose result is not modelled.
    Unsupported(Span),
}

impl<'c> Cluster<'c> {
    /// Evaluates a rule, whose `id-ref` must be resolved.
    pub(crate) fn evaluate<'r>(
        &self,
        rule: &'r Rule<'_>,
        environment: Environment<'_, 'c>,
    ) -> Result<bool, Undecided<'r>> {
        // A nested `id-ref` is not followed, because it could lead back to this rule.
        let mut undecided = rule
            .conditions
            .is_empty()
            .then_some(Undecided::Unsupported(rule.place.tag));
        let any = rule.is_any();

        for condition in &rule.conditions {
            match self.evaluate_condition(condition, environment) {
                Ok(holds) if holds == any => return Ok(any),
                Ok(_) => {}
                Err(why) => undecided = undecided.or(Some(why)),
            }
        }
        undecided.map_or(Ok(!any), Err)
    }

    fn evaluate_condition<'r>(
        &self,
        condition: &'r Condition<'_>,
        environment: Environment<'_, 'c>,
    ) -> Result<bool, Undecided<'r>> {
        let tag = condition.place().tag;
        match (condition, environment.subject) {
            (Condition::Rule(inner), _) => self.evaluate(inner, environment),
            (Condition::Date(date), _) => {
                let (now, zone) = environment.clock.ok_or(Undecided::Time(tag))?;
                Ok(self.date_holds(date, now, zone))
            }
            (Condition::Expression(expression), Subject::Node(lookup)) => {
                self.evaluate_expression(expression, lookup)
            }
            (
                Condition::Resource(wanted),
                Subject::Resource(Some(resource)) | Subject::Operation(resource, _),
            ) => Ok(self.matches_agent(self.resolved(resource), wanted)),
            (Condition::Resource(_) | Condition::Operation(_), Subject::Node(_)) => Ok(false),
            (Condition::Operation(wanted), Subject::Operation(_, operation)) => {
                let name = wanted.name.as_ref();
                let interval = wanted.interval.as_ref();
                Ok(name.is_some_and(|it| it.as_str() == operation.action())
                    && interval
                        .is_none_or(|it| Duration::read(it.as_str()) == Ok(operation.period())))
            }
            (_, Subject::Resource(_) | Subject::Operation(..)) => Err(Undecided::Unsupported(tag)),
        }
    }

    fn evaluate_expression<'r, 'e>(
        &self,
        expression: &'r Expression<'_>,
        lookup: &dyn Fn(&str) -> AttributeValue<'e>,
    ) -> Result<bool, Undecided<'r>> {
        let (Some(name), Some(operation)) = (&expression.attribute, &expression.operation) else {
            return Err(Undecided::Unsupported(expression.place.tag));
        };

        let unsupported = Undecided::Unsupported(name.span());
        let operation = operation.as_str().to_ascii_lowercase();
        let tests_presence = matches!(&*operation, "defined" | "not_defined");
        if self.is_strict_with_rules() && tests_presence == expression.value.is_some() {
            return Ok(false);
        }

        // `%1` is a part of the resource's id, and `#role` is not a node attribute.
        let has_submatch = name
            .as_str()
            .split('%')
            .skip(1)
            .any(|it| it.starts_with(|c: char| c.is_ascii_digit()));
        let has_variable = self.parsed().is_script
            && expression
                .value
                .iter()
                .chain([name])
                .any(|text| is_unknown(text.as_str()));
        if has_submatch || has_variable || name.as_str() == "#role" {
            return Err(unsupported);
        }

        let actual = match lookup(name.as_str()) {
            AttributeValue::Is(value) => Some(value),
            AttributeValue::Undefined => None,
            AttributeValue::Unknown => return Err(Undecided::Attribute(name.as_str())),
        };
        if tests_presence {
            return Ok(actual.is_some() == (operation == "defined"));
        }

        let wanted = match &expression.value {
            Some(_) => Some(
                expression
                    .literal()
                    .ok_or(Undecided::Parameter(name.span()))?,
            ),
            None => None,
        };
        // Before Pacemaker 3, an empty value counts as undefined.
        let wanted = wanted.filter(|it| !it.is_empty() || self.is_strict_with_rules());
        let (accepts, is_ordered): (fn(Ordering) -> bool, _) = match &*operation {
            "eq" => (Ordering::is_eq, false),
            "ne" => (Ordering::is_ne, false),
            "lt" => (Ordering::is_lt, true),
            "lte" => (Ordering::is_le, true),
            "gt" => (Ordering::is_gt, true),
            "gte" => (Ordering::is_ge, true),
            _ => return Err(unsupported),
        };
        let (Some(actual), Some(wanted)) = (actual, wanted) else {
            // Undefined equals only itself, and is neither greater nor less.
            return Ok(!is_ordered && accepts(actual.cmp(&wanted)));
        };

        let kind = expression.kind.as_ref().map(Attr::as_str);
        compare([actual, wanted], kind, is_ordered, self.version)
            .map(accepts)
            .ok_or(unsupported)
    }

    fn matches_agent(
        &self,
        primitive: Option<&ResolvedPrimitive<'c>>,
        wanted: &RscExpression<'_>,
    ) -> bool {
        let fits = |wanted: &Option<Attr<'_>>, actual: Option<&str>| {
            wanted.as_ref().is_none_or(|it| Some(it.as_str()) == actual)
        };
        let provider = primitive.and_then(ResolvedPrimitive::provider);
        let lacks_provider = wanted.provider.is_none() && provider.is_some();
        (!lacks_provider || self.version >= MATCHES_ANY_PROVIDER)
            && fits(&wanted.class, primitive.map(ResolvedPrimitive::class))
            && fits(&wanted.provider, provider)
            && fits(
                &wanted.kind,
                primitive
                    .and_then(ResolvedPrimitive::agent)
                    .map(Attr::as_str),
            )
    }
}
