//! Finds the results that the configuration shows, without asking a device.

use cib_model::Cluster;
use cib_model::cluster::{Connection, FenceDevice, StepDevice};
use cib_model::internal::{PlugDefect, PlugReading, lingering_bans, plug_conflict, plug_defect};
use cib_model::text::{prose_list, quote_value};

use super::obstacle::Obstacle;

const SEE_FINDINGS: &str = "correct the device: `cib-lint --live` shows what is wrong";
const USE_HOST_MAP: &str = "name the machine only in `pcmk_host_map`: `cib-lint --live` shows how";

/// Returns the device of an entry, unless the configuration shows that it cannot fence the node. Its agent is then not
/// started, so it never runs with incomplete parameters.
pub(super) fn usable_device<'v, 'c>(
    cluster: &Cluster<'c>,
    entry: &StepDevice<'v, 'c>,
    node: &str,
) -> Result<&'v FenceDevice<'c>, Obstacle> {
    let failure = |message: &str| Err(Obstacle::failure(message, SEE_FINDINGS));
    match entry.device {
        None if entry.is_watchdog => Err(watchdog()),
        None => failure("the device does not exist"),
        Some(_) if entry.is_stopped => Err(Obstacle::failure(
            "the device is disabled",
            "enable the device, or remove it",
        )),
        Some(_) if entry.can_fence == Some(false) => failure("the node is not one of its targets"),
        Some(device) if entry.connection == Connection::Refused => {
            Err(refusal(cluster, device, node))
        }
        Some(_) if entry.stops_nothing() && !entry.is_heuristic() => Err(Obstacle::false_success(
            "the device reports success without stopping the node",
            SEE_FINDINGS,
        )),
        Some(device) if entry.is_usable() == Some(false) => {
            let bans = lingering_bans(cluster, device);
            match bans.iter().find(|(banned, _)| !banned.is_named(node)) {
                Some((_, ban)) => Err(Obstacle::failure(
                    "the other nodes may lack the device because of an expired ban",
                    ban.removal(),
                )),
                None => failure("no other node may run the device"),
            }
        }
        Some(device) => match plug_conflict(cluster, device, node) {
            Some(conflict) if conflict.reading == PlugReading::UsesEither => {
                let message = "the agent gets both `port` and `plug`, and may use either";
                Err(Obstacle::not_checked(message).with_help(USE_HOST_MAP))
            }
            _ => Ok(device),
        },
    }
}

/// Explains why the agent would refuse the parameters of a device.
fn refusal<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, node: &str) -> Obstacle {
    if let Some(names) = cluster.missing_parameters(&device.resource).first() {
        let names = prose_list(names.iter().map(|name| quote_value(name)), "or");
        return Obstacle::failure(
            format!("the parameter {names} is missing"),
            format!("set {names}"),
        );
    }
    if let Some(conflict) =
        plug_conflict(cluster, device, node).filter(|conflict| conflict.is_fatal)
    {
        let name = conflict.setting.name;
        let message = format!("`{name}` conflicts with the target that the fencer passes");
        return Obstacle::failure(message, USE_HOST_MAP);
    }

    let defects = cluster.connection_defects(device);
    let message = match (
        defects.iter().find(|(_, it)| it.is_fatal),
        plug_defect(cluster, device, node),
    ) {
        (Some((setting, _)), _) => {
            format!("the parameter {} is invalid", quote_value(setting.name))
        }
        (None, Some(PlugDefect::Form(check))) => {
            format!("the plug is invalid: the agent {}", check.problem)
        }
        (None, Some(PlugDefect::NotPassed(_))) => {
            "the agent gets no plug, because of `pcmk_host_argument`".to_owned()
        }
        (None, Some(PlugDefect::NotListed)) => {
            "the node is not in the agent's own host list".to_owned()
        }
        (None, None) => {
            "the address is invalid, or this distribution does not have the agent".to_owned()
        }
    };
    Obstacle::failure(message, SEE_FINDINGS)
}

pub(super) fn watchdog() -> Obstacle {
    Obstacle::not_checked("only a reset can test the watchdog of a node")
}
