//! Checks of parameters that are valid alone, but not together.

use std::net::IpAddr;

use super::{Defect, DefectKind};
use crate::facts::{self, ConnectionType};

/// The names and values of a device's parameters.
#[derive(Clone, Copy)]
struct Parameters<'p>(&'p [(&'p str, &'p str)]);

impl<'p> Parameters<'p> {
    /// Returns the index and value of the first parameter that has one of these names.
    fn find(self, names: &[&str]) -> Option<(usize, &'p str)> {
        let mut all = self.0.iter().enumerate();
        all.find_map(|(index, (name, value))| names.contains(name).then_some((index, *value)))
    }

    fn defect(self, parameter: usize, problem: String, help: String) -> Defect {
        let length = self.0.get(parameter).map_or(0, |(_, value)| value.len());
        Defect {
            parameter,
            ..Defect::fatal(DefectKind::Value, 0..length, problem, help)
        }
    }
}

pub(super) fn check(agent: &str, parameters: &[(&str, &str)]) -> impl Iterator<Item = Defect> {
    let parameters = Parameters(parameters);
    let defects = match agent {
        "fence_virsh" => [
            check_ssh_prompt(parameters),
            check_forced_ip_family(parameters),
        ],
        "fence_xvm" => [
            check_repeated_domain(agent, parameters),
            check_multicast_family(parameters),
        ],
        "fence_virt" => [check_repeated_domain(agent, parameters), None],
        "fence_heuristics_ping" => [check_ping_count(parameters), None],
        _ => [None, None],
    };
    defects.into_iter().flatten()
}

/// Reports that `fence_heuristics_ping` needs more answers than it sends packets. By default, it needs 8 of 10.
fn check_ping_count(parameters: Parameters<'_>) -> Option<Defect> {
    let sent = parameters.find(&["ping_count"]);
    let needed = parameters.find(&["ping_good_count"]);
    let number = |found: Option<(usize, &str)>, default: u32| {
        found.map_or(Some(default), |(_, value)| value.parse().ok())
    };
    let (index, _) = sent.or(needed)?;
    let sent = number(sent, 10)?;
    let needed = number(needed, 8)?;
    (needed > sent).then(|| {
        parameters.defect(
            index,
            format!("makes the ping check fail: it needs more replies ({needed}) than it sends packets ({sent})"),
            format!("set `ping_good_count` to at most {sent}"),
        )
    })
}

/// Reports `ssh_options` that override the default of `fence_virsh`, which sets the shell prompt that the agent waits
/// for.
fn check_ssh_prompt(parameters: Parameters<'_>) -> Option<Defect> {
    let (index, options) = parameters.find(&["ssh_options"])?;
    let has_own_prompt = parameters.find(&["command_prompt", "cmd_prompt"]).is_some();
    (!has_own_prompt && !options.contains("EXPECT")).then(|| {
        parameters.defect(
            index,
            "overrides the default options, which set the shell prompt: the agent will time out waiting for that prompt"
                .to_owned(),
            "remove `ssh_options`, and put the options in `/root/.ssh/config` on every node"
                .to_owned(),
        )
    })
}

/// Reports `inet4_only` or `inet6_only` (ssh's `-4` and `-6`) if it excludes the host's address.
fn check_forced_ip_family(parameters: Parameters<'_>) -> Option<Defect> {
    let (_, host) = parameters.find(&["ip", "ipaddr"])?;
    let flag = match host.parse().ok()? {
        IpAddr::V4(_) => "inet6_only",
        IpAddr::V6(_) => "inet4_only",
    };
    let (index, value) = parameters.find(&[flag])?;
    let is_on = ["1", "yes", "on", "true"].contains(&&*value.to_ascii_lowercase());
    is_on.then(|| {
        let problem =
            "forces the wrong IP version for the host's address, so the agent cannot connect";
        parameters.defect(index, problem.to_owned(), format!("remove `{flag}`"))
    })
}

fn check_multicast_family(parameters: Parameters<'_>) -> Option<Defect> {
    let (_, address) = parameters.find(&["multicast_address"])?;
    let (index, family) = parameters.find(&["ip_family"])?;
    let (right, wrong) = match address.parse().ok()? {
        IpAddr::V4(_) => ("ipv4", "ipv6"),
        IpAddr::V6(_) => ("ipv6", "ipv4"),
    };
    family.eq_ignore_ascii_case(wrong).then(|| {
        let problem = "does not match `multicast_address`: the agent cannot send a request";
        let defect = parameters.defect(
            index,
            problem.to_owned(),
            format!("set `ip_family={right}`"),
        );
        defect.with_replacement(right)
    })
}

/// Reports a domain given under more than one of its three parameter names. The fence-virt agents reject that even if
/// the values are equal.
fn check_repeated_domain(agent: &str, parameters: Parameters<'_>) -> Option<Defect> {
    let names = parameters.0.iter().map(|(name, _)| *name).enumerate();
    let mut domains = names
        .filter(|(_, name)| facts::connection_type(agent, name) == Some(ConnectionType::Domain));
    let ((_, first), (index, second)) = (domains.next()?, domains.next()?);
    Some(parameters.defect(
        index,
        format!("conflicts with `{first}`: both set the domain, so the agent refuses every action"),
        format!("remove `{second}`"),
    ))
}
