//! Help texts for conflicts between the specification and the existing cluster.

use cib_lint::hazards::{Hazard, HazardKind};

use super::spec::policy_help;
use crate::diagnostic::error::problem::Problem;

pub(super) fn help(problem: &Problem) -> Option<String> {
    let help = match problem {
        Problem::DelayOfShared { .. } => {
            "use `layout = \"guest\"`, `delay-max`, or Pacemaker 2.1.2 or later"
        }
        Problem::NobodyOutside { .. } => {
            "remove `second-level`, or distribute the guests over several hypervisors"
        }
        Problem::NoWatchdog => {
            "set up SBD on every node and restart the cluster, then run cib-gen again"
        }
        Problem::NoPasswordToKeep { .. } => {
            "if the device exists, add `--live` (for a probe, run it on a node without `--base`); otherwise, replace the asterisks with the password, or use `password_script`"
        }
        Problem::NoLevelLeft { .. } => "remove a fencing level of this node from the base",
        Problem::HypervisorIsNode { .. } => "write the machine that runs the guest into the URI",
        Problem::Overridden(_) => {
            "set the parameters in the fence device itself, without rule, template or `id-ref`"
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
            format!("write {needed} or more, or remove `fencing-timeout`")
        }
        Problem::LevelForMany { level, .. } => {
            format!(
                "replace `{level}` with one level for each node, with `target`, and run cib-gen again"
            )
        }
        Problem::Foreign { id, adoptable, .. } if !adoptable.is_empty() => format!(
            "add `--adopt` to set {} in `{id}` (`--adopt --diff` shows the changes), or remove the guest from the specification",
            adoptable.join(", ")
        ),
        Problem::Foreign { id, .. } => format!(
            "keep `{id}` and remove the guest from the specification, or remove `{id}` and its constraints first, unless it reaches a further hypervisor"
        ),
        Problem::OtherLayout { id, layout, .. } => format!(
            "write `layout = \"{}\"` for this hypervisor, or remove `{id}` and its constraints first",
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
            format!("set `{name}` to {value} in the base, without rule or `id-ref`")
        }
        Problem::DomainMissing { node, domain, .. } => format!(
            "write `{node}:{domain}`, or `{node}:{node}` if the domain really has the name of the node"
        ),
        Problem::LintError { help, .. } => help.clone()?,
        Problem::Harmful(hazards) => {
            // The state of a node explains the other hazards, such as the stop of a service.
            let first = hazards.iter().min_by_key(|hazard| hazard.help.is_none())?;
            format!("{}; `--force` accepts the harm", safe_way(first))
        }
        Problem::ActionPending { .. } => {
            "use `--format patch` with `cibadmin --patch --xml-pipe`, or run `crm_resource --wait` \
            and read the configuration again; `--force` writes the result anyway"
                .to_owned()
        }
        _ => return None,
    })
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
            "keep a device for the node that another node can run, usually by listing it in the specification, or remove the node from the cluster first"
        }
        HazardKind::FailoverLost => {
            "first remove the colocation or order between the service and a fence device, which `cib-lint` reports"
        }
        HazardKind::FenceRace | HazardKind::SurvivorChanges => {
            "write `delay-max`, or give the survivor the longer `delay`, also in each of your own devices for it, which `cib-lint fencing` lists"
        }
        _ => {
            "remove the cause first (`--diff` shows the changes and actions), or choose a time at which the service may stop"
        }
    }
}
