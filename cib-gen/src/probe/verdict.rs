//! Evaluates the replies of the checks for each guest.

use cib_model::internal::suggest_name;
use cib_model::libvirt::{is_readable_uuid, same_uuid};

use super::diagnose::{CheckKind, Obstacle, diagnose_failure};
use super::placement::{self, MISSING};
use super::{Reply, Subject, find_reply, second_level_settings};
use crate::agent::Agent;
use crate::diagnostic::text::quoted_list;
use crate::plan::{Device, Plan, Target};
use crate::spec::{Guest, Spec};

/// The probe's result for one guest: whether this node can fence it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Verdict {
    /// The guest's node name.
    pub node: String,
    /// The name or UUID of the libvirt domain.
    pub domain: String,
    /// The id of the guest's fence device.
    pub device: String,
    /// The domain's state, such as `running`, if known.
    pub state: Option<String>,
    /// The reason why the guest cannot be fenced, or `None` if it can.
    pub problem: Option<Obstacle>,
    /// The reason why the second-level device fails, if there is one and it does.
    pub second_level: Option<Obstacle>,
    /// A description of a non-essential check that could not be done.
    pub unknown: Option<String>,
}

/// Evaluates all replies, and returns one verdict per guest in the order of the specification.
pub fn verdicts(spec: &Spec, plan: &Plan, replies: &[(Subject, Reply)]) -> Vec<Verdict> {
    let guests = spec.guests().iter().enumerate();
    let asked = guests.filter_map(|(at, guest)| {
        let (device_at, device, target) = plan.first_level_device(guest)?;
        Some(GuestReplies {
            spec,
            plan,
            guest,
            guest_at: at,
            device,
            device_at,
            target,
            replies,
        })
    });
    let mut verdicts: Vec<_> = asked.map(|asked| asked.verdict()).collect();
    for guest in spec.distinct_guests().filter(|guest| guest.migrates) {
        placement::join_hypervisors(&mut verdicts, &guest.node);
    }
    verdicts
}

/// A guest with its device and the replies of all checks.
struct GuestReplies<'a> {
    spec: &'a Spec,
    plan: &'a Plan,
    guest: &'a Guest,
    guest_at: usize,
    device: &'a Device,
    device_at: usize,
    target: &'a Target,
    replies: &'a [(Subject, Reply)],
}

/// The relevant fields of `virsh dominfo`.
struct Domain {
    state: String,
    persistent: bool,
}

impl GuestReplies<'_> {
    fn verdict(&self) -> Verdict {
        let judged = match self.device.guest_agent() {
            Some(Agent::Libvirt) | None => self.check_libvirt(),
            Some(Agent::Virsh) => self.check_virsh(),
            Some(Agent::Xvm | Agent::Virt) => self.check_virtd(),
        };
        let (state, problem, unknown) = match judged {
            Ok((state, unknown)) => (state, None, unknown),
            Err(problem) => (None, Some(problem), None),
        };
        Verdict {
            node: self.target.node.clone(),
            domain: self.target.domain.clone(),
            device: self.device.id.clone(),
            state,
            problem,
            second_level: self.second_level_obstacle(),
            unknown,
        }
    }

    /// Returns the problem, if any, with reaching the device that fences the guest's hypervisor.
    fn second_level_obstacle(&self) -> Option<Obstacle> {
        let devices = self.plan.devices.iter().enumerate();
        let mut devices = devices
            .filter(|(_, device)| second_level_settings(self.spec, self.guest, device).is_some());
        let (at, device) = devices.next()?;
        let reply = self.reply(Subject::SecondLevel(at));
        // Exit status 2 means that the machine is off, so the agent did reach it.
        let reached = matches!(
            reply,
            Some(Reply::Ended {
                code: Some(0 | 2),
                ..
            })
        );
        (!reached).then(|| diagnose_failure(reply, CheckKind::Board, self.uri(), device))
    }

    /// Evaluates `external/libvirt`: the connection, the domain and the device must all work from this node.
    fn check_libvirt(&self) -> Result<(Option<String>, Option<String>), Obstacle> {
        self.domain_list_output()?;
        let domain = self.domain_info()?;
        let device = self.reply(Subject::Device(self.device_at));
        if device.is_some_and(|reply| reply.stdout_if_successful().is_none()) {
            return Err(self.diagnose_reply(device, CheckKind::Glue));
        }
        Ok((Some(domain.state), None))
    }

    /// Evaluates `fence_virsh`: the agent reports the power state, and libvirt, if reachable, whether the domain is
    /// persistent.
    fn check_virsh(&self) -> Result<(Option<String>, Option<String>), Obstacle> {
        let state = self.power_state()?;
        if self.guest.migrates {
            // The agent reports a missing domain as off. Fencing never starts the domain, so it may be transient.
            let is_missing = self.is_domain_missing() && state.as_deref() != Some("running");
            return Ok((
                if is_missing {
                    Some(MISSING.to_owned())
                } else {
                    state
                },
                None,
            ));
        }
        if self.domain_list_output().is_ok() {
            let domain = self.domain_info()?;
            return Ok((Some(domain.state), None));
        }
        let unknown = "not checked whether the domain is persistent: `virsh` on this node cannot reach libvirt";
        Ok((state, Some(unknown.to_owned())))
    }

    /// Evaluates `fence_xvm` and `fence_virt`: `fence_virtd` must list the domain.
    fn check_virtd(&self) -> Result<(Option<String>, Option<String>), Obstacle> {
        let list = self.reply(Subject::Device(self.device_at));
        let Some(seen) = list.and_then(Reply::stdout_if_successful) else {
            return Err(self.diagnose_reply(list, CheckKind::Virtd));
        };
        // Each line is `NAME UUID STATE`. The agent's `status` is useless here: it reports OFF for a missing domain.
        let lines = seen.lines();
        let lines: Vec<Vec<_>> = lines
            .map(|line| line.split_whitespace().collect())
            .collect();
        let is_own = |words: &&Vec<&str>| {
            let mut names = words.iter().take(2);
            names.any(|name| identifies_domain(name, &self.target.domain))
        };
        let Some(own) = lines.iter().find(is_own) else {
            let names = lines.iter().filter_map(|words| words.first().copied());
            return Err(self.missing_domain_obstacle("`fence_virtd`", &names.collect::<Vec<_>>()));
        };
        let state = own.get(2).map(|state| (*state).to_owned());
        let unknown = "not checked whether the domain is persistent: only libvirt on the hypervisor knows this";
        Ok((state, Some(unknown.to_owned())))
    }

    fn domain_list_output(&self) -> Result<&str, Obstacle> {
        let reply = self.reply(Subject::Hypervisor(self.guest.hypervisor));
        reply
            .and_then(Reply::stdout_if_successful)
            .ok_or_else(|| self.diagnose_reply(reply, CheckKind::Libvirt))
    }

    fn is_domain_missing(&self) -> bool {
        let reply = self.reply(Subject::Domain(self.guest_at));
        matches!(reply, Some(Reply::Ended { stderr, .. }) if stderr.contains("failed to get domain"))
    }

    /// Returns libvirt's information about the domain. Fails if the domain is missing or transient.
    fn domain_info(&self) -> Result<Domain, Obstacle> {
        let reply = self.reply(Subject::Domain(self.guest_at));
        let Some(info) = reply.and_then(dominfo_output) else {
            if self.is_domain_missing() {
                let names = self
                    .domain_list_output()?
                    .lines()
                    .filter(|name| !name.is_empty());
                let uri = format!("`{}`", self.uri());
                return Err(self.missing_domain_obstacle(&uri, &names.collect::<Vec<_>>()));
            }
            return Err(self.diagnose_reply(reply, CheckKind::Libvirt));
        };
        let domain = Domain {
            state: dominfo_field(info, "State")
                .unwrap_or("state unknown")
                .to_owned(),
            persistent: dominfo_field(info, "Persistent") != Some("no"),
        };
        if domain.persistent {
            return Ok(domain);
        }
        let name = &self.target.domain;
        Err(Obstacle::new(
            format!("the domain `{name}` is transient: it cannot be started again after a stop"),
            format!(
                "on the hypervisor, run `virsh dumpxml {name} > {name}.xml` and `virsh define {name}.xml`"
            ),
        ))
    }

    /// Returns the power state from the fence agent's exit status: 0 is on, 2 is off.
    fn power_state(&self) -> Result<Option<String>, Obstacle> {
        let reply = self.reply(Subject::Status(self.guest_at));
        match reply {
            Some(Reply::Ended { code: Some(0), .. }) => Ok(Some("running".to_owned())),
            Some(Reply::Ended { code: Some(2), .. }) => Ok(Some("shut off".to_owned())),
            _ => Err(self.diagnose_reply(reply, CheckKind::Virsh)),
        }
    }

    fn missing_domain_obstacle(&self, place: &str, names: &[&str]) -> Obstacle {
        let name = &self.target.domain;
        let help = match suggest_name(name, names.iter().copied()) {
            Some(meant) => format!("did you mean `{meant}`? Domain names are case-sensitive"),
            None if names.is_empty() => {
                "check the host and the driver in the URI: this hypervisor has no domains"
                    .to_owned()
            }
            None => format!("use one of the existing domains: {}", quoted_list(names)),
        };
        Obstacle::new(format!("{place} has no domain `{name}`"), help)
    }

    fn diagnose_reply(&self, reply: Option<&Reply>, way: CheckKind) -> Obstacle {
        diagnose_failure(reply, way, self.uri(), self.device)
    }

    fn reply(&self, subject: Subject) -> Option<&Reply> {
        find_reply(self.replies, subject)
    }

    fn uri(&self) -> &str {
        &self.spec.hypervisor_of(self.guest).uri
    }
}

/// Whether a listed name or UUID identifies the domain.
fn identifies_domain(name: &str, domain: &str) -> bool {
    name == domain || is_readable_uuid(domain) && same_uuid(name, domain)
}

/// Returns the output of `virsh dominfo`, even if it fails after the relevant fields. For a running container, libvirt
/// can refuse the last of them, the security label, with "Init pid is not yet available".
fn dominfo_output(reply: &Reply) -> Option<&str> {
    match reply {
        Reply::Ended { stdout, .. }
            if dominfo_field(stdout, "State").is_some()
                && matches!(dominfo_field(stdout, "Persistent"), Some("yes" | "no")) =>
        {
            Some(stdout)
        }
        _ => reply.stdout_if_successful(),
    }
}

/// Returns the value of a field in the output of `virsh dominfo`.
fn dominfo_field<'t>(info: &'t str, name: &str) -> Option<&'t str> {
    let mut pairs = info.lines().filter_map(|line| line.split_once(':'));
    pairs
        .find(|(own, _)| *own == name)
        .map(|(_, value)| value.trim())
}

#[cfg(test)]
mod tests {
    use super::{Reply, dominfo_output};

    #[test]
    fn failed_dominfo_counts_only_with_both_fields() {
        let failed = |stdout: &str| Reply::Ended {
            code: Some(1),
            stdout: stdout.to_owned(),
            stderr: String::new(),
        };
        assert!(dominfo_output(&failed("State: running\nPersistent: yes\n")).is_some());
        assert!(dominfo_output(&failed("State: running\nPersistent: unknown\n")).is_none());
        assert!(dominfo_output(&failed("Persistent: yes\n")).is_none());
    }
}
