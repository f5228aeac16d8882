//! The summary on stderr: what changes, the result, each risk, and the next command.

mod effects;
mod risks;

use cib_lint::fencing::{Outcome, Split};
use cib_model::input::Companions;
use cib_model::internal::Quorum;
use cib_model::secrets::Secrets;
use cib_model::{Cluster, SourceFile, Version, parse};

use super::arguments::GenerateArguments;
use super::message::Messages;
use crate::agent::Agent;
use crate::base::context::ClusterContext;
use crate::diagnostic::note::Note;
use crate::diagnostic::text::escape_unprintable;
use crate::emit::Format;
use crate::generate::output::Generated;
use crate::plan::devices::ban::is_banned;
use crate::plan::{Device, Plan};
use crate::review::Reviewed;

/// The maximum number of names listed in one line.
const MAX_NAMES: usize = 4;

/// The first release whose `fence_legacy`, which runs the agents of cluster-glue, imports a Python module of Pacemaker.
const NEEDS_PYTHON_MODULE: Version = Version::new(2, 1, 6);

const IF_CHANGED: &str = "If `cibadmin` exits with 103, the cluster has changed and nothing was applied: run cib-gen again \
    with `--live`, or use `--format patch`.";

/// A line of the table: its heading and its text.
type Line = (&'static str, String);

/// Prints the summary. `--quiet` leaves only the notes and warnings.
pub(super) fn print(
    arguments: &GenerateArguments,
    reviewed: &Reviewed,
    context: &ClusterContext<'_>,
    knows_votes: bool,
    secrets: &Secrets<'_>,
    messages: &mut Messages,
) {
    let mut lines = if arguments.quiet {
        Vec::new()
    } else {
        table(reviewed, context, knows_votes)
    };
    let has_table = !lines.is_empty();
    if let Some(comparison) = &reviewed.comparison
        && arguments.diff
        && !arguments.quiet
    {
        lines.extend(effects::lines(comparison, reviewed.safety));
    }
    messages.table(lines, secrets);

    risks::print(reviewed, has_table, secrets, messages);
    if let Some(problem) = &reviewed.overridden
        && !arguments.reach.force
    {
        messages.warning("without `--diff`, cib-gen refuses this change");
        messages.help(&problem.help().unwrap_or_default());
    }
    let output = &arguments.output;
    if let Some(warning) = output.warning(context.base) {
        messages.warning(&warning);
    }
    if !has_table {
        return;
    }
    if let Some(note) = output
        .note_without_base()
        .filter(|_| context.base.is_none())
    {
        messages.remark(note);
    }

    let mut sentences = vec![next_step(arguments, &reviewed.generated.plan)];
    let prints_replacement =
        output.format == Format::Xml && output.output.is_none() && !arguments.diff;
    if prints_replacement && reviewed.comparison.is_some() {
        sentences.push(IF_CHANGED.to_owned());
    }
    if let Some(report) = &reviewed.fencing
        && report.gaps().next().is_some()
    {
        sentences.push("Not every node can be fenced yet: see above.".to_owned());
    }
    messages.closing(&sentences);
}

/// Prints the result of `--check`, and returns whether the base differs from the specification.
pub(super) fn print_check(
    generated: &Generated,
    base: Option<&SourceFile>,
    is_quiet: bool,
    secrets: &Secrets<'_>,
    messages: &mut Messages,
) -> bool {
    // cib-gen leaves these differences in place, unless it may prune or adopt.
    let mut remains = generated
        .plan
        .notes
        .iter()
        .filter(|note| {
            matches!(
                note,
                Note::LeftBehind { .. } | Note::TargetStays { .. } | Note::MayFenceOldHost { .. }
            )
        })
        .peekable();
    let name = escape_unprintable(base.map_or("", SourceFile::name));
    if generated.edits.is_empty() && remains.peek().is_none() {
        if !is_quiet {
            messages.remark(&format!("{name} matches the specification"));
        }
        return false;
    }

    for note in remains {
        messages.note(note, secrets);
    }
    messages.warning(&format!("{name} differs from the specification"));
    if !generated.edits.is_empty() {
        messages.help(
            "run cib-gen with `--diff` to see the changes, and without `--check` to make them",
        );
    }
    true
}

/// Returns the changes and their result. It is empty if nothing changes, because a note already reports that.
fn table(reviewed: &Reviewed, context: &ClusterContext<'_>, knows_votes: bool) -> Vec<Line> {
    let generated = &reviewed.generated;
    let plan = &generated.plan;
    if context.base.is_some() && generated.edits.is_empty() {
        return Vec::new();
    }

    let mut lines = vec![("changes", describe_changes(plan, context.base))];
    if let Some(report) = &reviewed.fencing {
        lines.push(("fencing", report.summary()));
        if !knows_votes && let Some(aid) = assumed_aid(reviewed) {
            lines.push((
                "quorum",
                format!("assumes {aid}; `--corosync FILE` checks that"),
            ));
        }
        lines.extend(
            report
                .split
                .as_ref()
                .and_then(describe_survivor)
                .map(|text| ("split", text)),
        );
    }
    lines
}

/// Describes what the survivor needs for its quorum, if the result is a pair.
fn assumed_aid(reviewed: &Reviewed) -> Option<&'static str> {
    let generated = &reviewed.generated;
    let source = SourceFile::new("the result", generated.configuration.as_str());
    let parsed = parse(&source).ok()?;
    let cluster = Cluster::new(&parsed, Some(generated.plan.version));
    Quorum::new(&cluster, &Companions::default()).assumed_aid()
}

fn describe_changes(plan: &Plan, base: Option<&SourceFile>) -> String {
    let parsed = base.and_then(|base| parse(base).ok());
    let base = parsed
        .as_ref()
        .map(|parsed| Cluster::new(parsed, Some(plan.version)));
    let new_bans = |device: &Device| {
        let is_new = |node: &&String| {
            base.as_ref()
                .is_none_or(|base| !is_banned(base, device, node))
        };
        device.bans.iter().filter(is_new).count()
    };
    let (kept, added): (Vec<_>, Vec<_>) = plan.devices.iter().partition(|device| device.exists);
    let bans: usize = plan.devices.iter().map(new_bans).sum();
    let (moved, kept): (Vec<_>, Vec<_>) = kept.into_iter().partition(|device| {
        base.as_ref()
            .is_some_and(|base| has_new_address(base, device))
    });
    let mut additions = Vec::new();
    if !added.is_empty() {
        additions.push(describe_devices(&added));
    }
    if bans > 0 {
        additions.push(pluralize(bans, "ban"));
    }
    let mut parts = Vec::new();
    if !additions.is_empty() {
        parts.push(format!("adds {}", additions.join(" and ")));
    }
    if !moved.is_empty() {
        parts.push(format!(
            "changes the address of {}",
            describe_devices(&moved)
        ));
    }
    if !kept.is_empty() {
        parts.push(format!("keeps or updates {}", describe_devices(&kept)));
    }
    let opt_ins = plan.devices.iter().map(|device| device.opt_ins.len()).sum();
    if opt_ins > 0 {
        let constraints = pluralize(opt_ins, "location constraint");
        parts.push(format!("adds {constraints} for `symmetric-cluster=false`"));
    }
    let started = plan
        .devices
        .iter()
        .filter(|it| it.needs_target_role)
        .count();
    if started > 0 {
        let devices = pluralize(started, "fence device");
        parts.push(format!("sets `target-role=Started` in {devices}"));
    }
    let restarting = plan
        .devices
        .iter()
        .filter(|device| !device.needs_on_fail.is_empty())
        .count();
    if restarting > 0 {
        let devices = pluralize(restarting, "fence device");
        parts.push(format!("sets `on-fail=restart` in {devices}"));
    }
    let options = plan.options.iter();
    parts.extend(options.map(|option| match (option.name, &*option.value) {
        ("stonith-enabled" | "fencing-enabled", "true") => "enables fencing".to_owned(),
        (name, value) => format!("sets `{name}={value}`"),
    }));
    parts.join("; ")
}

fn has_new_address(base: &Cluster<'_>, device: &Device) -> bool {
    let Some(old) = base
        .fence_device(&device.id)
        .filter(|_| device.foreign.is_none())
        .and_then(|old| base.first_parameter(old, &["hypervisor_uri", "ip"]))
    else {
        return false;
    };
    device
        .parameters
        .iter()
        .any(|new| new.name == old.name && new.value.as_deref() != Some(old.value.as_str()))
}

/// Counts and lists devices, as in: 2 fence devices (`fence-a`, `fence-b`).
fn describe_devices(devices: &[&Device]) -> String {
    let counted = pluralize(devices.len(), "fence device");
    if devices.len() > MAX_NAMES {
        return counted;
    }
    let ids: Vec<_> = devices.iter().map(|device| device.id.as_str()).collect();
    format!("{counted} (`{}`)", ids.join("`, `"))
}

fn pluralize(number: usize, noun: &str) -> String {
    let plural = if number == 1 { "" } else { "s" };
    format!("{number} {noun}{plural}")
}

fn describe_survivor(split: &Split) -> Option<String> {
    let [first, second] = split.halves.each_ref().map(|half| half.nodes.join("`, `"));
    Some(match split.outcome {
        Outcome::FirstWins | Outcome::OnlyFirst => {
            format!("`{first}` survives, and fences `{second}`")
        }
        Outcome::SecondWins | Outcome::OnlySecond => {
            format!("`{second}` survives, and fences `{first}`")
        }
        Outcome::Either => "either side can survive".to_owned(),
        Outcome::ByPriority => "the node with the more important resources survives".to_owned(),
        Outcome::ByQuorum => "the partition that keeps quorum survives".to_owned(),
        Outcome::Nobody => "neither half fences the other".to_owned(),
        Outcome::Undecided => return None,
    })
}

fn next_step(arguments: &GenerateArguments, plan: &Plan) -> String {
    let uses_cluster_glue = plan
        .devices
        .iter()
        .any(|device| device.guest_agent() == Some(Agent::Libvirt));
    let packages = match (uses_cluster_glue, plan.version >= NEEDS_PYTHON_MODULE) {
        (true, true) => "install cluster-glue, virsh and python3-pacemaker, and ",
        (true, false) => "install cluster-glue and virsh, and ",
        (false, _) => "",
    };
    let probe = arguments.source.probe_advice();
    match &arguments.output.output {
        Some(file) => format!(
            "Wrote {}. Before you apply it, on each node: {packages}{probe}.",
            file.to_string_lossy()
        ),
        None => format!("Before you apply this, on each node: {packages}{probe}."),
    }
}
