//! Applies a script, and simulates its steps one after another.

use std::collections::BTreeSet;

use super::changes::{self, Change};
use super::interruptions::OutageTracker;
use super::{
    Action, Cause, DiffOptions, Effects, NotPredicted, StepEffects, outages, sections, status,
};
use crate::cib::{Parsed, parse};
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;
use crate::cluster::platform::tool_releases;
use crate::input::Translation;
use crate::readers::{Environment, MAX_STEPS, Operation, Places, Step};
use crate::simulation::drill::InstanceRole;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::simulation::drill::reconfigure::checkpoint::{Checkpoint, Configurations};
use crate::text::SourceFile;
use crate::text::sort::StableSort as _;

/// Like [`Translation::applied`], and also applies the commands that depend on where a resource runs at that point, such
/// as a move without a node.
pub fn apply_script(
    script: &SourceFile,
    old: &Parsed<'_>,
    options: &DiffOptions,
) -> Option<Translation> {
    let first = options.old_cluster(old);
    let environment = Environment {
        tools: tool_releases(&first),
        local_node: options.local_node.as_deref(),
        is_plan: false,
    };
    Translation::applied_with(script, old, environment, &|steps, id| {
        after_steps(&first, steps, options, |reconfiguration, cluster| {
            places(reconfiguration, cluster, id)
        })
    })
}

/// Returns the nodes on which a resource is promoted, or else runs.
fn places(
    reconfiguration: &Reconfiguration<'_, '_>,
    cluster: &Cluster<'_>,
    id: &str,
) -> Option<Places> {
    let primitive = cluster.first_primitive(cluster.resource(id)?)?.id();
    let mut instances = reconfiguration.latest().initial_placement().instances;
    instances.retain(|it| it.resource == primitive && it.node.is_some());
    let has_promoted = instances.iter().any(|it| it.role == InstanceRole::Promoted);
    instances.retain(|it| !has_promoted || it.role == InstanceRole::Promoted);

    let mut nodes: Vec<_> = instances
        .iter()
        .filter_map(|it| Some(it.host.or(it.node)?.to_owned()))
        .collect();
    nodes.sort();
    Some(Places {
        nodes,
        is_from_status: reconfiguration.is_from_status,
    })
}

/// Calls `inspect` with the state and the configuration after some steps. Returns `None` if they cannot be simulated.
pub(super) fn after_steps<T>(
    old: &Cluster<'_>,
    steps: &[Step],
    options: &DiffOptions,
    inspect: impl for<'v> FnOnce(&Reconfiguration<'v, 'v>, &'v Cluster<'v>) -> Option<T>,
) -> Option<T> {
    let end = replay(old, steps, options, &mut |_, _, _| {}).ok()?;
    let parsed = parse_steps(old.parsed(), steps, end.needed());
    let clusters = interpret(&parsed, old, options);
    let first = like(old.parsed(), old, options);
    let reconfiguration = Reconfiguration::start(&first, options.now)
        .ok()?
        .resume(&end, &clusters)
        .ok()?;
    inspect(&reconfiguration, clusters.get(&end.steps).unwrap_or(&first))
}

/// Returns the CIB right after each of these numbers of steps, except for 0.
pub(super) fn parse_steps<'a>(
    old: &Parsed<'a>,
    steps: &'a [Step],
    wanted: impl Iterator<Item = usize>,
) -> Vec<(usize, Parsed<'a>)> {
    let mut all = Vec::new();
    for number in wanted.filter(|number| *number > 0).collect::<BTreeSet<_>>() {
        // The generated XML is always well-formed.
        let Ok(mut step) = parse(&steps[number - 1].cib) else {
            continue;
        };

        step.gaps.clone_from(&old.gaps);
        step.is_script = true;
        let mut applied = sections::apply(old, &step);
        if let Some(changes) = &step.cib.status {
            status::update(&mut applied.cib, changes);
        }
        all.push((number, applied));
    }
    all
}

pub(super) fn interpret<'a>(
    parsed: &'a [(usize, Parsed<'a>)],
    old: &Cluster<'_>,
    options: &'a DiffOptions,
) -> Configurations<'a> {
    parsed
        .iter()
        .map(|(number, cib)| {
            (
                *number,
                with_files_of(changed_cluster(old, cib, &options.agents), old),
            )
        })
        .collect()
}

/// Interprets the old CIB again, for as long as the steps of one batch live.
fn like<'a>(parsed: &'a Parsed<'a>, old: &Cluster<'_>, options: &'a DiffOptions) -> Cluster<'a> {
    with_files_of(
        Cluster::with_agents(parsed, options.pacemaker, &options.agents),
        old,
    )
}

/// Is called after each step, with the configurations before and after it.
type Observer<'o> =
    &'o mut dyn for<'v> FnMut(&Step, &Reconfiguration<'v, 'v>, [&'v Cluster<'v>; 2]);

/// Applies all steps, with only a few of their configurations in memory at a time.
fn replay(
    old: &Cluster<'_>,
    steps: &[Step],
    options: &DiffOptions,
    observe: Observer<'_>,
) -> Result<Checkpoint, NotPredicted> {
    const BATCH: usize = 4;
    let mut saved = Checkpoint::default();
    for batch in steps.chunks(BATCH) {
        let numbers = saved.steps + 1..=saved.steps + batch.len();
        saved = {
            let parsed = parse_steps(old.parsed(), steps, saved.needed().chain(numbers.clone()));
            let clusters = interpret(&parsed, old, options);
            let first = like(old.parsed(), old, options);

            let mut reconfiguration =
                Reconfiguration::start(&first, options.now)?.resume(&saved, &clusters)?;
            for (step, number) in batch.iter().zip(numbers.clone()) {
                let pair =
                    [number - 1, number].map(|number| clusters.get(&number).unwrap_or(&first));
                reconfiguration.apply(pair[1], step.operation.as_ref())?;
                observe(step, &reconfiguration, pair);
            }
            reconfiguration.save(*numbers.end(), &clusters)
        };
    }
    Ok(saved)
}

/// Returns the state after the last step, and the effects of all. `total` has the changes of the whole script.
pub(super) fn simulate(
    old: &Cluster<'_>,
    steps: &[Step],
    total: &[Change],
    options: &DiffOptions,
) -> Result<(Checkpoint, Effects), NotPredicted> {
    if steps.len() > MAX_STEPS {
        let reason = format!("the script changes the running cluster more than {MAX_STEPS} times");
        return Err(NotPredicted { reason });
    }

    let mut all = Effects::none(old);
    let mut tracker = OutageTracker::default();
    let end = replay(
        old,
        steps,
        options,
        &mut |step, reconfiguration, [previous, cluster]| {
            match &step.operation {
                Some(Operation::Stop(nodes)) => all.stopped.extend(nodes.iter().cloned()),
                Some(Operation::Start(nodes)) => all
                    .stopped
                    .retain(|it| !nodes.is_empty() && !nodes.contains(it)),
                _ => {}
            }
            if !step.is_preparation
                && let Some(judgements) = outages::judge(reconfiguration)
            {
                let outages = outages::find(&judgements, cluster, total, &all.stopped);
                tracker.update(step.span, cluster, outages);
            }
            let own = changes::compare(previous, cluster).changes;
            let effects = Effects::new(reconfiguration, [previous, cluster], &own);
            let earlier = all.actions.len();
            all.steps.push(StepEffects {
                span: step.span,
                command: step.command.clone(),
                actions: earlier..earlier + effects.actions.len(),
                fenced: effects.fenced.clone(),
                unfenced: effects.unfenced.clone(),
                stopped: match &step.operation {
                    Some(Operation::Stop(nodes)) => nodes.clone(),
                    _ => Vec::new(),
                },
            });
            all.actions
                .extend(effects.actions.into_iter().map(|action| {
                    let causes = action.causes.iter();
                    Action {
                        step: Some(step.span),
                        sequence: earlier + action.sequence,
                        causes: causes.filter_map(|it| lasting(*it, &own, total)).collect(),
                        ..action
                    }
                }));
            all.unfenced.extend(effects.unfenced);
            all.fenced.extend(effects.fenced);
            all.fencing_reasons.extend(effects.fencing_reasons);
            all.pending_fencing.extend(effects.pending_fencing);
            (all.is_from_status, all.unknown_agents) =
                (effects.is_from_status, effects.unknown_agents);
        },
    )?;
    all.interruptions = tracker.ended;
    all.pending_fencing.sort();
    all.pending_fencing.dedup();
    Ok((end, all))
}

/// Returns what the prediction assumes about an operation.
pub(super) fn assumption(operation: &Operation, has_status: bool) -> Option<&'static str> {
    match operation {
        Operation::Cleanup(_) if !has_status => {
            Some("without a status section, a cleanup is assumed to find no failure")
        }
        Operation::SetTicket if !has_status => {
            Some("without a status section, no ticket is granted at first")
        }
        Operation::SetTicket | Operation::SetAttribute => Some(
            "the script changes tickets or transient attributes, which are not part of the configuration",
        ),
        Operation::Fence(_) => {
            Some("a node that the script fences stays offline until the script starts it")
        }
        Operation::Start(_) => Some(
            "a node that starts is assumed to run no resources, and to get its earlier attributes",
        ),
        _ => None,
    }
}

/// Returns what the prediction assumes about the votes, if the script takes one of two nodes away.
pub(super) fn quorum_assumption(
    cluster: &Cluster<'_>,
    operations: &[&Operation],
) -> Option<&'static str> {
    let loses_node =
        |operation: &&Operation| matches!(operation, Operation::Stop(_) | Operation::Fence(_));
    let is_pair = cluster.members().is_some_and(|members| members.len() == 2);
    (is_pair && !cluster.knows_votes() && operations.iter().any(loses_node)).then_some(
        "assumed: one node alone has quorum, as with `two_node`; to check that, give a folder with the CIB and corosync.conf as the old configuration",
    )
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
        properties.position(|it| {
            (it.property, &it.name, &it.new) == (wanted.property, &wanted.name, &wanted.new)
        })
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
            .map(|action| {
                (
                    action.kind,
                    action.resource.clone(),
                    action.instance,
                    action.from.clone(),
                    action.to.clone(),
                )
            })
            .collect();
        actions.stable_sort();
        actions
    };
    if sorted(&stepwise) == sorted(&at_once)
        && stepwise.unfenced == at_once.unfenced
        && stepwise.fenced == at_once.fenced
    {
        return Effects {
            interruptions: stepwise.interruptions,
            ..at_once
        };
    }

    let disruptions = |effects: &Effects| {
        effects
            .actions
            .iter()
            .filter(|it| it.kind.is_disruptive())
            .count()
    };
    // If a later step undoes the cause of a disruption, as after a stop or a standby, the disruption is the purpose.
    let is_intended = stepwise
        .actions
        .iter()
        .any(|it| it.kind.is_disruptive() && it.causes.is_empty());
    stepwise.disruptions_at_once =
        Some(disruptions(&at_once)).filter(|it| *it < disruptions(&stepwise) && !is_intended);
    stepwise
}
