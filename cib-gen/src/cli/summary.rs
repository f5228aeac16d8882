//! The summary on stderr: what cib-gen added, which node survives a split, and what can still go wrong.

pub(super) mod effects;

use cib_lint::fencing::{Coverage, FencingReport, Outcome, Split};
use cib_model::input::Companions;
use cib_model::internal::Quorum;
use cib_model::{Cluster, SourceFile, Version, parse};

use crate::agent::Agent;
use crate::base::context::ClusterContext;
use crate::diagnostic::text::quoted_list;
use crate::plan::devices::ban::is_banned;
use crate::plan::{Device, Plan};
use crate::review::Reviewed;

/// The maximum number of names listed in one line.
const MAX_NAMES: usize = 4;

/// The first release whose `fence_legacy`, which runs the agents of cluster-glue, imports a Python module of Pacemaker.
const NEEDS_PYTHON_MODULE: Version = Version::new(2, 1, 6);

/// A line of the summary: its heading and its text.
pub(super) type Line = (&'static str, String);

/// Returns the summary. It is empty if nothing changes, because a note already reports that.
pub(super) fn summary_lines(reviewed: &Reviewed, context: &ClusterContext<'_>) -> Vec<Line> {
    let generated = &reviewed.generated;
    let plan = &generated.plan;
    if context.base.is_some() && generated.edits.is_empty() {
        return Vec::new();
    }

    let mut lines = vec![("changes", describe_changes(plan, context.base))];
    if let Some(report) = &reviewed.fencing {
        lines.push(("fencing", report.summary()));
        if context.corosync.is_none() && assumes_two_node(reviewed) {
            lines.push((
                "quorum",
                "assumes `two_node` or a quorum device; `--corosync FILE` checks that".to_owned(),
            ));
        }
        lines.extend(
            report
                .split
                .as_ref()
                .and_then(describe_survivor)
                .map(|text| ("split", text)),
        );
        lines.extend(
            host_risks(report, plan)
                .into_iter()
                .map(|text| ("risk", text)),
        );
    }
    lines.push(("next", next_step(plan)));
    lines
}

/// Whether the result is a pair whose survivor needs quorum.
fn assumes_two_node(reviewed: &Reviewed) -> bool {
    let generated = &reviewed.generated;
    let source = SourceFile::new("the result", generated.configuration.as_str());
    parse(&source).is_ok_and(|parsed| {
        let cluster = Cluster::new(&parsed, Some(generated.plan.version));
        Quorum::new(&cluster, &Companions::default()).assumes_two_node()
    })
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
    parts.extend(options.map(|option| format!("sets `{}={}`", option.name, option.value)));
    parts.join(", ")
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

fn shared_host_risk(report: &FencingReport) -> Option<String> {
    let covered = report
        .nodes
        .iter()
        .filter(|node| node.coverage == Coverage::Covered);
    let mut weaknesses = covered.flat_map(|node| &node.weaknesses);
    let shared = weaknesses.find(|weakness| weakness.is_shared_endpoint())?;
    let host = shared.endpoint.as_ref()?.host.as_ref()?;
    Some(format!(
        "all fencing depends on `{host}`: if it cannot be reached, no node can be fenced"
    ))
}

/// Describes which guests cannot be fenced after a hypervisor has failed.
fn host_risks(report: &FencingReport, plan: &Plan) -> Vec<String> {
    let mut fixed = Vec::new();
    let mut migrating = Vec::new();
    for node in &report.nodes {
        let mut weaknesses = node.weaknesses.iter();
        if !weaknesses.any(|it| it.needs_own_hypervisor() || it.is_shared_endpoint()) {
            continue;
        }

        if plan
            .devices
            .iter()
            .any(|device| device.is_for_migration && device.has_target(&node.name))
        {
            migrating.push(node.name.clone());
        } else {
            fixed.push(node.name.clone());
        }
    }

    if migrating.is_empty()
        && let Some(risk) = shared_host_risk(report)
    {
        return vec![risk];
    }

    let mut risks = Vec::new();
    if !fixed.is_empty() {
        let their = if fixed.len() == 1 { "its" } else { "their" };
        let nodes = quoted_list(&fixed);
        risks.push(format!("{nodes} cannot be fenced if {their} hypervisor fails: give each hypervisor a `second-level`"));
    }
    if !migrating.is_empty() {
        let nodes = quoted_list(&migrating);
        risks.push(format!(
            "{nodes} cannot be fenced unless every listed hypervisor answers: virtual machines can add `[sbd]`"
        ));
    }
    risks
}

fn next_step(plan: &Plan) -> String {
    let uses_cluster_glue = plan
        .devices
        .iter()
        .any(|device| device.guest_agent() == Some(Agent::Libvirt));
    let packages = match (uses_cluster_glue, plan.version >= NEEDS_PYTHON_MODULE) {
        (true, true) => "install cluster-glue, virsh and python3-pacemaker on every node, and ",
        (true, false) => "install cluster-glue and virsh on every node, and ",
        (false, _) => "",
    };
    format!("{packages}test the connection with `cib-gen probe` before you apply this")
}
