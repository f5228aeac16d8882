//! Finds the operations whose recorded run time is close to their timeout.

use super::RecordedFailure;
use super::history::History;
use crate::cib::{LrmOperation, Operation};
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::value::{Duration, Scalar as _, Timeout};

/// The share of its timeout, in percent, that makes an operation slow.
const SLOW_PERCENT: u64 = 80;

/// An operation that succeeded, but used at least 80% of its timeout.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct SlowOperation<'c> {
    /// The id of the primitive.
    pub resource: &'c str,
    /// The node on which the operation took longest.
    pub node: &'c str,
    /// The history entry with the run time.
    pub result: &'c LrmOperation<'c>,
    /// The operation in the configuration, or `None` if only the defaults apply.
    pub configured: Option<&'c Operation<'c>>,
    /// The recorded run time.
    pub duration: Duration,
    /// The timeout that applies now.
    pub timeout: Duration,
}

impl SlowOperation<'_> {
    /// Returns a timeout with a safe margin: twice the run time, rounded up to 10 seconds.
    pub fn safe_timeout(&self) -> Duration {
        Duration::from_seconds(self.duration.milliseconds().div_ceil(5_000) * 10)
    }
}

/// # Status: slow operations
impl<'c> Cluster<'c> {
    /// Returns the slowest run of each slow operation, in the order of the status section.
    ///
    /// Fence devices are omitted, because their timeouts come from parameters.
    pub fn slow_operations(&self) -> Vec<SlowOperation<'c>> {
        let mut slow: Vec<SlowOperation<'c>> = Vec::new();
        let mut places = HashMap::default();
        for history in self.histories() {
            let Some(primitive) = history.of.filter(|it| it.class() != "stonith") else {
                continue;
            };

            for &result in history.results() {
                let Some(found) = self.slow_operation(&history, primitive, result) else {
                    continue;
                };

                let key = (found.resource, result.task(), result.interval_ms());
                let place = *places.entry(key).or_insert(slow.len());
                match slow.get_mut(place) {
                    Some(known) if known.duration < found.duration => *known = found,
                    Some(_) => {}
                    None => slow.push(found),
                }
            }
        }
        slow
    }

    /// Returns the timeout of a recorded operation, its configuration, and the span of the value unless that is the default.
    fn timeout_of_result(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        result: &LrmOperation<'c>,
    ) -> Option<(Duration, Option<&'c Operation<'c>>, Option<Span>)> {
        let operations = self.operations(primitive).into_iter();
        let named = operations.filter(|it| it.action() == result.task() && !it.is_off());
        let period = |operation: &&Operation<'_>| operation.period().milliseconds();
        let mut same = named.clone();
        let configured = match same.find(|it| period(it) == result.interval_ms()) {
            // A probe inherits the timeout of the most frequent monitor.
            None if result.is_probe() => named.min_by_key(period),
            None if result.interval_ms() > 0 => return None,
            configured => configured,
        };
        let (timeout, span) = match configured.and_then(|it| self.operation_value(it, "timeout")) {
            Some(value) if value.conditional => return None,
            Some(value) => (Timeout::read(value.text).ok()?, Some(value.span)),
            None => {
                let (timeout, setting) = self.default_timeout()?;
                (timeout, setting.map(|it| it.value.span()))
            }
        };
        Some((timeout, configured, span))
    }

    fn slow_operation(
        &self,
        history: &History<'_, 'c>,
        primitive: &ResolvedPrimitive<'c>,
        result: &'c LrmOperation<'c>,
    ) -> Option<SlowOperation<'c>> {
        let milliseconds = u64::from(result.exec_time.as_ref()?.as_str().parse::<u32>().ok()?);
        // Nearly all operations are quick, and resolving their timeouts would be wasted.
        if milliseconds < 500 || result.is_pending() || result.failure_ban().is_some() {
            return None;
        }

        let (timeout, configured, _) = self.timeout_of_result(primitive, result)?;
        let is_slow = milliseconds * 100 >= timeout.milliseconds().saturating_mul(SLOW_PERCENT);
        (is_slow && timeout > Duration::ZERO).then(|| SlowOperation {
            resource: primitive.id(),
            node: history.node.name,
            result,
            configured,
            duration: Duration::from_milliseconds(milliseconds),
            timeout,
        })
    }
}

/// Returns the limit that a failed operation has exceeded, and its span unless it is Pacemaker's default.
pub fn exceeded_timeout<'c>(
    cluster: &Cluster<'c>,
    failure: &RecordedFailure<'c>,
) -> Option<(Duration, Option<Span>)> {
    const TIMED_OUT: i64 = 2;
    let primitive = cluster.resolved(cluster.resource(failure.resource)?)?;
    if failure.failure.operation.execution() != TIMED_OUT || primitive.class() == "stonith" {
        return None;
    }
    let (timeout, _, span) = cluster.timeout_of_result(primitive, failure.failure.operation)?;
    Some((timeout, span))
}
