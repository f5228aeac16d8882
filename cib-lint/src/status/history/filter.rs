//! Selects the events and incidents for `--since`, `--until` and a resource.

use cib_model::Cluster;
use cib_model::value::DateTime;

use super::event::Event;
use super::grouping::Group;
use super::timeline::Outage;
use crate::status::StatusOptions;

/// The period and the resources that the user has asked for.
pub(super) struct Filter<'f> {
    options: &'f StatusOptions,
    /// Empty for all.
    ids: Vec<String>,
}

impl<'f> Filter<'f> {
    pub(super) fn new(cluster: &Cluster<'_>, options: &'f StatusOptions) -> Self {
        let selected = options
            .resource
            .as_deref()
            .and_then(|id| cluster.resource(id));
        let inner = selected
            .into_iter()
            .flat_map(|it| cluster.primitives_within(it))
            .map(|it| it.id().to_owned());
        Self {
            options,
            ids: inner.chain(options.resource.clone()).collect(),
        }
    }

    pub(super) fn has(&self, id: &String) -> bool {
        self.ids.is_empty() || self.ids.contains(id)
    }

    /// Returns whether an incident is shown: for one of its events or outages, or because it spans the period.
    pub(super) fn shows(&self, group: &Group, outages: &[Outage<'_>]) -> bool {
        if group.events.iter().any(|event| self.accepts(event)) || self.lies_in(&group.events) {
            return true;
        }
        let first = &group.events[0];
        if group.is_gap()
            && first
                .seconds
                .is_some_and(|start| self.overlaps(start, first.until))
        {
            return true;
        }
        let mut outages = outages.iter();
        outages.any(|outage| self.overlaps(outage.start, outage.over_by))
    }

    /// Returns whether the period has a part of this time, which may have no end.
    fn overlaps(&self, start: i64, end: Option<i64>) -> bool {
        let StatusOptions { since, until, .. } = self.options;
        since
            .zip(end)
            .is_none_or(|(since, end)| since.epoch_seconds() <= end)
            && until.is_none_or(|until| start <= until.epoch_seconds())
    }

    /// Returns whether the period lies between the events of an incident.
    fn lies_in(&self, events: &[Event]) -> bool {
        let times = events.iter().filter_map(|event| event.seconds);
        self.ids.is_empty()
            && times
                .clone()
                .min()
                .is_some_and(|start| self.overlaps(start, times.max()))
    }

    pub(super) fn accepts(&self, event: &Event) -> bool {
        let StatusOptions { since, until, .. } = self.options;
        let time = event.seconds.map(DateTime::from_epoch_seconds);
        time.is_none_or(|time| {
            since.is_none_or(|it| it <= time) && until.is_none_or(|it| time <= it)
        }) && event.resource.as_ref().is_none_or(|id| self.has(id))
    }
}
