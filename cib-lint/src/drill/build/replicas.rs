//! Blames the replicas that are out of sync for the promotions that fail because of them.

use cib_model::Cluster;
use cib_model::drill::HarmKind;
use cib_model::internal::Judgement;

use super::Redactor;
use crate::conditions::describe_replicas;
use crate::drill::{EventKind, PlayedEvent};
use crate::text::phrases::unquoted;

/// Gives a cause to each lost promotion that has none, if the agent does not let the other replicas take over.
pub(super) fn add_causes(
    events: &mut [PlayedEvent],
    cluster: &Cluster<'_>,
    judgement: &Judgement<'_, '_, '_>,
) {
    let redactor = Redactor::new(cluster);
    // A cold start does not use the recorded scores.
    for event in events.iter_mut().filter(|it| it.event != EventKind::Start) {
        let unexplained = event.harms.iter().enumerate();
        let unexplained = unexplained
            .filter(|(_, harm)| harm.kind == HarmKind::NotPromoted && harm.because.is_none());
        let mut causes = Vec::new();
        for (index, harm) in unexplained {
            let mut replicas = judgement.unpromotable_replicas(&harm.subject);
            replicas.retain(|node| event.affected_node() != *node && !event.loses(node));
            let clause = describe_replicas(cluster, &harm.subject, &replicas);
            causes.extend(clause.map(|clause| (index, redactor.message(&clause))));
        }

        // An outage without a cause of its own follows from the lost promotion.
        for harm in event.harms.iter_mut().filter(|_| !causes.is_empty()) {
            harm.is_passed_on |= harm.because.is_none();
        }
        for (index, clause) in causes {
            let harm = &mut event.harms[index];
            harm.because = Some(format!("because {}", unquoted(&clause)));
            harm.conditions.clone_from(&harm.because);
            harm.cause = Some(clause);
        }
    }
}
