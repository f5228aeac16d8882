//! Decides which commands a check needs.

use cib_model::text::quote_value;

use super::check::Check;
use super::command::Query;
use super::diagnose::diagnose;
use super::examination::{Ask, Examination, power};
use super::libvirt;
use super::machine::{Machine, Power};
use super::obstacle::Obstacle;

/// Asks the device of a check about the machine of its node. `ask` runs each command.
pub fn examine<'a>(check: &'a Check, ask: Ask<'a>) -> Result<Machine, Obstacle> {
    if let Some(reason) = reason_not_to_run(check) {
        return Err(Obstacle::not_checked(reason));
    }
    // A placeholder would be sent as the password, and could lock the account.
    if let Some(name) = check.hidden_parameter() {
        let obstacle =
            Obstacle::not_checked(format!("the value of {} is hidden", quote_value(name)));
        return Err(obstacle.with_help(
            "as root on a node, run `cib-lint fencing --live --probe`, which has the real value",
        ));
    }

    let mut examination = Examination::new(check, ask);
    if check.agent == "external/libvirt" {
        return libvirt::examine_external(&mut examination);
    }
    if check.is_of_cluster_glue() {
        return examination.cluster_glue();
    }

    if check.interface.is_none() {
        examination.read_metadata()?;
    }
    if !examination.interface.has_status {
        let agent = quote_value(&check.agent);
        return Err(Obstacle::not_checked(format!(
            "{agent} has no `status` action"
        )));
    }

    examination.require_listed()?;

    match check.agent.as_str() {
        "fence_virsh" => libvirt::examine_virsh(&mut examination),
        "fence_virt" | "fence_xvm" => libvirt::examine_virtd(&mut examination),
        _ => {
            let reply = examination.require(Query::Status)?;
            match power(&reply) {
                Some(Power::On) => Ok(Machine::new(Power::On, "on")),
                Some(power) => Ok(Machine::new(power, "off")),
                None => Err(diagnose(check, Query::Status, &reply)),
            }
        }
    }
}

/// Returns why no answer of this device would show whether it can fence.
fn reason_not_to_run(check: &Check) -> Option<String> {
    let agent = quote_value(&check.agent);
    if let Some(name) = &check.undecided {
        let name = quote_value(name);
        return Some(format!(
            "the parameter {name} depends on a rule, or is hidden"
        ));
    }

    match check.known {
        Some(known) if known.heuristic => Some(format!(
            "{agent} does not switch the node, so it has no state to report"
        )),
        Some(known) if known.testing => Some(format!(
            "{agent} only simulates fencing, or needs help from the node or a person"
        )),
        // Its parameters name the program to run.
        _ if check.agent == "fence_legacy" => Some(format!("{agent} only runs other agents")),
        _ => None,
    }
}
