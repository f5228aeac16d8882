//! Simulates the steps of a script one after another.

use super::changes::{self, Change};
use super::{Action, Cause, Effects, NotPredicted};
use crate::cluster::Cluster;
use crate::drill::reconfigure::Reconfiguration;
use crate::input::{MAX_STEPS, Step, Translation};
use crate::value::DateTime;

/// Applies each step, whose configuration is in `clusters`. `total` has the changes of the whole script.
pub(super) fn play<'v>(
    old: &'v Cluster<'v>,
    steps: &[Step<Translation>],
    clusters: &'v [Cluster<'v>],
    total: &[Change],
    now: Option<DateTime>,
) -> Result<(Reconfiguration<'v, 'v>, Effects), NotPredicted> {
    if steps.len() > MAX_STEPS {
        let reason = format!("the script changes the running cluster more than {MAX_STEPS} times");
        return Err(NotPredicted { reason });
    }
    let mut reconfiguration = Reconfiguration::start(old, now)?;
    let (mut all, mut previous) = (Effects::none(old), old);
    for (step, cluster) in steps.iter().zip(clusters) {
        reconfiguration.apply(cluster, step.cleanup.as_ref())?;
        let own = changes::compare(previous, cluster).changes;
        let effects = Effects::new(&reconfiguration, [previous, cluster], &own);
        all.actions
            .extend(effects.actions.into_iter().map(|action| {
                let causes = action.causes.iter();
                Action {
                    step: Some(step.span),
                    causes: causes.filter_map(|it| lasting(*it, &own, total)).collect(),
                    ..action
                }
            }));
        all.unfenced.extend(effects.unfenced);
        all.fenced.extend(effects.fenced);
        (all.is_from_status, all.unknown_agents) = (effects.is_from_status, effects.unknown_agents);
        previous = cluster;
    }
    Ok((reconfiguration, all))
}

/// Finds a change of one step among those of the whole script. Returns `None` if a later step reverts it.
fn lasting(cause: Cause, own: &[Change], total: &[Change]) -> Option<Cause> {
    let wanted = &own[cause.change];
    let change = total
        .iter()
        .position(|it| (it.object, &it.id) == (wanted.object, &wanted.id))?;
    let property = cause.property.and_then(|at| {
        let wanted = &wanted.properties[at];
        let mut properties = total[change].properties.iter();
        properties.position(|it| (it.property, &it.name) == (wanted.property, &wanted.name))
    });
    let is_whole = total[change].kind != changes::ChangeKind::Modified;
    (is_whole || property.is_some()).then(|| Cause {
        change,
        property: property.filter(|_| !is_whole),
    })
}

/// Returns the effects of the steps, or the simpler ones of applying the script at once if they have the same actions.
pub(super) fn simplest(mut stepwise: Effects, at_once: Option<Effects>) -> Effects {
    let Some(at_once) = at_once else {
        return stepwise;
    };
    let sorted = |effects: &Effects| {
        let actions = effects.actions.iter();
        let mut actions: Vec<_> = actions
            .map(|it| {
                (
                    it.kind,
                    it.resource.clone(),
                    it.instance,
                    it.from.clone(),
                    it.to.clone(),
                )
            })
            .collect();
        actions.sort();
        actions
    };
    if sorted(&stepwise) == sorted(&at_once)
        && stepwise.unfenced == at_once.unfenced
        && stepwise.fenced == at_once.fenced
    {
        return at_once;
    }
    let disruptions = |effects: &Effects| {
        effects
            .actions
            .iter()
            .filter(|it| it.kind.is_disruptive())
            .count()
    };
    stepwise.disruptions_at_once =
        Some(disruptions(&at_once)).filter(|it| *it < disruptions(&stepwise));
    stepwise
}
