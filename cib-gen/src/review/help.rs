//! Words the help of cib-lint in the terms of a specification.

use cib_lint::{Config, Project, ReportedFinding};
use cib_model::SourceFile;
use cib_model::cluster::NoQuorumPolicy;
use cib_model::internal::dlm;
use cib_model::text::shell_word;
use cib_rules::internal::ids;

use crate::spec::{NO_QUORUM_POLICY, Spec};

pub(super) fn is_race(finding: &ReportedFinding) -> bool {
    matches!(finding.rule.id, ids::FENCE_RACE | ids::FENCE_DELAYS_EQUAL)
}

/// Returns the help of a finding, in the terms of the specification if that can correct it.
pub(super) fn help_of(finding: &ReportedFinding, spec: &Spec) -> Option<String> {
    let help = match finding.rule.id {
        _ if spec.is_from_flags => return finding.help.clone(),
        ids::RESET_METHOD_REBOOT => {
            "set `reset_method` to `power_cycle` in the specification's `parameters`, and use `--adopt`"
        }
        ids::HOST_MAP_IGNORED => "copy this map's entries to `guests`, and use `--adopt`",
        _ if is_race(finding) => {
            "set `delay = \"10s\"` in the specification; if a quorum device decides a split, pass `--corosync FILE` instead"
        }
        _ => return finding.help.clone(),
    };
    Some(help.to_owned())
}

/// Returns the help for an ignored quorum in the terms of the specification, where removing the key keeps the old value.
/// Without a file to edit, it is a command.
pub(super) fn quorum_help(
    finding: &ReportedFinding,
    spec: &Spec,
    sources: &[SourceFile],
) -> Option<String> {
    if finding.subject.kind != "option" || finding.subject.id != NO_QUORUM_POLICY {
        return None;
    }
    let help = |project: &Project<'_>| {
        let cluster = project.cluster;
        let policy = match (cluster.no_quorum_policy(), dlm(cluster)) {
            (_, Some(_)) => "freeze",
            (Some((NoQuorumPolicy::Ignore, _)), None) => "stop",
            _ => return None,
        };
        let edit = if spec.is_from_flags {
            format!(
                "run `crm_attribute --name {NO_QUORUM_POLICY} --update {policy}` once the result is applied"
            )
        } else {
            format!("set `{NO_QUORUM_POLICY} = \"{policy}\"` in the specification")
        };
        // The rule has a fix if the votes allow the change.
        Some(if finding.fix.is_some() {
            edit
        } else if project.companions.corosync.is_empty() {
            format!(
                "{edit}, but only if the votes let the other nodes keep quorum when one fails; pass `--corosync FILE` to check"
            )
        } else {
            format!("first fix the votes in corosync.conf (cib-lint shows how); then {edit}")
        })
    };
    Project::load(sources, &Config::default(), help).ok()?
}

/// Returns the help for a device that the planned ones replace. Until those work, it may be all that fences its targets.
pub(super) fn removal_help(commands: &[String]) -> String {
    const CONDITION: &str =
        "once the specification is applied and `cib-gen probe` passes on each node";
    if commands.is_empty() {
        return format!("{CONDITION}, remove the device and all references to it");
    }
    let commands = commands.join("`, then `");
    format!("{CONDITION}, run `{commands}`")
}

/// Returns the help for a removed node that the running controllers may still know.
pub(super) fn restart_help(node: &str) -> String {
    format!(
        "unless you have done so since `{node}` left corosync.conf, restart the cluster software on each remaining node in turn, \
        which interrupts the services there; if the node is then listed again, run `crm_node --force --remove {}`",
        shell_word(node)
    )
}

/// Returns the commands that make a fencer read the metadata of an agent, and then collect the monitors that have ended.
pub(super) fn metadata_help(agent: &str) -> String {
    format!(
        "unless you have done so, run `stonith_admin --register new-agent --agent {} -o pcmk_host_list=no-node -o pcmk_monitor_action=metadata`, \
        `stonith_admin --query new-agent` and `stonith_admin --deregister new-agent` on each node before you apply this",
        shell_word(agent)
    )
}
