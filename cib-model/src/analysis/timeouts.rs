//! The chain of timeouts from corosync to the operations: evaluates the inequalities of `facts/timeouts.toml`.

mod collect;
mod failover;
pub(crate) mod repair;

pub use failover::Failover;

pub use failover::worst_failover;

use crate::cluster::Cluster;
use crate::facts::{self, Inequality, Timer};
use crate::input::{Companions, FileId, HostFiles};
use crate::text::hash::HashMap;
use crate::text::{Span, prose_list};
use crate::value::Duration;

/// The value of a timer. There can be one for each node, disk or resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct TimerValue<'c> {
    /// The timer.
    pub timer: Timer,
    /// The name for messages, with settings in backticks.
    pub name: String,
    /// The effective value.
    pub value: Duration,
    /// The id of the resource that the value belongs to.
    pub resource: Option<&'c str>,
    /// Where the value comes from.
    pub origin: TimerOrigin,
    /// The setting, or for a default the place where it would be.
    pub location: Option<(FileId, Span)>,
}

/// The origin of a timer's value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum TimerOrigin {
    /// A file sets the value.
    Set,
    /// The file does not set the value.
    Default,
    /// The default is assumed, because the file that could set the value is missing.
    Assumed,
}

/// An inequality with the values of one cluster.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct TimeoutLink<'c> {
    /// The inequality.
    pub inequality: &'static Inequality,
    /// The timeout that must be long enough.
    pub longer: TimerValue<'c>,
    /// The terms of the sum, each with its worst value.
    pub terms: Vec<TimerValue<'c>>,
    /// The value that `longer` must reach, or exceed if the inequality is strict.
    pub needed: Duration,
}

/// The timeouts of a cluster.
#[derive(Debug)]
#[non_exhaustive]
pub struct TimeoutChain<'c> {
    /// The known values, in the order of the layers.
    pub values: Vec<TimerValue<'c>>,
    /// The files that are missing for a part of the chain.
    pub missing: Vec<&'static str>,
    /// The values that matter only once another one is raised, such as the start timeout of an SBD without a delay.
    latent: Vec<TimerValue<'c>>,
}

/// Collects the timeouts of all layers.
pub fn timeout_chain<'c>(
    cluster: &Cluster<'c>,
    companions: &Companions<'_>,
    hosts: &HostFiles<'_>,
) -> TimeoutChain<'c> {
    collect::chain(cluster, companions, hosts)
}

impl<'c> TimeoutChain<'c> {
    /// Returns the largest value of a timer.
    pub fn longest(&self, timer: Timer) -> Option<&TimerValue<'c>> {
        self.values
            .iter()
            .filter(|it| it.timer == timer)
            .max_by_key(|it| it.value)
    }

    /// Evaluates each inequality whose timers are known, once for each value of its longer side.
    pub fn links(&self) -> Vec<TimeoutLink<'c>> {
        self.links_with(&[])
    }

    /// Like [`links`](Self::links), with further values for the longer sides.
    fn links_with(&self, further: &[TimerValue<'c>]) -> Vec<TimeoutLink<'c>> {
        // The largest value of each timer: of one resource, and under `None` of all.
        let mut longest: HashMap<_, &TimerValue<'c>> = HashMap::default();
        for value in &self.values {
            for resource in [None, value.resource] {
                let known = longest.entry((value.timer, resource)).or_insert(value);
                if known.value < value.value {
                    *known = value;
                }
            }
        }

        let link = |inequality: &'static Inequality, longer: &TimerValue<'c>| {
            let term = |timer: &Timer| {
                longest
                    .get(&(*timer, longer.resource))
                    .map(|it| (*it).clone())
            };
            let mut terms: Vec<_> = inequality.sum.iter().map(term).collect::<Option<_>>()?;
            terms.extend(inequality.optional.iter().filter_map(term));
            let needed = needed_for(inequality, terms.iter().map(|term| term.value));
            Some(TimeoutLink {
                inequality,
                longer: longer.clone(),
                terms,
                needed,
            })
        };
        let links = facts::inequalities().iter().flat_map(|inequality| {
            let values = self
                .values
                .iter()
                .chain(further)
                .filter(|it| it.timer == inequality.longer);
            values.filter_map(move |longer| link(inequality, longer))
        });
        links.collect()
    }
}

/// Computes the shorter side of an inequality from the values of its terms.
fn needed_for(inequality: &Inequality, terms: impl Iterator<Item = Duration>) -> Duration {
    let sum = terms.fold(Duration::ZERO, Duration::plus);
    Duration::from_milliseconds(sum.milliseconds().saturating_mul(inequality.percent) / 100)
}

impl TimeoutLink<'_> {
    /// Returns whether the inequality is true.
    pub fn holds(&self) -> bool {
        self.is_enough(self.longer.value)
    }

    /// Returns whether the inequality is true within its tolerance.
    pub fn nearly_holds(&self) -> bool {
        self.is_enough(self.longer.value.plus(self.inequality.tolerance))
    }

    fn is_enough(&self, value: Duration) -> bool {
        value > self.needed || (value == self.needed && !self.inequality.is_strict)
    }

    /// Describes the required value: "at least 144s".
    pub fn bound(&self) -> String {
        let relation = if self.inequality.is_strict {
            "more than"
        } else {
            "at least"
        };
        format!("{relation} {}", self.needed)
    }

    /// Describes how the required value is computed: "1.2 times `msgwait`".
    pub fn formula(&self) -> String {
        let names = self.terms.chunk_by(PartialEq::eq).map(|same| {
            let twice = if same.len() > 1 { "twice " } else { "" };
            format!("{twice}{}", same[0].name)
        });
        let names = prose_list(names, "and");
        let sum = if self.terms.len() > 1 {
            format!("the sum of {names}")
        } else {
            names
        };
        match self.inequality.percent {
            100 => sum,
            200 => format!("twice {sum}"),
            percent => format!("{}.{} times {sum}", percent / 100, percent % 100 / 10),
        }
    }
}
