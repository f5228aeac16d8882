//! Finds the constraint or setting that is responsible for a harm.

use crate::cluster::ClusterResource;
use crate::facts::left_by;
use crate::simulation::drill::outcome::{
    Event, Harm, HarmCause, HarmKind, NodeScore, Possibility, ScorePart,
};
use crate::simulation::drill::simulator::Drill;

/// The maximum number of causes that are searched for one result.
const MAX_SEARCHES: usize = 8;

impl<'v> Drill<'v, '_> {
    /// Sets the causes that follow from node scores. Only the first few groups or other top-level resources get one.
    /// `result` is as in [`Drill::explainer`].
    pub fn find_causes(
        &self,
        result: Option<&Possibility<'v>>,
        event: &Event<'v>,
        harms: &mut [Harm<'v>],
    ) {
        let explainer = self.explainer(result, event).without_choices();
        let mut searched: Vec<((HarmKind, &str), Harm<'v>)> = Vec::new();
        for harm in harms.iter_mut().filter(|it| it.cause.is_none()) {
            let resource = self.cluster.resource(harm.subject);
            let key = (
                harm.kind,
                resource.map_or(harm.subject, |it| self.cluster.outermost(it).id()),
            );
            if let Some((_, known)) = searched.iter().find(|(other, _)| *other == key) {
                (harm.cause, harm.span) = (known.cause, known.span);
            } else if searched.len() < MAX_SEARCHES {
                // A group moves with its first member. A remote node has the name of its connection.
                let group = resource
                    .and_then(|it| self.cluster.container_of(it))
                    .filter(|it| it.is_group());
                // A member can also be down because a constraint keeps the rest of its group where it is.
                let own = (group.is_none() || harm.kind.is_outage()).then_some(harm.subject);
                for id in own.into_iter().chain(group.map(ClusterResource::id)) {
                    if harm.cause.is_none() {
                        let scores = explainer.scores(id);
                        *harm = self.by_scores(harm.clone(), &scores.unwrap_or_default());
                    }
                }
                searched.push((key, harm.clone()));
            } else {
                log::debug!("limit: only {MAX_SEARCHES} causes are searched for one event");
            }
        }
    }

    /// Blames the strongest constraint that bans the resource or, for a move, that attracts or repels it.
    fn by_scores(&self, harm: Harm<'v>, scores: &[NodeScore<'v>]) -> Harm<'v> {
        let is_move = matches!(harm.kind, HarmKind::Interrupted | HarmKind::MovesAgain);
        if !is_move && let Some(harm) = self.by_removable_ban(&harm, scores) {
            return harm;
        }

        let best = scores.iter().map(|it| it.score).max();
        let parts = scores.iter().flat_map(|node| {
            let is_chosen = is_move && Some(node.score) == best;
            node.parts.iter().filter(move |part| {
                if is_chosen {
                    part.score > 0
                } else {
                    part.score <= 0
                }
            })
        });
        let strength = |it: &&ScorePart<'_>| std::cmp::Reverse(it.score.abs());
        let constraint = parts
            .clone()
            .filter(|it| it.span.is_some())
            .min_by_key(strength);
        let setting = parts.filter(|it| it.score < 0).find_map(|it| it.setting);
        match (constraint.and_then(|it| it.span), setting) {
            (Some(span), _) => {
                let id = self.cluster.parsed().source.text().get(span.range());
                Harm {
                    cause: id.map(HarmCause::Constraint),
                    span: Some(span),
                    ..harm
                }
            }
            (None, Some(name)) => Some(self.by_setting(harm.clone(), harm.subject, name))
                .filter(|it| it.span.is_some())
                .unwrap_or(harm),
            (None, None) => harm,
        }
    }

    /// Blames a ban or an unhealthy node, rather than the colocation that passes it on and that the service needs.
    fn by_removable_ban(&self, harm: &Harm<'v>, scores: &[NodeScore<'v>]) -> Option<Harm<'v>> {
        const HEALTH: &str = "node-health-strategy";
        let text = self.cluster.parsed().source.text();
        let parts = scores.iter().flat_map(|node| &node.parts);
        let mut bans = parts.filter(|part| part.score < 0);
        let constraints = bans.clone().filter_map(|part| {
            let span = part.origin?;
            Some((text.get(span.range())?, span, part))
        });
        // The leftover of a manual move is the likeliest mistake, and then a constraint of the resource itself.
        let likeliest = constraints.min_by_key(|(id, _, part)| {
            (part.score, left_by(id).is_none(), part.through.is_some())
        });
        if let Some((id, span, _)) = likeliest {
            return Some(Harm {
                cause: Some(HarmCause::Constraint(id)),
                span: Some(span),
                ..harm.clone()
            });
        }

        bans.any(|part| part.setting == Some(HEALTH))
            .then(|| self.by_setting(harm.clone(), harm.subject, HEALTH))
    }

    /// Blames a meta-attribute of a resource, or a cluster option.
    pub(super) fn by_setting(&self, mut harm: Harm<'v>, id: &str, name: &'static str) -> Harm<'v> {
        let name = if name == "utilization" {
            "placement-strategy"
        } else {
            name
        };
        let meta = self
            .cluster
            .resource(id)
            .and_then(|it| self.cluster.meta_of(it, name));
        harm.span = meta
            .or_else(|| self.cluster.option(name))
            .map(|it| it.value.span());
        harm.cause = Some(
            harm.span
                .map_or(HarmCause::Unset(name), |_| HarmCause::Setting(name)),
        );
        harm
    }
}
