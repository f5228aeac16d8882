//! Examines the agents that fence libvirt domains.

use cib_model::libvirt::{is_readable_uuid, same_uuid};

use super::check::Check;
use super::claims::ListedDomain;
use super::command::{Query, Reply};
use super::diagnose::{LIBVIRT_IS_DOWN, NO_SUCH_DOMAIN, diagnose, explain_connection};
use super::examination::{Examination, power};
use super::machine::{Machine, Power, VIRSH_REPORTS_OFF};
use super::obstacle::Obstacle;
use super::ssh_options;

/// The message of `virsh` for a domain that does not exist.
const DOMAIN_IS_MISSING: &str = "failed to get domain";

/// Examines `external/libvirt`, whose own status ignores the domain: `virsh` asks through the same URI.
pub(super) fn examine_external(examination: &mut Examination<'_>) -> Result<Machine, Obstacle> {
    let check = examination.check;
    let Some(uri) = &check.libvirt_uri else {
        return Err(Obstacle::failure(
            "the parameter `hypervisor_uri` is missing",
            "set `hypervisor_uri`",
        ));
    };
    let Some(reply) = examination.ask(Query::Domain)? else {
        // A caller that lists the domains first does not ask further if that fails.
        examination.output(Query::Domains)?;
        return Err(Obstacle::not_checked(
            "libvirt was not asked about the domain",
        ));
    };
    if reply.contains(DOMAIN_IS_MISSING) {
        let names = examination.output(Query::Domains)?;
        return Err(missing_domain(
            check,
            &check.quote(uri),
            &read_names(&names),
        ));
    }

    let machine = read_dominfo(&reply).ok_or_else(|| diagnose(check, Query::Domain, &reply))?;
    match examination.ask(Query::Connection)? {
        Some(reply) if reply.stdout_if_successful().is_none() => {
            Err(diagnose(check, Query::Connection, &reply))
        }
        _ => Ok(machine),
    }
}

/// Examines `fence_virsh`. Its answer decides; `virsh` on this node only adds details and causes.
pub(super) fn examine_virsh(examination: &mut Examination<'_>) -> Result<Machine, Obstacle> {
    let check = examination.check;
    let status = examination.require(Query::Status)?;
    let has_run = matches!(status, Reply::Ended { .. } | Reply::TimedOut(_));
    let info = match check.libvirt_uri {
        Some(_) if has_run => examination.ask(Query::Domain)?,
        _ => None,
    };
    let Some(power) = power(&status) else {
        return Err(explain_virsh_failure(examination, &status, info));
    };

    let is_missing = info
        .as_ref()
        .is_some_and(|it| it.contains(DOMAIN_IS_MISSING));
    let unconfirmed = |power, state| Machine {
        lacks_virsh: matches!(info, Some(Reply::NotRun(_))),
        ..Machine::new(power, state)
    };
    let mut domain = info.as_ref().and_then(read_dominfo);
    if domain.is_none() && matches!(info, Some(Reply::Ended { .. })) {
        domain = find_with_other_driver(examination);
    }
    match (power, domain) {
        (Power::On, Some(domain)) if domain.power == Power::On => Ok(domain),
        (Power::On, _) => Ok(unconfirmed(Power::On, "running")),
        (_, Some(domain)) if domain.power == Power::On => Err(Obstacle::false_success(
            format!(
                "`fence_virsh` reports the domain {} as off, but libvirt reports it as {}: fencing would succeed without stopping it",
                check.quote(&check.machine),
                domain.state
            ),
            match domain.state.as_str() {
                "pmsuspended" => {
                    "disable suspend in the domain, or use another agent, such as `fence_xvm`"
                }
                _ => VIRSH_REPORTS_OFF,
            },
        )),
        (_, Some(domain)) => Ok(domain),
        (_, None) if is_missing => Ok(Machine::new(Power::Missing, "not defined")),
        (_, None) => Ok(unconfirmed(Power::Off, "shut off")),
    }
}

/// Looks for a domain that QEMU does not have. Unless `ssh_options` select a driver, the agent uses the hypervisor's
/// default, which this node cannot know.
fn find_with_other_driver(examination: &mut Examination<'_>) -> Option<Machine> {
    let check = examination.check;
    let options = check.parameter(&["ssh_options", "ssh-options"]);
    if options.and_then(ssh_options::default_uri).is_some() {
        return None;
    }
    let rest = check.libvirt_uri.as_ref()?.strip_prefix("qemu+")?;
    ["lxc", "xen"].into_iter().find_map(|driver| {
        let mut other = check.clone();
        other.libvirt_uri = Some(format!("{driver}+{rest}"));
        read_dominfo(&examination.ask_as(&other, Query::Domain).ok()??)
    })
}

/// Explains a failure of `fence_virsh`, which has one message for all failed logins, and one for all errors of `virsh`.
fn explain_virsh_failure(
    examination: &mut Examination<'_>,
    status: &Reply,
    info: Option<Reply>,
) -> Obstacle {
    let check = examination.check;
    let obstacle = diagnose(check, Query::Status, status);
    let ask_domains = |examination: &mut Examination<'_>| {
        check.libvirt_uri.as_ref()?;
        examination.ask(Query::Domains).ok()?
    };
    let is_login_failure = matches!(status, Reply::TimedOut(_)) || status.contains("connect/login");
    if !is_login_failure && !status.contains(NO_SUCH_DOMAIN) {
        return obstacle;
    }
    let Some(info) = info.or_else(|| ask_domains(examination)) else {
        return obstacle;
    };
    if is_login_failure || info.contains(LIBVIRT_IS_DOWN) {
        return explain_connection(check, &info, "`fence_virsh`").unwrap_or(obstacle);
    }
    if info.contains(DOMAIN_IS_MISSING)
        && let Some(list) = ask_domains(examination)
        && let Some(names) = list.stdout_if_successful()
    {
        let help = missing_domain(check, "", &read_names(names)).help;
        return Obstacle::missing_domain(
            format!(
                "`virsh` on the hypervisor does not find the domain {} (`fence_virsh`)",
                check.quote(&check.machine)
            ),
            help.unwrap_or_default(),
        );
    }
    obstacle
}

/// Examines `fence_xvm` and `fence_virt`. Their `status` reports a missing domain as off, so `list` must show it.
pub(super) fn examine_virtd(examination: &mut Examination<'_>) -> Result<Machine, Obstacle> {
    let check = examination.check;
    let reported = match examination.ask(Query::Status)? {
        Some(reply) => Some(power(&reply).ok_or_else(|| diagnose(check, Query::Status, &reply))?),
        None => None,
    };
    let list = match examination.output(Query::List) {
        Err(_) if reported == Some(Power::On) => String::new(),
        list => list?,
    };
    let domains: Vec<_> = list.lines().filter_map(read_listed_domain).collect();
    let is_own = |(name, uuid, _): &&(&str, &str, &str)| {
        *name == check.machine
            || (is_readable_uuid(&check.machine) && same_uuid(uuid, &check.machine))
    };
    let Some((_, uuid, state)) = domains.iter().find(is_own) else {
        if reported == Some(Power::On) {
            return Ok(Machine::new(Power::On, "on"));
        }

        let listed = domains.iter().map(|(name, uuid, _)| ListedDomain {
            name,
            uuid: Some(*uuid).filter(|uuid| is_readable_uuid(uuid)),
        });
        return Err(missing_domain(
            check,
            "`fence_virtd`",
            &listed.collect::<Vec<_>>(),
        ));
    };

    // The list shows a paused domain as off.
    let mut machine = match reported {
        Some(Power::On) => Machine::new(Power::On, "on"),
        None if *state == "on" => Machine::new(Power::On, "on"),
        _ => Machine::new(Power::Off, "off"),
    };
    machine.uuid = is_readable_uuid(uuid).then(|| (*uuid).to_owned());
    Ok(machine)
}

/// Splits a line from `fence_virtd` into the name, the UUID and the state. The name may contain spaces.
fn read_listed_domain(line: &str) -> Option<(&str, &str, &str)> {
    let (rest, state) = line.trim().rsplit_once(' ')?;
    let (name, uuid) = rest.trim_end().rsplit_once(' ')?;
    Some((name.trim_end(), uuid, state))
}

/// Reads the output of `virsh list --name`.
fn read_names(list: &str) -> Vec<ListedDomain<'_>> {
    let names = list.lines().map(str::trim).filter(|name| !name.is_empty());
    names
        .map(|name| ListedDomain { name, uuid: None })
        .collect()
}

/// Explains a domain that does not exist. The other domains are not offered: the device would stop the wrong machine.
fn missing_domain(check: &Check, place: &str, domains: &[ListedDomain<'_>]) -> Obstacle {
    let node = check.quote(&check.node);
    let claims = check.claims.as_ref();
    let meant =
        claims.and_then(|claims| claims.likely_domain(&check.node, &check.machine, domains));
    let mut help = match meant {
        Some(meant) => format!(
            "did you mean {}? Check first that {node} runs in this domain: the guest may also have moved",
            check.quote(meant)
        ),
        None => format!(
            "find the hypervisor and the domain in which {node} runs: the guest may have moved or been renamed"
        ),
    };
    if check.uses_virtd() {
        help += "; also check the `uri` in /etc/fence_virt.conf on the hypervisor, which may select another driver";
    } else if domains.is_empty() {
        help += "; also check the driver, because this hypervisor has no domains";
    }
    let domain = check.quote(&check.machine);
    Obstacle::missing_domain(format!("{place} has no domain {domain}"), help)
}

/// Reads the output of `virsh dominfo`, even if it fails after the relevant fields. For a running container, libvirt can
/// refuse the last of them, the security label, with "Init pid is not yet available".
fn read_dominfo(reply: &Reply) -> Option<Machine> {
    let Reply::Ended { code, stdout, .. } = reply else {
        return None;
    };

    let field = |name: &str| {
        let mut pairs = stdout.lines().filter_map(|line| line.split_once(':'));
        let found = pairs.find(|(own, _)| *own == name);
        found.map(|(_, value)| value.trim())
    };
    let state = field("State")?;
    let is_persistent = match field("Persistent") {
        Some("yes") => Some(true),
        Some("no") => Some(false),
        _ if *code == Some(0) => None,
        _ => return None,
    };
    let power = if state == "shut off" {
        Power::Off
    } else {
        Power::On
    };
    Some(Machine {
        uuid: field("UUID").map(str::to_owned),
        is_persistent,
        lacks_virsh: false,
        is_saved: field("Managed save") == Some("yes"),
        ..Machine::new(power, state)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failed_dominfo_counts_only_with_both_fields() {
        let failed = |stdout: &str| Reply::Ended {
            code: Some(1),
            stdout: stdout.to_owned(),
            stderr: String::new(),
        };
        assert!(read_dominfo(&failed("State: running\nPersistent: yes\n")).is_some());
        assert!(read_dominfo(&failed("State: running\nPersistent: unknown\n")).is_none());
        assert!(read_dominfo(&failed("Persistent: yes\n")).is_none());
    }
}
