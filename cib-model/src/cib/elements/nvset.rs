//! Sets of name-value pairs (nvsets), and the rules that decide when a set applies.

use crate::cib::attr::Attr;
use crate::cib::element::{choice, elements};
use crate::text::hash::HashMap;
use crate::value::{Id, IdRef, Score, Text};

elements! {
    /// A set of name-value pairs: cluster options, instance attributes, meta-attributes or utilization, depending on
    /// the tag.
    AttributeSet {
        attributes {
            id: Id = "id",
            /// The id of another set to use in place of this one.
            id_ref: IdRef = "id-ref",
            /// The priority of the set. If several sets have the same name in them, the highest score wins.
            score: Score = "score",
        }
        children {
            rules: many Rule = "rule",
            pairs: many NvPair = "nvpair",
        }
    }

    /// An `<nvpair>`. If a set repeats a name, the first pair wins.
    NvPair {
        attributes {
            id: Id = "id",
            id_ref: IdRef = "id-ref",
            name: Text = "name",
            value: Text = "value",
        }
        children {}
    }

    /// A `<rule>`: conditions that the scheduler evaluates.
    Rule {
        attributes {
            id: Id = "id",
            id_ref: IdRef = "id-ref",
            /// `and` (the default) or `or`.
            boolean_op: Text = "boolean-op",
            score: Score = "score",
            score_attribute: Text = "score-attribute",
            role: Text = "role",
        }
        children {
            /// The conditions. All must be true, or at least one with `boolean-op="or"`.
            conditions: any Condition,
        }
    }

    /// A rule condition that tests a node attribute.
    Expression {
        attributes {
            id: Id = "id",
            attribute: Text = "attribute",
            operation: Text = "operation",
            value: Text = "value",
            kind: Text = "type",
            value_source: Text = "value-source",
        }
        children {}
    }

    /// A rule condition that tests the current date and time.
    DateExpression {
        attributes {
            id: Id = "id",
            operation: Text = "operation",
            start: Text = "start",
            end: Text = "end",
        }
        children {
            durations: many DateParts = "duration",
            date_specs: many DateParts = "date_spec",
        }
    }

    /// Parts of a date: numbers or ranges in a `<date_spec>`, numbers in a `<duration>`.
    DateParts {
        attributes {
            id: Id = "id",
            seconds: Text = "seconds",
            minutes: Text = "minutes",
            hours: Text = "hours",
            days: Text = "days",
            monthdays: Text = "monthdays",
            weekdays: Text = "weekdays",
            yeardays: Text = "yeardays",
            /// A misspelling of `yeardays` in older schemas.
            yearsdays: Text = "yearsdays",
            months: Text = "months",
            weeks: Text = "weeks",
            years: Text = "years",
            weekyears: Text = "weekyears",
            moon: Text = "moon",
        }
        children {}
    }

    /// A rule condition that matches a resource's agent.
    RscExpression {
        attributes {
            id: Id = "id",
            class: Text = "class",
            provider: Text = "provider",
            kind: Text = "type",
        }
        children {}
    }

    /// A rule condition that matches an operation's name and interval.
    OpExpression {
        attributes {
            id: Id = "id",
            name: Text = "name",
            interval: Text = "interval",
        }
        children {}
    }
}

choice! {
    /// One condition of a [`Rule`].
    Condition {
        Expression(Expression) = "expression",
        Date(DateExpression) = "date_expression",
        Resource(RscExpression) = "rsc_expression",
        Operation(OpExpression) = "op_expression",
        Rule(Rule) = "rule",
    }
}

impl<'a> AttributeSet<'a> {
    /// Returns the first pair with this name, which is the one that Pacemaker uses.
    pub fn pair(&self, name: &str) -> Option<&NvPair<'a>> {
        self.pairs.iter().find(|pair| pair.is_named(name))
    }

    /// Returns each ignored pair together with the pair that overrides it: an earlier one with the same name, or a
    /// later one that unsets it with `#default`.
    pub fn dropped_pairs(&self) -> Vec<(&NvPair<'a>, &NvPair<'a>)> {
        if self.has_each_name_once() {
            return Vec::new();
        }

        let mut counting: HashMap<&str, &NvPair<'_>> = HashMap::default();
        counting.reserve(self.pairs.len());
        let mut dropped = Vec::new();
        for pair in &self.pairs {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };

            if value.as_str().eq_ignore_ascii_case("#default") {
                dropped.extend(counting.remove(name.as_str()).map(|unset| (unset, pair)));
            } else if let Some(first) = counting.get(name.as_str()) {
                dropped.push((pair, *first));
            } else {
                counting.insert(name.as_str(), pair);
            }
        }
        dropped
    }

    /// Returns whether the set is small and all its names are distinct. This fast path avoids a hash map for nearly all
    /// sets.
    pub(crate) fn has_each_name_once(&self) -> bool {
        const FEW: usize = 12;
        let pairs = self.pairs.as_slice();
        let is_new = |(at, pair): (usize, &NvPair<'_>)| {
            let before = pairs.get(..at).unwrap_or_default();
            pair.name.is_some() && before.iter().all(|other| other.name != pair.name)
        };
        pairs.len() <= FEW && pairs.iter().enumerate().all(is_new)
    }
}

impl<'a> DateParts<'a> {
    /// Returns the attribute with this name, such as `hours`.
    pub(crate) fn part(&self, name: &str) -> Option<&Attr<'a>> {
        let part = match name {
            "seconds" => &self.seconds,
            "minutes" => &self.minutes,
            "hours" => &self.hours,
            "days" => &self.days,
            "monthdays" => &self.monthdays,
            "weekdays" => &self.weekdays,
            "yeardays" => &self.yeardays,
            "months" => &self.months,
            "weeks" => &self.weeks,
            "years" => &self.years,
            "weekyears" => &self.weekyears,
            _ => return None,
        };
        part.as_ref()
    }
}

impl NvPair<'_> {
    /// Returns whether the pair has this name.
    pub fn is_named(&self, name: &str) -> bool {
        self.name.as_ref().is_some_and(|own| own.as_str() == name)
    }
}
