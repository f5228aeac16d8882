//! Static analysis of rules: finds those that are always false, always true, or limited in time.

use crate::cib::{Attr, Condition, Expression, Rule, Scope, ScopedRule, SetKind};
use crate::cluster::{Cluster, TimeSpan};
use crate::text::hash::HashMap;

/// Two conditions that make a rule always true or always false, on any node and at any time.
#[derive(Debug, Clone, Copy)]
pub struct DecidingConditions<'c> {
    /// The affected rule: the top-level rule or a nested one.
    pub rule: &'c Rule<'c>,
    /// The constant result of the rule.
    pub holds: bool,
    /// The condition that comes first in the document.
    pub first: &'c Condition<'c>,
    /// The condition that contradicts or complements `first`.
    pub second: &'c Condition<'c>,
}

/// # Rules: constant results
impl Cluster<'_> {
    /// Returns the period in which a rule can be true, allowing for any time zone on the nodes.
    pub fn span_of_rule(&self, rule: &Rule<'_>) -> TimeSpan {
        let spans = rule.conditions.iter().map(|condition| match condition {
            Condition::Date(expression) => self.span_of_date(expression),
            Condition::Rule(inner) => self.span_of_rule(inner),
            Condition::Expression(_) | Condition::Resource(_) | Condition::Operation(_) => {
                TimeSpan::EVER
            }
        });
        if rule.is_any() {
            spans.reduce(TimeSpan::or).unwrap_or(TimeSpan::EVER)
        } else {
            spans.fold(TimeSpan::EVER, TimeSpan::and)
        }
    }

    /// Finds pairs of conditions that make a rule constant: contradictions in an `and` rule, and complements in an `or`
    /// rule.
    pub fn decided<'c>(&self, rule: &'c Rule<'c>) -> Vec<DecidingConditions<'c>> {
        let mut found = Vec::new();
        self.find_deciding_conditions(rule, &mut found);
        found
    }

    fn find_deciding_conditions<'c>(
        &self,
        rule: &'c Rule<'c>,
        found: &mut Vec<DecidingConditions<'c>>,
    ) {
        let mut group = Vec::new();
        let any = rule.is_any();
        self.flatten_conditions(rule, any, &mut group, found);
        let pair = if any {
            find_tautology(&group)
        } else {
            find_contradiction(&group).or_else(|| self.find_disjoint_dates(&group))
        };
        found.extend(pair.map(|(first, second)| DecidingConditions {
            rule,
            holds: any,
            first,
            second,
        }));
    }

    /// Collects the conditions of a rule and of nested rules with the same `boolean-op`. Other nested rules are
    /// analyzed separately.
    fn flatten_conditions<'c>(
        &self,
        rule: &'c Rule<'c>,
        any: bool,
        group: &mut Vec<&'c Condition<'c>>,
        found: &mut Vec<DecidingConditions<'c>>,
    ) {
        for condition in &rule.conditions {
            match condition {
                Condition::Rule(inner) if inner.is_any() == any => {
                    self.flatten_conditions(inner, any, group, found);
                }
                Condition::Rule(inner) => self.find_deciding_conditions(inner, found),
                _ => group.push(condition),
            }
        }
    }

    /// Finds two date expressions whose periods do not overlap.
    fn find_disjoint_dates<'c>(
        &self,
        group: &[&'c Condition<'c>],
    ) -> Option<(&'c Condition<'c>, &'c Condition<'c>)> {
        let spans = group.iter().filter_map(|condition| match condition {
            Condition::Date(expression) => Some((*condition, self.span_of_date(expression))),
            _ => None,
        });
        // An expression that is never true by itself is not a conflict between two.
        let spans: Vec<_> = spans.filter(|(_, span)| !span.is_never()).collect();
        let (last, latest) = spans.iter().max_by_key(|(_, span)| span.from)?;
        let (first, earliest) = spans.iter().min_by_key(|(_, span)| span.until)?;
        (latest.from > earliest.until).then_some(if starts_before(first, last) {
            (*first, *last)
        } else {
            (*last, *first)
        })
    }
}

/// # Rules: constant results
impl<'c> Cluster<'c> {
    /// Resolves a rule's `id-ref` to the rule of a location constraint, or returns the rule itself.
    pub fn resolved_rule(&self, rule: &'c Rule<'c>) -> &'c Rule<'c> {
        self.references.rule(rule)
    }

    /// Returns whether Pacemaker can evaluate a condition in the context of its rule.
    ///
    /// A condition is never true if its input is unavailable there, such as a node attribute in the cluster options
    /// (`lib/pengine/rules.c`, Pacemaker's `xml/rule-3.10.rng`).
    pub fn is_evaluated(&self, held: ScopedRule<'_>, condition: &Condition<'_>) -> bool {
        let ScopedRule::Set(_, set) = held else {
            return !matches!(condition, Condition::Resource(_) | Condition::Operation(_));
        };

        let is_outside = matches!(
            set.holder,
            Scope::Cluster | Scope::Node(_) | Scope::Alert(_) | Scope::Recipient(_)
        );
        match condition {
            Condition::Date(_) | Condition::Rule(_) => true,
            Condition::Expression(_) => match set.kind {
                SetKind::Instance => !is_outside,
                // Pacemaker 3.0 and later evaluate meta-attributes without a node.
                SetKind::Meta => set.holder.is_operation() && !self.is_strict_with_rules(),
                SetKind::Property | SetKind::Utilization => false,
            },
            Condition::Resource(_) => !is_outside,
            Condition::Operation(_) => set.holder.is_operation(),
        }
    }
}

impl Rule<'_> {
    /// Returns whether the rule has `boolean-op="or"`, so that one true condition is enough.
    pub(crate) fn is_any(&self) -> bool {
        let op = self.boolean_op.as_ref();
        op.is_some_and(|op| op.as_str().eq_ignore_ascii_case("or"))
    }
}

fn starts_before(one: &Condition<'_>, other: &Condition<'_>) -> bool {
    one.place().tag.start() < other.place().tag.start()
}

/// The test that an expression applies to a node attribute.
#[derive(Debug, Clone, Copy)]
enum Predicate<'c> {
    Present,
    Absent,
    Is(&'c str),
    IsNot(&'c str),
    /// A lower bound, which is inclusive if the flag is true.
    LowerBound(f64, bool),
    /// An upper bound, which is inclusive if the flag is true.
    UpperBound(f64, bool),
}

impl<'c> Predicate<'c> {
    /// Converts an expression to a predicate, or returns `None` if it cannot be analyzed statically.
    fn from_expression(expression: &'c Expression<'c>) -> Option<Self> {
        let operation = expression.operation.as_ref()?.as_str().to_ascii_lowercase();
        match operation.as_str() {
            "defined" => return Some(Self::Present),
            "not_defined" => return Some(Self::Absent),
            _ => {}
        }
        let value = expression.literal().filter(|value| !value.is_empty())?;
        let kind = expression.kind.as_ref().map(Attr::as_str);
        // As integers, 3.4 and 3.6 are equal, so a fractional bound excludes less than it appears to.
        let is_number = match kind {
            None | Some("number") => true,
            Some("integer") => !value.contains('.'),
            _ => false,
        };
        let number = || value.parse::<f64>().ok().filter(|_| is_number);
        match operation.as_str() {
            "eq" if matches!(kind, None | Some("string")) => Some(Self::Is(value)),
            "ne" if matches!(kind, None | Some("string")) => Some(Self::IsNot(value)),
            "gt" => Some(Self::LowerBound(number()?, false)),
            "gte" => Some(Self::LowerBound(number()?, true)),
            "lt" => Some(Self::UpperBound(number()?, false)),
            "lte" => Some(Self::UpperBound(number()?, true)),
            _ => None,
        }
    }

    /// Returns the opposite predicate. Bounds have none, because the result depends on whether the attribute is
    /// defined.
    fn negated(self) -> Option<Self> {
        match self {
            Self::Present => Some(Self::Absent),
            Self::Absent => Some(Self::Present),
            Self::IsNot(value) => Some(Self::Is(value)),
            Self::Is(value) => Some(Self::IsNot(value)),
            Self::LowerBound(..) | Self::UpperBound(..) => None,
        }
    }
}

/// The accumulated predicates on one attribute, each with the condition that established it.
#[derive(Debug, Default)]
struct AttributeFacts<'c> {
    present: Option<&'c Condition<'c>>,
    absent: Option<&'c Condition<'c>>,
    is: Option<(&'c str, &'c Condition<'c>)>,
    is_not: HashMap<String, &'c Condition<'c>>,
    from: Option<(f64, bool, &'c Condition<'c>)>,
    until: Option<(f64, bool, &'c Condition<'c>)>,
}

impl<'c> AttributeFacts<'c> {
    /// Adds a predicate, and returns an earlier condition that contradicts it.
    fn add(
        &mut self,
        predicate: Predicate<'c>,
        by: &'c Condition<'c>,
    ) -> Option<&'c Condition<'c>> {
        let other = match predicate {
            Predicate::Absent => self.present,
            // `ne` is also true for an undefined attribute, so it does not contradict `not_defined`.
            Predicate::IsNot(value) => self
                .is
                .filter(|(is, _)| is.eq_ignore_ascii_case(value))
                .map(|(_, by)| by),
            Predicate::Present => self.absent,
            Predicate::Is(value) => self.absent.or_else(|| self.condition_excluding(value)),
            Predicate::LowerBound(from, closed) => self.absent.or_else(|| {
                let is = self
                    .is
                    .filter(|(is, _)| !satisfies_lower_bound(is, from, closed))
                    .map(|(_, by)| by);
                let until = self
                    .until
                    .filter(|(until, with, _)| is_empty_interval(from, *until, closed && *with));
                is.or(until.map(|(_, _, by)| by))
            }),
            Predicate::UpperBound(until, closed) => self.absent.or_else(|| {
                let is = self
                    .is
                    .filter(|(is, _)| !satisfies_upper_bound(is, until, closed))
                    .map(|(_, by)| by);
                let from = self
                    .from
                    .filter(|(from, with, _)| is_empty_interval(*from, until, closed && *with));
                is.or(from.map(|(_, _, by)| by))
            }),
        };
        self.record(predicate, by);
        other
    }

    /// Returns an earlier condition that prevents the attribute from having this value.
    fn condition_excluding(&self, value: &str) -> Option<&'c Condition<'c>> {
        let is = self
            .is
            .filter(|(is, _)| !is.eq_ignore_ascii_case(value))
            .map(|(_, by)| by);
        let from = self
            .from
            .filter(|(from, closed, _)| !satisfies_lower_bound(value, *from, *closed));
        let until = self
            .until
            .filter(|(until, closed, _)| !satisfies_upper_bound(value, *until, *closed));
        is.or_else(|| self.is_not.get(&value.to_ascii_lowercase()).copied())
            .or(from.map(|(_, _, by)| by))
            .or(until.map(|(_, _, by)| by))
    }

    fn record(&mut self, predicate: Predicate<'c>, by: &'c Condition<'c>) {
        match predicate {
            Predicate::Absent => self.absent = self.absent.or(Some(by)),
            Predicate::IsNot(value) => {
                self.is_not.entry(value.to_ascii_lowercase()).or_insert(by);
                return;
            }
            Predicate::Present => {}
            Predicate::Is(value) => self.is = self.is.or(Some((value, by))),
            Predicate::LowerBound(from, closed) => {
                if self.from.is_none_or(|(known, _, _)| from > known) {
                    self.from = Some((from, closed, by));
                }
            }
            Predicate::UpperBound(until, closed) => {
                if self.until.is_none_or(|(known, _, _)| until < known) {
                    self.until = Some((until, closed, by));
                }
            }
        }
        if !matches!(predicate, Predicate::Absent) {
            self.present = self.present.or(Some(by));
        }
    }
}

/// Returns whether no number lies between the two bounds.
fn is_empty_interval(from: f64, until: f64, with_ends: bool) -> bool {
    from > until || (from >= until && !with_ends)
}

/// Returns whether a value satisfies a lower bound. A non-numeric value is assumed to.
fn satisfies_lower_bound(value: &str, from: f64, closed: bool) -> bool {
    value
        .parse::<f64>()
        .map_or(true, |value| value > from || (closed && value >= from))
}

/// Returns whether a value satisfies an upper bound. A non-numeric value is assumed to.
fn satisfies_upper_bound(value: &str, until: f64, closed: bool) -> bool {
    value
        .parse::<f64>()
        .map_or(true, |value| value < until || (closed && value <= until))
}

type ConditionPair<'c> = (&'c Condition<'c>, &'c Condition<'c>);

/// Returns the first two conditions that cannot both be true on any node.
fn find_contradiction<'c>(group: &[&'c Condition<'c>]) -> Option<ConditionPair<'c>> {
    find_conflicting_pair(group, Some)
}

/// Returns the first two conditions of which one is true on every node, because their negations contradict each other.
fn find_tautology<'c>(group: &[&'c Condition<'c>]) -> Option<ConditionPair<'c>> {
    find_conflicting_pair(group, Predicate::negated)
}

fn find_conflicting_pair<'c>(
    group: &[&'c Condition<'c>],
    read: impl Fn(Predicate<'c>) -> Option<Predicate<'c>>,
) -> Option<ConditionPair<'c>> {
    let mut known: HashMap<&str, AttributeFacts<'c>> = HashMap::default();
    for condition in group {
        let Condition::Expression(expression) = condition else {
            continue;
        };

        let predicate = Predicate::from_expression(expression).and_then(&read);
        let (Some(attribute), Some(predicate)) = (&expression.attribute, predicate) else {
            continue;
        };

        let known = known.entry(attribute.as_str()).or_default();
        if let Some(other) = known.add(predicate, condition) {
            return Some((other, condition));
        }
    }
    None
}

impl Expression<'_> {
    /// Returns the value that the attribute is compared with, unless `value-source` takes it from elsewhere.
    pub fn literal(&self) -> Option<&str> {
        let source = self.value_source.as_ref().map(Attr::as_str);
        let is_literal = source.is_none_or(|source| source.eq_ignore_ascii_case("literal"));
        self.value.as_ref().filter(|_| is_literal).map(Attr::as_str)
    }
}
