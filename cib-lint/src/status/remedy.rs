//! The steps that remove a cause, and the edits that simulate them.

mod maintenance;

use cib_model::change::{Action, Change, ChangeTarget, Commands};
use cib_model::cib::{Attr, ElementSpans, Location, Setting};
use cib_model::cluster::{FailureBan, MissingTicket, NodeKind, SlowOperation};
use cib_model::internal::{cannot_join, is_drbd_constraint, is_in_membership};
use cib_model::text::{Edit, Language, quote_value, shell_word};
use cib_rules::internal::{
    PROBE_ADVICE, Retry, absent_node_advice, confirmation_advice, failed_fencing_advice,
    split_warning,
};

use super::fencing::{DeviceFault, Outlook, describe_fenced};
use super::snapshot::{Service, Snapshot};
use super::wording::names;
use crate::conditions::is_manual;

/// The next step for the administrator.
#[derive(Debug, Clone, Default)]
pub(super) struct Remedy {
    pub(super) advice: String,
    pub(super) commands: Vec<String>,
    /// Changes to the CIB that have the same result as the commands, to simulate them.
    pub(super) edits: Vec<Edit>,
    /// What the commands cause, if it is not simulated.
    pub(super) effect: Option<String>,
}

impl Remedy {
    /// Returns a step without a command.
    pub(super) fn advice(advice: impl Into<String>) -> Self {
        Self {
            advice: advice.into(),
            ..Self::default()
        }
    }

    fn new(
        advice: impl Into<String>,
        commands: impl IntoIterator<Item = String>,
        edits: impl IntoIterator<Item = Edit>,
    ) -> Self {
        Self {
            commands: Vec::from_iter(commands),
            edits: Vec::from_iter(edits),
            ..Self::advice(advice)
        }
    }

    fn with_effect(advice: impl Into<String>, command: String, effect: String) -> Self {
        Self {
            commands: vec![command],
            effect: Some(effect),
            ..Self::advice(advice)
        }
    }
}

fn removal(element: ElementSpans) -> Edit {
    Edit {
        span: element.whole,
        text: String::new(),
    }
}

fn replacement(setting: Setting<'_>, value: &str) -> Edit {
    Edit {
        span: setting.value.span(),
        text: value.to_owned(),
    }
}

/// Creates the remedies for one cluster and tool.
pub(super) struct Remedies<'s, 'v> {
    pub(super) snapshot: &'s Snapshot<'v>,
    pub(super) commands: Commands<'v, 'v>,
}

impl<'v> Remedies<'_, 'v> {
    /// Returns the id to clean up or probe. The implicit resources of a bundle need the id of the bundle.
    fn target(&self, service: &Service<'v>) -> &'v str {
        let outermost = self.snapshot.cluster.outermost(service.resource);
        if outermost.kind() == "bundle" {
            outermost.id()
        } else {
            service.id()
        }
    }

    /// Clears the failures of a service. The simulation assumes that a failed instance is then found stopped.
    pub(super) fn cleanup(&self, service: &Service<'v>, advice: &str) -> Remedy {
        let mut edits = Vec::new();
        for failure in &service.failures {
            let mut working = self.snapshot.working(service).chain(&service.parts);
            if working.any(|instance| {
                (instance.resource, instance.node) == (failure.resource, failure.node)
                    && instance.failure.is_none()
            }) {
                edits.push(removal(failure.failure.operation.place));
            } else {
                edits.push(removal(failure.history.place));
            }
        }

        let own = self.snapshot.service_of(service.id());
        for count in self.snapshot.cluster.fail_counts() {
            if self.snapshot.service_of(count.resource) == own {
                edits.extend(count.pairs.iter().map(|it| removal(it.place)));
            }
        }

        // A cleanup ignores a failed probe that has no fail count.
        let mut failures = service.failures.iter();
        let action = if failures.any(|it| it.is_masked_probe && it.ban != FailureBan::Nowhere) {
            Action::Refresh
        } else {
            Action::Cleanup
        };
        let command = self.commands.action(action, self.target(service));
        if service.is_fence_device()
            && let Some(last) = service.last_failure()
        {
            let advice = format!(
                "to find the cause, {PROBE_ADVICE} on {}; {advice}",
                quote_value(last.node)
            );
            return Remedy::new(advice, [command], edits);
        }
        Remedy::new(advice, [command], edits)
    }

    /// Makes Pacemaker probe a resource again.
    pub(super) fn refresh(&self, id: &str, advice: &str) -> Remedy {
        let effect = "Pacemaker then checks on each node whether it runs".to_owned();
        Remedy::with_effect(advice, self.commands.action(Action::Refresh, id), effect)
    }

    /// Removes the constraints that manual bans and moves have left for the resources of `bans`.
    pub(super) fn clear(&self, bans: &[&Location<'_>]) -> Remedy {
        let mut resources: Vec<_> = bans
            .iter()
            .filter_map(|it| it.rsc.as_ref())
            .map(Attr::as_str)
            .collect();
        resources.sort_unstable();
        resources.dedup();
        let cleared = self.snapshot.cluster.cib.locations().filter(|location| {
            let resource = location.rsc.as_ref();
            is_manual(location) && resource.is_some_and(|it| resources.contains(&it.as_str()))
        });
        let edits = cleared.map(|it| removal(it.place));
        let command = |resource: &&str| self.commands.action(Action::Clear, resource);
        let advice = "if the ban is no longer needed, run";
        Remedy::new(advice, resources.iter().map(command), edits)
    }

    pub(super) fn remove_location(&self, location: &Location<'_>) -> Option<Remedy> {
        let id = location.id.as_ref()?.as_str().to_owned();
        if is_drbd_constraint(&id) {
            return Some(Remedy::advice(
                "restore the replication: DRBD removes this constraint after the resync",
            ));
        }
        let command = self
            .commands
            .with_fallback(&Change::RemoveConstraint { id })?;
        let advice = "change the constraint or, if it is no longer needed, run";
        Some(Remedy::new(advice, [command], [removal(location.place)]))
    }

    /// Reverts `target-role`, `is-managed` or `maintenance` on the resource that sets it.
    pub(super) fn revert_meta(
        &self,
        service: &Service<'v>,
        setting: Setting<'v>,
        advice: &str,
    ) -> Remedy {
        let cluster = self.snapshot.cluster;
        let holder = self.snapshot.holder_of(service, setting);
        let value = match setting.name {
            "target-role" => "Started",
            "is-managed" => "true",
            _ => "false",
        };
        // A value from the resource defaults is overridden, not changed.
        let outermost = cluster.outermost(service.resource);
        let among = ChangeTarget::MetaAttributes(holder.unwrap_or(&outermost).id().to_owned());
        // For these removals, crm and pcs have commands of their own, such as `pcs resource enable`.
        let unset = holder.filter(|_| setting.name != "maintenance");
        let unset = unset.map(|_| Change::unset(among.clone(), setting.name));
        let set = Change::set(among, setting.name, value);
        let command = unset.and_then(|change| self.commands.of(&[change]));
        let command = command.or_else(|| self.commands.with_fallback(&set));
        Remedy::new(advice, command, holder.map(|_| replacement(setting, value)))
    }

    /// Sets a cluster option to false.
    pub(super) fn switch_off(&self, option: Setting<'_>, advice: &str) -> Remedy {
        let change = Change::set(ChangeTarget::ClusterOptions, option.name, "false");
        let command = self.commands.with_fallback(&change);
        Remedy::new(advice, command, [replacement(option, "false")])
    }

    /// Removes the attribute `standby` or `maintenance` from nodes.
    pub(super) fn resume_nodes(&self, nodes: &[(&str, Setting<'_>)]) -> Remedy {
        let status = self.snapshot.cluster.cib.status.as_ref();
        let commands = nodes.iter().filter_map(|&(node, setting)| {
            let start = setting.pair.place.whole.start() as usize;
            if status.is_some_and(|it| it.place.whole.range().contains(&start)) {
                let action = Action::RemoveTransient(setting.name);
                return Some(self.commands.action(action, node));
            }
            let change = Change::unset(ChangeTarget::NodeAttributes(node.to_owned()), setting.name);
            self.commands.with_fallback(&change)
        });
        let edits = nodes.iter().map(|(_, it)| removal(it.pair.place));
        let advice = format!(
            "when the work on {} is done, run",
            names(nodes.iter().map(|(node, _)| node))
        );
        Remedy::new(advice, commands, edits)
    }

    /// Starts the cluster on nodes that are offline.
    pub(super) fn start_nodes(&self, nodes: &[&str]) -> Remedy {
        let warning = split_warning(self.snapshot.cluster, nodes);
        let mut advice = match (&warning, self.commands.language()) {
            (None, Language::Pcs) => "to start the cluster there, run".to_owned(),
            (None, _) => format!("on {}, run", names(nodes)),
            (Some(warning), Language::Pcs) => {
                format!("{warning}; if the cluster is stopped there, run")
            }
            (Some(warning), _) => {
                format!(
                    "{warning}; if the cluster is only stopped there, then on {}, run",
                    names(nodes)
                )
            }
        };
        // After a split, the fenced node boots and runs the cluster, but cannot reach this side.
        if warning.is_none()
            && let Some(fenced) = describe_fenced(self.snapshot, nodes)
        {
            advice = format!(
                "{fenced}: if the cluster already runs there, check the network; otherwise, {advice}"
            );
        }
        let effect = "Pacemaker then starts what can run".to_owned();
        Remedy::with_effect(advice, self.commands.start_cluster(nodes), effect)
    }

    pub(super) fn grant(&self, missing: &MissingTicket<'_, '_>) -> Remedy {
        let (advice, action) = if missing.is_in_standby {
            let advice = "if this site should use the ticket, run";
            (advice.to_owned(), Action::ActivateTicket)
        } else {
            let booth = quote_value(&format!("booth grant {}", shell_word(missing.ticket)));
            let advice = format!(
                "if this site should have the ticket, use {booth}; without booth, make sure that no other site has it, then run"
            );
            (advice, Action::GrantTicket)
        };
        // Having the ticket is the same as not needing it.
        let constraints = self.snapshot.cluster.cib.tickets();
        let constraints =
            constraints.filter(|it| it.ticket.as_ref().map(Attr::as_str) == Some(missing.ticket));
        let command = self.commands.action(action, missing.ticket);
        Remedy::new(advice, [command], constraints.map(|it| removal(it.place)))
    }

    /// Completes the fencing of a node.
    pub(super) fn fence(&self, name: &str, outlook: &Outlook<'_>) -> Option<Remedy> {
        let cluster = self.snapshot.cluster;
        cluster.node(name).filter(|it| it.kind != NodeKind::Guest)?;
        if cannot_join(cluster, name) {
            return Some(Remedy::advice(&*absent_node_advice(cluster, name)));
        }

        let quoted = quote_value(name);
        let executor = outlook.failed.first().and_then(|it| it.executor.as_deref());
        let repair = match (&outlook.fault, executor) {
            _ if cluster.lacks_fencing() => {
                let advice = format!("add a fence device; Pacemaker then fences {quoted}");
                return Some(Remedy::advice(advice));
            }
            (Some(DeviceFault::Missing | DeviceFault::Disabled(_)), _) => {
                let is_lost = cluster
                    .node(name)
                    .is_some_and(|it| it.kind == NodeKind::Member)
                    && !is_in_membership(cluster, name);
                return Some(Remedy::advice(if is_lost {
                    absent_node_advice(cluster, name).into_string()
                } else {
                    confirmation_advice(cluster, name)
                }));
            }
            (_, Some(node)) => format!(
                "on {}, {PROBE_ADVICE} or read the messages of `pacemaker-fenced` in the system log; fix the cause",
                quote_value(node)
            ),
            (Some(DeviceFault::Failed(_)), _) => {
                format!("{PROBE_ADVICE}, repair the fence device")
            }
            _ if !outlook.failed.is_empty() => {
                format!("{PROBE_ADVICE}, fix the cause")
            }
            _ if outlook.is_pending => {
                "wait; if the attempt does not finish, check the fence device".to_owned()
            }
            _ => format!(
                "wait until {quoted} is fenced; if fencing stalls, check `stonith_admin --history {} --verbose`, fix the cause",
                shell_word(name)
            ),
        };
        let Some(retry) = Retry::new(cluster, name) else {
            return Some(Remedy::advice(&*failed_fencing_advice(cluster, name)));
        };
        let advice = format!("{repair}, then {}run", retry.preparation);
        let effect = format!("this reboots {quoted}; {}", retry.fallback);
        let fence = self.commands.action(Action::Fence, name);
        Some(Remedy::with_effect(advice, fence, effect))
    }

    pub(super) fn raise_timeout(&self, slow: &SlowOperation<'_>) -> Remedy {
        let timeout = slow.safe_timeout().to_string();
        let operation = slow.configured;
        let change = operation.map(|it| Change::operation(it, "timeout", &*timeout));
        let command = change.and_then(|it| self.commands.with_fallback(&it));
        let advice = format!("find out why it is slow, or raise the timeout to {timeout}");
        Remedy::new(advice, command, [])
    }
}
