//! Help texts for conflicts between the specification and the existing cluster.

use std::borrow::Borrow;

use cib_lint::hazards::{Hazard, HazardKind};
use cib_model::text::prose_list;

use super::spec::policy_help;
use crate::diagnostic::error::problem::Problem;

pub(super) fn help(problem: &Problem) -> Option<String> {
    let help = match problem {
        Problem::DelayOfShared { .. } => {
            "use `layout = \"guest\"`, `delay-max`, or Pacemaker 2.1.2 or later"
        }
        Problem::NobodyOutside { .. } => {
            "remove `second-level`, or spread the guests across several hypervisors"
        }
        Problem::NoWatchdog => {
            "set up SBD on every node and restart the cluster, then run cib-gen again"
        }
        Problem::NoPasswordToKeep { .. } => {
            "if the device exists, add `--live` (for a probe, run it on a node without `--base`); otherwise, replace the asterisks with the password, or use `password_script`"
        }
        Problem::NoLevelLeft { .. } => "remove one of this node's fencing levels from the base",
        Problem::HypervisorIsNode { .. } => "point the URI at the machine that runs the guest",
        Problem::Overridden(_) => {
            "set the parameters directly on the fence device, without a rule, template or `id-ref`"
        }
        Problem::NobodyMayRun {
            constraint: None, ..
        } => {
            "allow the fence devices on each node first: `<rsc_location id=\"ID\" rsc-pattern=\"^fence-\" node=\"NODE\" score=\"0\"/>`"
        }
        other => return help_with_names(other),
    };
    Some(help.to_owned())
}

fn help_with_names(problem: &Problem) -> Option<String> {
    Some(match problem {
        Problem::PolicyTooNew { known, .. } => policy_help(known),
        Problem::NoSuchOption { name, .. } => format!("remove `{name}`"),
        Problem::FencingTimeout { needed, .. } => {
            format!("set `fencing-timeout` to at least {needed}, or remove it")
        }
        Problem::LevelForMany { level, .. } => {
            format!(
                "replace `{level}` with one level per node, using `target`; then run cib-gen again"
            )
        }
        Problem::Foreign { id, adoptable, .. } if !adoptable.is_empty() => format!(
            "add `--adopt` to take over `{id}` and set {} (preview with `--adopt --diff`), or leave the guest out",
            prose_list(adoptable.iter().cloned(), "and")
        ),
        Problem::Foreign { id, .. } => format!(
            "keep `{id}` and leave the guest out, or remove `{id}` and its constraints first, unless it connects to an additional hypervisor"
        ),
        Problem::OtherLayout { id, layout, .. } => format!(
            "set `layout = \"{}\"` for this hypervisor, or remove `{id}` and its constraints first",
            layout.name()
        ),
        Problem::StillNamed { by, .. } => format!(
            "remove the reference from `{}` first: cib-gen changes only what it created",
            by.owner
        ),
        Problem::NobodyMayRun {
            node,
            constraint: Some(id),
            ..
        } => {
            format!("remove or limit `{id}`: a node other than `{node}` must run the fence device")
        }
        Problem::ConditionalOptions(set) => {
            format!("remove the rule from `{set}`, or move its options to another set")
        }
        Problem::OptionOverridden { name, value } => {
            format!("set `{name}` to {value} in the base, without a rule or `id-ref`")
        }
        Problem::DomainMissing { node, domain, .. } => format!(
            "use `{node}:{domain}`, or `{node}:{node}` if the domain really has the same name as the node"
        ),
        Problem::StillOnline(node) => format!(
            "stop the cluster on `{node}` before you load the file, and run cib-gen again; if the node should stay, add it to `nodelist` instead"
        ),
        Problem::LintError { help, .. } => help.clone()?,
        Problem::Harmful(hazards) => {
            // The state of a node explains the other hazards, such as the stop of a service.
            let first = hazards.iter().min_by_key(|hazard| hazard.help.is_none())?;
            format!("{}; {}", safe_way(first), force_advice(&problem.ids()))
        }
        Problem::ActionPending { .. } => format!(
            "use `--format patch` with `cibadmin --patch --xml-pipe`, or run `crm_resource --wait` \
            and read the configuration again; {}",
            force_advice(&problem.ids())
        ),
        _ => return None,
    })
}

/// Returns the advice that overrides the refusals with these ids.
pub(crate) fn force_advice(ids: &[impl Borrow<str>]) -> String {
    format!("to proceed anyway, add `--force={}`", ids.join(","))
}

/// Returns the way to avoid a hazard for which a change is refused.
pub(crate) fn safe_way(hazard: &Hazard) -> &str {
    if let Some(help) = &hazard.help {
        return help;
    }
    match hazard.kind {
        HazardKind::QuorumLost => {
            "keep `no-quorum-policy` until corosync gives the survivors quorum; `cib-lint --live` checks the votes"
        }
        HazardKind::FencingLost => {
            "keep a device for the node that another node can run, usually by listing it as a guest, or remove the node from the cluster first"
        }
        HazardKind::FailoverLost => {
            "first remove the colocation or order between the service and a fence device, which `cib-lint` reports"
        }
        HazardKind::FenceRace | HazardKind::SurvivorChanges => {
            "set `delay-max`, or give the node that should survive the longer `delay`, including on each of your own devices for it (`cib-lint fencing` lists them)"
        }
        _ => {
            "remove the cause first (`--diff` shows the changes and actions), or choose a time when the service can be stopped"
        }
    }
}
