//! Describes the services that a change adds, but that do not start.

use cib_model::Cluster;
use cib_model::diff::Diff;
use cib_model::internal::Hindrance;
use cib_model::value::DateTime;

use super::{Consequence, Kind};
use crate::compare::preconditions::Caveat;
use crate::report::objects::quoted_names;

/// Drops the services that run according to the status section of the new configuration.
pub(crate) fn remove_running(diff: &mut Diff, new: &Cluster<'_>) {
    if diff.unstarted.is_empty() {
        return;
    }
    let mut running = new.active_instances(new.now().unwrap_or(DateTime::from_epoch_seconds(0)));
    running.retain(|instance| instance.failure.is_none());
    diff.unstarted.retain(|service| {
        running
            .iter()
            .all(|instance| instance.resource != service.resource)
    });
}

/// Returns one consequence for each reason.
pub(super) fn find(diff: &Diff) -> Vec<Consequence> {
    let mut by_hindrance: Vec<(&Hindrance, Vec<String>)> = Vec::new();
    for service in &diff.unstarted {
        match by_hindrance
            .iter_mut()
            .find(|(known, _)| **known == service.hindrance)
        {
            Some((_, ids)) => ids.push(service.resource.clone()),
            None => by_hindrance.push((&service.hindrance, vec![service.resource.clone()])),
        }
    }
    by_hindrance
        .iter()
        .map(|(hindrance, ids)| describe(hindrance, ids))
        .collect()
}

fn describe(hindrance: &Hindrance, ids: &[String]) -> Consequence {
    let names = quoted_names(ids);
    let (clause, help) = match hindrance {
        Hindrance::Configuration => {
            return Consequence::new(
                Kind::NeverStarts,
                format!("no node can run the new {names}"),
            );
        }
        Hindrance::DisabledResource => (
            "while `target-role` holds back a needed resource".to_owned(),
            None,
        ),
        Hindrance::State(Some(preconditions)) => {
            let caveat = Caveat::new(preconditions, &str::to_owned);
            (caveat.clause, Some(caveat.remedy))
        }
        Hindrance::State(None) => ("in the present state of the cluster".to_owned(), None),
    };
    let verb = if ids.len() == 1 { "does" } else { "do" };
    Consequence::new(
        Kind::StartsLater,
        format!("the new {names} {verb} not start {clause}"),
    )
    .with_help(help)
}
