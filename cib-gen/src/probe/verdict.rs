//! Turns the planned devices into the checks of cib-lint's probe, and their results into a verdict for each guest.

use std::sync::Arc;

use cib_lint::probe::{Check, Claims, Machine, ObstacleKind, Power, Query, examine};
use cib_model::{Cib, Cluster, SourceFile, parse};

use super::placement::{self, MISSING};
use super::{Obstacle, Reply, Subject, find_reply, second_level_settings};
use crate::agent::Agent;
use crate::base::status::is_online;
use crate::generate::document::render_standalone_cib;
use crate::plan::{Device, Plan, Target};
use crate::spec::Spec;

/// The start of the problem of a guest whose device cannot be probed.
pub(crate) const NOT_CHECKED: &str = "not checked: ";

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

/// The result of one check.
pub(crate) type Examined = Result<Machine, cib_lint::probe::Obstacle>;

/// The checks for the devices of a plan.
pub(crate) struct PlannedChecks<'p> {
    spec: &'p Spec,
    pub(crate) checks: Vec<Check>,
    /// The purpose of each check, in the same order.
    purposes: Vec<Purpose<'p>>,
}

/// The guest and the device of a check.
struct Purpose<'p> {
    guest_at: usize,
    device_at: usize,
    device: &'p Device,
    /// The guest's domain, or `None` for a second-level device.
    target: Option<&'p Target>,
}

/// Evaluates all replies, and returns one verdict per guest in the order of the specification.
pub fn verdicts(spec: &Spec, plan: &Plan, replies: &[(Subject, Reply)]) -> Vec<Verdict> {
    let mut planned = PlannedChecks::new(spec, plan, None);
    let mut results = Vec::new();
    for (check, purpose) in planned.checks.iter_mut().zip(&planned.purposes) {
        let guest = &spec.guests()[purpose.guest_at];
        // The caller has asked libvirt through the URI of the specification.
        check.libvirt_uri = Some(spec.hypervisor_of(guest).uri.clone());
        let subject = |query| match query {
            Query::Status if purpose.target.is_none() => {
                Some(Subject::SecondLevel(purpose.device_at))
            }
            _ if purpose.target.is_none() => None,
            Query::Status => Some(Subject::Status(purpose.guest_at)),
            Query::Domain => Some(Subject::Domain(purpose.guest_at)),
            Query::Domains => Some(Subject::Hypervisor(guest.hypervisor)),
            Query::Connection | Query::List => Some(Subject::Device(purpose.device_at)),
            _ => None,
        };
        results.push(examine(check, &mut |query, _| {
            find_reply(replies, subject(query)?).map(Reply::to_shared)
        }));
    }
    planned.verdicts(&results, None)
}

impl<'p> PlannedChecks<'p> {
    /// Reads the devices as a cluster would, so that each agent gets what the fencer will pass to it.
    ///
    /// No remedy suggests a domain that the plan or the `existing` cluster uses.
    pub(crate) fn new(spec: &'p Spec, plan: &'p Plan, existing: Option<&Cluster<'_>>) -> Self {
        let mut planned = Self {
            spec,
            checks: Vec::new(),
            purposes: Vec::new(),
        };
        let source = SourceFile::new("the plan", render_standalone_cib(plan));
        let Ok(parsed) = parse(&source) else {
            return planned;
        };

        let cluster = Cluster::new(&parsed, Some(plan.version));
        let mut claims = Claims::of(&cluster);
        if let Some(existing) = existing {
            claims.add(existing);
        }
        let claims = Arc::new(claims);

        for (guest_at, guest) in spec.guests().iter().enumerate() {
            let first = plan.first_level_device(guest);
            let first = first.map(|(at, device, target)| (at, device, Some(target)));
            let mut devices = plan.devices.iter().enumerate();

            let second =
                devices.find(|(_, device)| second_level_settings(spec, guest, device).is_some());
            let second = second.map(|(at, device)| (at, device, None));
            for (device_at, device, target) in first.into_iter().chain(second) {
                if let Some(resolved) = cluster.fence_device(&device.id) {
                    let node = target.map_or(&guest.node, |target| &target.node);
                    let mut check = Check::new(&cluster, resolved, node);
                    check.claims = Some(Arc::clone(&claims));
                    planned.checks.push(check);
                    planned.purposes.push(Purpose {
                        guest_at,
                        device_at,
                        device,
                        target,
                    });
                }
            }
        }
        planned
    }

    /// Evaluates the results, which are in the order of the checks. `cib` shows which nodes are online.
    pub(crate) fn verdicts(&self, results: &[Examined], cib: Option<&Cib<'_>>) -> Vec<Verdict> {
        let mut verdicts: Vec<Verdict> = Vec::new();
        for ((check, purpose), result) in self.checks.iter().zip(&self.purposes).zip(results) {
            if let Some(target) = purpose.target {
                verdicts.push(self.first_level(check, purpose, target, result));
            } else if let Some(verdict) = verdicts.last_mut() {
                let is_online = cib.and_then(|cib| is_online(cib, &verdict.node));
                verdict.second_level = match result {
                    Ok(machine) if machine.power == Power::Off && is_online == Some(true) => {
                        Some(obstacle(&machine.contradiction(check)))
                    }
                    Ok(_) => None,
                    Err(error) => Some(obstacle(error)),
                };
            }
        }

        for guest in self.spec.distinct_guests().filter(|guest| guest.migrates) {
            placement::join_hypervisors(&mut verdicts, &guest.node);
        }
        verdicts
    }

    fn first_level(
        &self,
        check: &Check,
        purpose: &Purpose<'_>,
        target: &Target,
        result: &Examined,
    ) -> Verdict {
        let mut verdict = Verdict {
            node: target.node.clone(),
            domain: target.domain.clone(),
            device: purpose.device.id.clone(),
            state: None,
            problem: None,
            second_level: None,
            unknown: None,
        };
        let machine = match result {
            Ok(machine) => machine,
            Err(error) => {
                verdict.problem = Some(obstacle(error));
                return verdict;
            }
        };
        if self.spec.guests()[purpose.guest_at].migrates {
            // Fencing never starts this domain, so it may be transient, and missing on some hypervisors.
            verdict.state = Some(match machine.power {
                Power::Missing => MISSING.to_owned(),
                Power::On => "running".to_owned(),
                _ => machine.state.clone(),
            });
            return verdict;
        }

        if machine.power == Power::Missing {
            verdict.problem = Some(Obstacle::new(
                format!("the hypervisor has no domain `{}`", target.domain),
                "correct the domain or the hypervisor of the guest",
            ));
        } else if let Err(error) = machine
            .require_persistent(check)
            .and_then(|()| machine.require_fresh_boot(check))
        {
            verdict.problem = Some(obstacle(&error));
        } else {
            verdict.state = Some(machine.state.clone());
            verdict.unknown = machine.is_persistent.is_none().then(|| {
                let reason = match purpose.device.guest_agent() {
                    _ if machine.lacks_virsh => "`virsh` is not installed on this node",
                    Some(Agent::Virsh) => "`virsh` on this node cannot reach libvirt",
                    _ => "only libvirt on the hypervisor knows this",
                };
                format!("not checked whether the domain is persistent: {reason}")
            });
        }
        verdict
    }
}

fn obstacle(shared: &cib_lint::probe::Obstacle) -> Obstacle {
    let start = match shared.kind {
        ObstacleKind::NotChecked => NOT_CHECKED,
        _ => "",
    };
    Obstacle {
        says: format!("{start}{}", shared.message),
        help: shared.help.clone(),
    }
}
