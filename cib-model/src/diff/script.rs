//! Applies a script, and simulates its steps one after another.

use super::changes::{self, Change};
use super::{Action, Cause, DiffOptions, Effects, NotPredicted, sections, status};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::cluster::node_files::with_files_of;
use crate::cluster::platform::tool_releases;
use crate::drill::InstanceRole;
use crate::drill::reconfigure::Reconfiguration;
use crate::input::{Environment, MAX_STEPS, Operation, Places, Step, Translation};
use crate::text::SourceFile;
use crate::value::DateTime;

/// Like [`Translation::applied`], and also applies the commands that depend on where a resource runs at that point, such
/// as a move without a node.
pub fn apply_script(
    script: &SourceFile,
    old: &Parsed<'_>,
    options: &DiffOptions,
) -> Option<Translation> {
    let mut first = Cluster::with_agents(old, options.pacemaker, &options.agents);
    first.node_files = options.node_files[0].clone();
    let environment = Environment {
        tools: tool_releases(&first),
        local_node: options.local_node.as_deref(),
    };
    Translation::applied_with(script, old, environment, &|steps, id| {
        let parsed = parse_steps(old, steps);
        let clusters = interpret(&parsed, &first, options);
        let mut reconfiguration = Reconfiguration::start(&first, options.now).ok()?;
        for (step, cluster) in steps.iter().zip(&clusters) {
            reconfiguration
                .apply(cluster, step.operation.as_ref())
                .ok()?;
        }
        let latest = clusters.last().unwrap_or(&first);
        let primitive = latest.first_primitive(latest.resource(id)?)?.id();
        let mut instances = reconfiguration.latest().initial_placement().instances;
        instances.retain(|it| it.resource == primitive && it.node.is_some());
        let has_promoted = instances.iter().any(|it| it.role == InstanceRole::Promoted);
        instances.retain(|it| !has_promoted || it.role == InstanceRole::Promoted);
        let nodes = instances
            .iter()
            .filter_map(|it| Some(it.host.or(it.node)?.to_owned()));
        let mut nodes: Vec<_> = nodes.collect();
        nodes.sort();
        Some(Places {
            nodes,
            is_from_status: reconfiguration.is_from_status,
        })
    })
}

/// Returns the CIB right after each step.
pub(super) fn parse_steps<'a>(old: &Parsed<'a>, steps: &'a [Step<Translation>]) -> Vec<Parsed<'a>> {
    // The generated XML is always well-formed.
    let parsed = steps.iter().filter_map(|it| it.cib.parse().ok());
    let applied = parsed.map(|step| {
        let mut applied = sections::apply(old, &step);
        step.cib
            .status
            .iter()
            .for_each(|it| status::update(&mut applied.cib, it));
        applied
    });
    applied.collect()
}

pub(super) fn interpret<'a>(
    parsed: &'a [Parsed<'a>],
    old: &Cluster<'_>,
    options: &'a DiffOptions,
) -> Vec<Cluster<'a>> {
    let clusters = parsed.iter().map(|it| {
        with_files_of(
            Cluster::with_agents(it, Some(old.version), &options.agents),
            old,
        )
    });
    clusters.collect()
}

/// Applies each step, whose configuration is in `clusters`. `total` has the changes of the whole script.
pub(super) fn simulate<'v>(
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
        reconfiguration.apply(cluster, step.operation.as_ref())?;
        match &step.operation {
            Some(Operation::Stop(nodes)) => all.stopped.extend(nodes.iter().cloned()),
            Some(Operation::Start(nodes)) => all
                .stopped
                .retain(|it| !nodes.is_empty() && !nodes.contains(it)),
            _ => {}
        }
        let own = changes::compare(previous, cluster).changes;
        let effects = Effects::new(&reconfiguration, [previous, cluster], &own);
        let earlier = all.actions.len();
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
        all.fenced_on_request.extend(effects.fenced_on_request);
        (all.is_from_status, all.unknown_agents) = (effects.is_from_status, effects.unknown_agents);
        previous = cluster;
    }
    Ok((reconfiguration, all))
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
            "a node that starts has no active resources, and gets the same attributes as before",
        ),
        _ => None,
    }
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
    // If a later step undoes the cause of a disruption, as after a stop or a standby, the disruption is the purpose.
    let is_intended = stepwise
        .actions
        .iter()
        .any(|it| it.kind.is_disruptive() && it.causes.is_empty());
    stepwise.disruptions_at_once =
        Some(disruptions(&at_once)).filter(|it| *it < disruptions(&stepwise) && !is_intended);
    stepwise
}
