//! Selects the checks with which one node of a running cluster probes the fencing of the others.

use std::collections::BTreeSet;
use std::sync::Arc;

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, FenceDevice, FencingStep, NodeKind, StepDevice, WATCHDOG};
use cib_model::facts::Through;
use cib_model::internal::{ExpiredBan, lingering_bans};
use cib_model::text::quote_value;

use super::check::{Check, HostCheck};
use super::claims::Claims;
use super::configured::{usable_device, watchdog};
use super::levels::{self, Attempt, Finding, Level, OwnNode};
use super::machine::Machine;
use super::obstacle::{Obstacle, ObstacleKind};
use super::report::{ProbeReport, ProbedNode};
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::system::cibsecret::{self, SecretError};
use crate::system::{fencer, identity, live_cib};

/// A function that runs checks, and returns their results in the same order.
pub(crate) type RunChecks<'r> = &'r dyn Fn(&[Check]) -> Vec<Result<Machine, Obstacle>>;

/// Probes the fencing of each node from this one, and updates their verdicts. `cluster` must be the one that runs here.
pub(crate) fn probe(
    cluster: &Cluster<'_>,
    verdicts: &mut [NodeVerdict],
    run: RunChecks<'_>,
) -> Result<ProbeReport, String> {
    if live_cib::is_other() {
        return Err("--probe needs the running cluster of this machine; unset CIB_file, CIB_shadow and CIB_port".into());
    }

    let name = identity::node_name()
        .ok_or("--probe needs the name of this node, but `crm_node --name` fails")?;
    let Some(probe) = Probe::new(cluster, &name) else {
        let name = quote_value(&name);
        return Err(format!(
            "--probe must run on a cluster node, and {name} is not one"
        ));
    };

    let mut report = probe.report(&run(&probe.checks));
    super::verdicts::reconcile(cluster, &mut report, verdicts);
    Ok(report)
}

/// The checks for a running cluster, before they have run.
struct Probe<'v, 'c> {
    cluster: &'v Cluster<'c>,
    this_node: &'v ClusterNode<'c>,
    /// The devices that the fencer of this node has, if it answers.
    registered: Option<BTreeSet<String>>,
    own_uuid: Option<String>,
    claims: Arc<Claims>,
    checks: Vec<Check>,
    targets: Vec<Target<'v, 'c>>,
}

/// A node, with the plan for each device in each of its steps.
struct Target<'v, 'c> {
    node: &'v ClusterNode<'c>,
    steps: Vec<(FencingStep<'v, 'c>, Vec<Plan>)>,
}

enum Plan {
    /// The index of the check to run.
    Run(usize),
    /// The result, which is known without asking the device.
    Known(Finding),
}

impl<'v, 'c> Probe<'v, 'c> {
    /// Selects the checks for this node. Returns `None` unless it is a cluster node, since no other runs fence devices.
    fn new(cluster: &'v Cluster<'c>, this_node: &str) -> Option<Self> {
        let this_node = cluster
            .node(this_node)
            .filter(|it| it.kind == NodeKind::Member)?;
        let mut probe = Self {
            cluster,
            this_node,
            registered: fencer::registered_devices(),
            own_uuid: identity::uuid(),
            claims: Arc::new(Claims::of(cluster)),
            checks: Vec::new(),
            targets: Vec::new(),
        };

        for node in cluster.nodes()? {
            if matches!(node.kind, NodeKind::Member | NodeKind::Remote) {
                probe.add_target(node);
            }
        }
        Some(probe)
    }

    fn add_target(&mut self, node: &'v ClusterNode<'c>) {
        let is_own = node.is_named(&self.this_node.name);
        let mut steps = Vec::new();
        for mut step in self.cluster.fencing_steps(node).unwrap_or_default() {
            // The only question about this node is whether the devices name its domain.
            if is_own {
                step.devices.retain(is_for_libvirt);
            }
            let plans: Vec<_> = step
                .devices
                .iter()
                .map(|it| self.plan(node, &step, it))
                .collect();
            if !plans.is_empty() {
                steps.push((step, plans));
            }
        }

        if !is_own || !steps.is_empty() {
            self.targets.push(Target { node, steps });
        }
    }

    fn plan(
        &mut self,
        node: &ClusterNode<'c>,
        step: &FencingStep<'v, 'c>,
        entry: &StepDevice<'v, 'c>,
    ) -> Plan {
        let known = |obstacle| Plan::Known(Finding::Obstacle(obstacle));
        let device = match usable_device(self.cluster, entry, &node.name) {
            Ok(device) => device,
            Err(obstacle) => return known(obstacle),
        };
        let is_own = node.is_named(&self.this_node.name);
        // After a ban has expired, only the fencer knows whether it has the device.
        let is_banned = self.cluster.may_use(device, self.this_node) == Some(false)
            && self.lingering_ban(device).is_none();
        if !is_own && is_banned {
            return Plan::Known(Finding::Elsewhere);
        }

        let mut check = Check::new(self.cluster, device, &node.name);
        check.claims = Some(Arc::clone(&self.claims));
        if step.level.is_none() && entry.can_fence.is_none() && self.has_one_machine(device, &check)
        {
            let obstacle = Obstacle::not_checked(
                "the device switches one machine, but does not say which node that is",
            );
            return known(obstacle.with_help("name its node in `pcmk_host_list`"));
        }

        let read = |name: &str| cibsecret::read(device.id(), name).map_err(|it| unread(name, &it));
        if let Err(obstacle) = check.fill_in_secrets(read) {
            return known(obstacle);
        }

        self.checks.push(check);
        Plan::Run(self.checks.len() - 1)
    }

    /// Returns whether the agent would report the same machine for any node.
    fn has_one_machine(&self, device: &FenceDevice<'c>, check: &Check) -> bool {
        let is_board = check.through() == Some(Through::Board)
            && check.listing != HostCheck::DynamicList
            && self.cluster.endpoint(device).is_some();
        is_board || self.cluster.fixed_plug(device).is_some()
    }

    /// Builds the report from the results of the checks, which are in the same order.
    fn report(&self, results: &[Result<Machine, Obstacle>]) -> ProbeReport {
        let mut report = ProbeReport {
            from: self.this_node.name.to_string(),
            nodes: Vec::new(),
            notes: Vec::new(),
        };

        for target in &self.targets {
            let levels = self.levels(target, results);
            let name = target.node.name.to_string();
            let is_online = self.is_online(target.node);
            let (result, devices) = if name == report.from {
                let own = OwnNode {
                    is_online,
                    knows_uuid: self.own_uuid.is_some(),
                    has_fallback: self.has_fallback(target.node),
                };
                match levels::combine_own(&levels, own) {
                    Ok(combined) => combined,
                    Err(reason) => {
                        let note = "not checked whether the devices for this node name its domain";
                        report.notes.push(format!("{note}: {reason}"));
                        continue;
                    }
                }
            } else {
                levels::combine(&levels, is_online)
            };
            report.nodes.push(ProbedNode {
                name,
                result,
                devices,
            });
        }

        self.add_notes(&mut report);
        self.redact(&mut report);
        report
    }

    fn levels(
        &self,
        target: &Target<'v, 'c>,
        results: &[Result<Machine, Obstacle>],
    ) -> Vec<Level<'_>> {
        let mut levels = Vec::new();
        for (step, plans) in &target.steps {
            let attempts = step.devices.iter().zip(plans).map(|(entry, plan)| Attempt {
                name: entry.name,
                finding: match plan {
                    Plan::Known(finding) => finding.clone(),
                    Plan::Run(at) => self.finding(entry, &self.checks[*at], &results[*at]),
                },
                check: match plan {
                    Plan::Known(_) => None,
                    Plan::Run(at) => self.checks.get(*at),
                },
            });
            levels.push(Level {
                index: step.index,
                needs_all: step.level.is_some(),
                stops_nothing: step.may_report_false_success(),
                can_stop: !step.devices.iter().all(StepDevice::is_heuristic),
                attempts: attempts.collect(),
            });
        }

        let mut names = levels.iter().flat_map(|it| &it.attempts).map(|it| it.name);
        if self.cluster.is_fenced_by_watchdog(target.node) && !names.any(|it| it == WATCHDOG) {
            levels.push(Level {
                index: None,
                needs_all: true,
                stops_nothing: false,
                can_stop: true,
                attempts: vec![Attempt {
                    name: WATCHDOG,
                    check: None,
                    finding: Finding::Obstacle(watchdog()),
                }],
            });
        }
        levels
    }

    fn finding(
        &self,
        entry: &StepDevice<'v, 'c>,
        check: &Check,
        result: &Result<Machine, Obstacle>,
    ) -> Finding {
        let judge = || {
            // The error of an agent also explains why its device is not registered.
            if result
                .as_ref()
                .err()
                .is_none_or(|obstacle| obstacle.kind == ObstacleKind::NotChecked)
            {
                self.require_registered(entry, check)?;
            }

            let machine = result.clone()?;
            if let Some(uuid) = &self.own_uuid {
                machine.require_identity(check, &self.this_node.name, uuid)?;
            }
            let stays_off = entry.action.as_deref() == Some("off");
            if !stays_off {
                machine.require_fresh_boot(check)?;
            }
            // `fence_virsh` asks for the state after the stop, and `external/libvirt` only starts the domain again.
            let may_vanish = match check.agent.as_str() {
                "fence_virsh" => check
                    .parameter(&["missing_as_off", "missing-as-off"])
                    .is_some(),
                _ => stays_off,
            };
            if !may_vanish {
                machine.require_persistent(check)?;
            }
            Ok(machine)
        };
        judge().map_or_else(Finding::Obstacle, Finding::Machine)
    }

    /// Fails if the fencer of this node lacks a device that it needs against another node.
    fn require_registered(
        &self,
        entry: &StepDevice<'v, 'c>,
        check: &Check,
    ) -> Result<(), Obstacle> {
        let is_missing = self
            .registered
            .as_ref()
            .is_some_and(|ids| !ids.contains(&check.device));
        // Some releases register no device while fencing is disabled.
        if !is_missing
            || self.this_node.is_named(&check.node)
            || self.cluster.fencing_enabled() == Some(false)
        {
            return Ok(());
        }

        let message = "the fencer of this node has not registered the device";
        if let Some(ban) = entry.device.and_then(|device| self.lingering_ban(device)) {
            return Err(Obstacle::failure(message, ban.removal()));
        }
        match entry
            .device
            .and_then(|device| self.cluster.may_use(device, self.this_node))
        {
            Some(true) => Err(Obstacle::failure(
                message,
                "find out with `cib-lint status --live` why the device has not started, and clean up its failures",
            )),
            // A rule may keep it away from this node.
            _ => Err(Obstacle::not_checked(message)),
        }
    }

    /// Returns the expired ban because of which this node may lack a device.
    fn lingering_ban(&self, device: &FenceDevice<'c>) -> Option<ExpiredBan<'c>> {
        let mut bans = lingering_bans(self.cluster, device).into_iter();
        let (_, ban) = bans.find(|(node, _)| node.is_named(&self.this_node.name))?;
        Some(ban)
    }

    /// Returns whether a node may be fenced without any device for libvirt.
    fn has_fallback(&self, node: &ClusterNode<'c>) -> bool {
        let may_stop = |entry: &StepDevice<'_, '_>| {
            !is_for_libvirt(entry) && entry.is_usable() != Some(false) && !entry.stops_nothing()
        };
        let steps = self.cluster.fencing_steps(node).unwrap_or_default();
        self.cluster.is_fenced_by_watchdog(node)
            || steps.iter().any(|step| {
                let needs_libvirt = step.level.is_some() && step.devices.iter().any(is_for_libvirt);
                !needs_libvirt && step.devices.iter().any(may_stop)
            })
    }

    /// Returns whether the node is a member now, which proves that its machine runs.
    fn is_online(&self, node: &ClusterNode<'c>) -> Option<bool> {
        let statuses = self.cluster.node_statuses();
        match statuses.iter().find(|status| node.is_named(status.name)) {
            Some(status) => status.state.is_in_cluster(),
            None => None,
        }
    }

    fn add_notes(&self, report: &mut ProbeReport) {
        if !identity::is_root() {
            report.notes.push(identity::NOT_ROOT.to_owned());
        }
        if self.registered.is_none() {
            report.notes.push("not checked whether the fencer has the devices: `stonith_admin --list-registered` fails".to_owned());
        }
        if self.cluster.fencing_enabled() == Some(false) {
            report
                .notes
                .push("fencing is disabled, so the cluster does not use these devices".to_owned());
        }
    }

    /// Masks the secrets of the whole configuration. Each check has already masked those of its own device.
    fn redact(&self, report: &mut ProbeReport) {
        let secrets = self.cluster.secrets();
        secrets.hide_in_value(&mut report.from);
        for note in &mut report.notes {
            secrets.hide_in_message(note);
        }
        for node in &mut report.nodes {
            secrets.hide_in_value(&mut node.name);
            for device in &mut node.devices {
                secrets.hide_in_value(&mut device.name);
                for text in [&mut device.message].into_iter().chain(&mut device.help) {
                    secrets.hide_in_message(text);
                }
            }
        }
    }
}

fn is_for_libvirt(entry: &StepDevice<'_, '_>) -> bool {
    let known = entry.device.and_then(|device| device.known);
    known.is_some_and(|agent| agent.libvirt)
}

/// Explains why the value that `cibsecret` stores for a parameter is not available.
fn unread(name: &str, error: &SecretError) -> Obstacle {
    let message = format!("the stored secret {} {error}", quote_value(name));
    match error {
        SecretError::Unreadable(_) => {
            Obstacle::new(ObstacleKind::NotChecked, message).with_help("run the probe as root")
        }
        SecretError::Missing | SecretError::Damaged => Obstacle::failure(
            message,
            "run `cibsecret sync` on a node that has the secret",
        ),
    }
}
