//! Help texts for mistakes in the specification itself.

use crate::agent::Agent;
use crate::diagnostic::error::problem::Problem;
use crate::diagnostic::text::quoted_list;

pub(super) fn help(problem: &Problem) -> Option<String> {
    let help = match problem {
        Problem::Uri { help, .. }
        | Problem::Parameter { help, .. }
        | Problem::Connection { help, .. }
        | Problem::DoubtfulTarget { help, .. }
        | Problem::NoDefaultAgent { help, .. }
        | Problem::WrongMachine { help, .. }
        | Problem::Unfenceable { help, .. }
        | Problem::SecondLevelAgent { help, .. } => return Some(help.clone()),
        Problem::Inventory(problem) => return Some(problem.help()),
        Problem::SameDaemon { agent, .. } => return Some(same_daemon_help(*agent)),
        Problem::Policy { known, .. } => return Some(policy_help(known)),
        Problem::MonitorOfGuest { key, .. } => {
            return Some(format!(
                "set `{key}` on the hypervisor, or use `layout = \"guest\"`"
            ));
        }
        Problem::ParameterMissing { agent, .. } => {
            return Some(format!(
                "add the parameter to `parameters`; `{agent} -o metadata` describes it"
            ));
        }
        Problem::Name { help, .. } | Problem::Migration { help, .. } => help,
        Problem::NoGuests => {
            "list the nodes to fence, or use `--live` with `--uri`; see docs/cib-gen/specification.md for an example"
        }
        Problem::GuestTwice(_) => {
            "if the guest moves between hypervisors, list it under `migrating` instead of `guests` for each one; otherwise list it only once (names are not case-sensitive)"
        }
        Problem::DomainTwice { .. } => "give each node its own domain: `node:domain`",
        Problem::DelayTwice { .. } => "keep `delay` only for the guest that must survive",
        Problem::DelayAndRandom => "remove `delay` or `delay-max`",
        Problem::NoLogin { .. } => {
            "add `?keyfile=/root/.ssh/id_ed25519` to the URI: the private key must have no passphrase and be at this path on every node"
        }
        Problem::HypervisorTwice(_) => {
            "list all of the hypervisor's guests in one place, or set `layout = \"guest\"`"
        }
        Problem::Plug(_) => "use an outlet name without spaces, colons or semicolons",
        Problem::SecondLevels { .. } => {
            "give each machine one `second-level`: the device that controls its power"
        }
        Problem::Sbd(_) => {
            "set `devices = [\"/dev/disk/by-id/...\"]` or `watchdog-timeout = \"10s\"`"
        }
        Problem::Disk(_) => {
            "use a path that is the same in every guest, such as `/dev/disk/by-id/...`"
        }
        Problem::SbdInContainer(_) => {
            "use a `second-level` on the hypervisor, or replace the container with a virtual machine"
        }
        Problem::SbdBesideSecondLevel(_) => "remove `sbd` or `second-level`",
        _ => return None,
    };
    Some(help.to_owned())
}

/// Returns help that lists the valid values of `no-quorum-policy`.
pub(super) fn policy_help(known: &[String]) -> String {
    format!(
        "choose one of {}, or remove the option (the default is `stop`)",
        quoted_list(known)
    )
}

fn same_daemon_help(agent: Agent) -> String {
    let apart = match agent {
        Agent::Xvm => "a different `key_file` or `multicast_address`",
        _ => "a different `ipport`",
    };
    format!(
        "give each hypervisor {apart} in `parameters`; if `fence_virtd` uses the backend `cpg`, list all guests in one place"
    )
}
