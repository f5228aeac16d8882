//! Finds the commands of a script that stop a resource while Pacemaker manages it, such as an `umount`.
//!
//! The next monitor then fails, and Pacemaker recovers the resource in the middle of the work.

use std::cell::LazyCell;

use super::DiffOptions;
use super::script::after_steps;
use crate::cluster::management::management;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::host::unit_name;
use crate::input::Translation;
use crate::readers::script::stops::{StopCommand, TargetKind};
use crate::readers::{Operation, Step};
use crate::simulation::drill::judgement::Judgement;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::text::Span;
use crate::text::sort::StableSort as _;

/// A command that stops a managed resource without telling the cluster.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct ManualStop {
    /// The span of the program's name.
    pub span: Span,
    /// The name of the program.
    pub program: String,
    /// The id of the primitive.
    pub resource: String,
    /// Whether the script names the node on which the command runs.
    pub has_node: bool,
    /// Whether the resource is unmanaged at that step, but is still stopped when the script has it managed again.
    pub is_left_stopped: bool,
}

/// Returns the manual stops of a script that was applied to `old`, except those that its comments accept.
pub fn manual_stops(
    old: &Cluster<'_>,
    script: &Translation,
    options: &DiffOptions,
) -> Vec<ManualStop> {
    let commands: Vec<_> = script
        .unfollowed()
        .iter()
        .filter(|call| !call.is_accepted)
        .filter_map(|call| Some((call, call.stop.as_ref()?)))
        .collect();

    let mut stops = Vec::new();
    for same_step in
        commands.chunk_by(|(_, one), (_, other)| one.earlier_steps == other.earlier_steps)
    {
        let (earlier, later) = script.steps.split_at(same_step[0].1.earlier_steps);
        // After a refresh or a restart of the node, Pacemaker knows that the resource is stopped.
        let is_probed_again = later.iter().any(|step| {
            matches!(
                step.operation,
                Some(Operation::Cleanup(_) | Operation::Start(_))
            )
        });

        let stop_commands: Vec<_> = same_step.iter().map(|(_, command)| *command).collect();
        let at_end = LazyCell::new(|| hits(old, &script.steps, &stop_commands, options));

        for (index, resource, control) in hits(old, earlier, &stop_commands, options) {
            let (call, command) = same_step[index];
            let is_left_stopped = control == Control::Unmanaged
                && !command.is_undone
                && !is_probed_again
                && at_end.contains(&(index, resource.clone(), Control::Managed));

            if control == Control::Managed || is_left_stopped {
                stops.push(ManualStop {
                    span: call.span,
                    program: call.program.clone(),
                    resource,
                    has_node: command.host.is_some(),
                    is_left_stopped,
                });
            }
        }
    }

    stops.stable_sort();
    stops.dedup();
    stops
}

/// Whether Pacemaker reacts if a running resource stops.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Control {
    Unmanaged,
    Managed,
}

/// Returns the running resources that commands would stop after some steps, each with the index of its command.
fn hits(
    old: &Cluster<'_>,
    steps: &[Step],
    commands: &[&StopCommand],
    options: &DiffOptions,
) -> Vec<(usize, String, Control)> {
    let find = |cluster: &Cluster<'_>, state: Option<&Reconfiguration<'_, '_>>| {
        let mut hits = Vec::new();
        for (index, command) in commands.iter().enumerate() {
            for primitive in targets(cluster, command) {
                if let Some(control) = control(command.host.as_deref(), primitive, cluster, state) {
                    hits.push((index, primitive.id().to_owned(), control));
                }
            }
        }
        hits
    };

    match after_steps(old, steps, options, |state, cluster| {
        Some(find(cluster, Some(state)))
    }) {
        Some(hits) => hits,
        None if steps.is_empty() => find(old, None),
        // After a step that cannot be simulated, the whole script is not predicted.
        None => Vec::new(),
    }
}

/// Returns the primitives that manage what a command names.
fn targets<'v, 'c>(
    cluster: &'v Cluster<'c>,
    command: &StopCommand,
) -> Vec<&'v ResolvedPrimitive<'c>> {
    let mut managers = Vec::new();
    match command.kind {
        TargetKind::Unit => {
            let units = cluster.managed_units();
            for name in &command.arguments {
                managers.extend(units.get(&unit_name(name)).map(|(primitive, _)| *primitive));
            }
        }
        TargetKind::Mount => {
            let storage = cluster.managed_storage();
            for path in &command.arguments {
                if let Some(((primitive, _), true)) = storage.directory(path) {
                    managers.push(primitive);
                }
                managers.extend(storage.device(path).map(|(primitive, _)| primitive));
            }
        }
        TargetKind::Parameter(names) => {
            for primitive in cluster.primitives() {
                let mut settings = names
                    .iter()
                    .filter_map(|name| cluster.literal_parameter(primitive, name));
                if primitive.class() == "ocf"
                    && settings.any(|setting| command.names(setting.value.as_str()))
                {
                    managers.push(primitive);
                }
            }
        }
    }
    managers
}

/// Returns whether Pacemaker manages a primitive on a host, or without one on any node. `None` if it does not run there.
fn control<'c>(
    host: Option<&str>,
    primitive: &ResolvedPrimitive<'c>,
    cluster: &Cluster<'c>,
    state: Option<&Reconfiguration<'_, '_>>,
) -> Option<Control> {
    let of_resource = if management(cluster, cluster.resource(primitive.id())?).is_unmanaged() {
        Control::Unmanaged
    } else {
        Control::Managed
    };
    let Some((state, Ok(judgement))) = state.map(|state| (state, Judgement::new(state.latest())))
    else {
        return cluster
            .is_stopped(primitive)
            .is_none()
            .then_some(of_resource);
    };

    let instances = state.latest().initial_placement().instances;
    let mut nodes: Vec<_> = instances
        .iter()
        .filter(|instance| instance.resource == primitive.id())
        .filter_map(|instance| instance.node)
        .collect();

    // A name that is no node, such as an address or an alias, can stand for any of them.
    if let Some(host) = host.and_then(|host| cluster.node(host)) {
        // Without a status, the resource may really run on any available node.
        if !state.is_from_status && !nodes.is_empty() && judgement.can_run_resources(&host.name) {
            return Some(of_resource);
        }
        nodes.retain(|name| host.is_named(name));
    }

    let in_maintenance = judgement.nodes_in_maintenance();
    nodes
        .iter()
        .map(|node| {
            if in_maintenance.contains(node) {
                Control::Unmanaged
            } else {
                of_resource
            }
        })
        .max()
}
