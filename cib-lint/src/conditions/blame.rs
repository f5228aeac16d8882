//! Finds the conditions that cause an outage, by repeating its event without them.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::drill::{Drill, Event};
use cib_model::internal::{ConditionKind, down_without_conditions, sorted_unique};
use foldhash::HashSet;

use super::Condition;

/// For each event, the resources that are down after it. `None` if that is not known.
type Results = Vec<Option<BTreeSet<String>>>;

/// The results of some events without the present conditions.
pub(crate) struct Blame<'b, 'v> {
    cluster: &'b Cluster<'b>,
    conditions: &'b [Condition<'v>],
    without_all: Results,
    /// If there are several kinds of conditions, the results without each kind alone.
    without_each: Vec<(ConditionKind, Results)>,
}

impl<'b, 'v> Blame<'b, 'v> {
    /// Repeats the first events, with at most `budget` simulations.
    pub(crate) fn new(
        cluster: &'b Cluster<'b>,
        drill: &Drill<'v, '_>,
        conditions: &'b [Condition<'v>],
        events: &[Event<'v>],
        budget: usize,
    ) -> Self {
        let kinds = sorted_unique(conditions.iter().filter_map(Condition::kind));
        let separate = if kinds.len() > 1 { &kinds[..] } else { &[] };
        let affordable = budget / (1 + separate.len());
        if events.len() > affordable {
            log::debug!("limit: the cluster is too large to repeat all outages");
        }

        let events = &events[..events.len().min(affordable)];
        let repeat = |ended: &[ConditionKind]| {
            if events.is_empty() || ended.is_empty() {
                return Results::new();
            }
            down_without_conditions(cluster, drill, events, ended)
        };
        Self {
            cluster,
            conditions,
            without_all: repeat(&kinds),
            without_each: separate
                .iter()
                .map(|&kind| (kind, repeat(&[kind])))
                .collect(),
        }
    }

    /// Returns the conditions that keep `subject` down after the event with this index. Empty if it would be down without
    /// them too, or if that is not known. `lost` has all resources that the event takes down.
    pub(crate) fn causes(
        &self,
        event: usize,
        subject: &str,
        lost: &HashSet<&str>,
    ) -> Vec<&'b Condition<'v>> {
        let recovers = |results: &Results| {
            let down = results.get(event).and_then(Option::as_ref);
            down.is_some_and(|down| !down.contains(subject))
        };
        if self.cluster.resource(subject).is_none() || !recovers(&self.without_all) {
            return Vec::new();
        }

        // If ending one kind is enough, the others are not to blame.
        let sufficient = self
            .without_each
            .iter()
            .filter(|(_, results)| recovers(results));
        let sufficient: Vec<_> = sufficient.map(|(kind, _)| *kind).collect();
        let mut causes: Vec<_> = self.conditions.iter().collect();
        causes.retain(|condition| {
            let kind = condition.kind();
            kind.is_some_and(|kind| sufficient.is_empty() || sufficient.contains(&kind))
        });

        // The failure or ban of a resource that is not lost is unlikely to be the cause.
        if causes
            .iter()
            .any(|condition| self.concerns(condition, lost))
        {
            causes.retain(|condition| self.concerns(condition, lost));
        }
        causes
    }

    /// Returns whether a condition is about one of these primitives, or about no resource in particular.
    fn concerns(&self, condition: &Condition<'_>, lost: &HashSet<&str>) -> bool {
        let ids = condition.resources();
        let resources = ids.iter().filter_map(|id| self.cluster.resource(id));
        let mut primitives = resources.flat_map(|it| self.cluster.primitives_within(it));
        ids.is_empty() || primitives.any(|primitive| lost.contains(primitive.id()))
    }
}
