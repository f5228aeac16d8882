//! Determines how the cluster recovers a failed resource, from the `on-fail` of its operations.

use super::model::Unit;
use super::outcome::{Event, FailingOperation, InstanceRole, NotKnown};
use crate::cib::Operation;
use crate::cluster::{Cluster, OnFail, ResolvedPrimitive};
use crate::text::Span;
use crate::value::{Duration, Role, Score};

/// The action that the cluster takes when a resource fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Recovery {
    /// The resource restarts, on another node once its fail count reaches `migration-threshold`.
    Restart,
    /// The resource stays on its node and keeps its role.
    Stay,
    /// The resource is stopped, and does not start on any node.
    Stop,
    /// The node is put in standby.
    Standby,
    /// The node is fenced.
    Fence,
    /// The resource is left as it is until an administrator cleans up the failure.
    Block,
}

/// The cluster's reaction to all failures of a resource in one event.
#[derive(Debug, Clone, Copy)]
pub(super) struct Reaction {
    pub(super) recovery: Recovery,
    /// The span of the `on-fail` that selects the recovery.
    pub(super) span: Option<Span>,
    /// Whether the first failed monitor triggers the recovery, without an attempt to restart on the same node.
    pub(super) is_at_once: bool,
    /// Whether the failure counts as a success, because of `on-fail=ignore`.
    pub(super) is_ignored: bool,
    /// The fail count that the resource reaches on its node.
    fail_count: Score,
}

impl Reaction {
    /// Returns the reaction to an event in which a primitive fails in `role`.
    pub(super) fn new<'v>(
        cluster: &'v Cluster<'_>,
        event: &Event<'_>,
        unit: &Unit<'v>,
        role: InstanceRole,
    ) -> Result<Self, NotKnown<'v>> {
        let first_failure = Self {
            recovery: Recovery::Restart,
            span: None,
            is_at_once: false,
            is_ignored: false,
            fail_count: Score::new(1),
        };
        let fail_count = match event {
            // In practice, only a fatal start failure reaches `INFINITY`.
            Event::ResourceKeepsFailing { .. } => {
                Score::new(i64::from(Score::INFINITY.number()) - 1)
            }
            Event::StartFailsOnce { .. }
                if cluster.switched_off("start-failure-is-fatal").is_some() =>
            {
                first_failure.fail_count
            }
            // The controller does not count a failed migration.
            Event::FailsOnce {
                operation: FailingOperation::MigrateTo | FailingOperation::MigrateFrom,
                ..
            } => Score::ZERO,
            Event::FailsOnce { .. } => first_failure.fail_count,
            _ => Score::INFINITY,
        };
        let default = Self {
            fail_count,
            ..first_failure
        };
        let Some(primitive) = cluster
            .resource(unit.id)
            .and_then(|it| cluster.resolved(it))
        else {
            return Ok(default);
        };

        if let Event::FailsOnce { operation, .. } = *event
            && operation != FailingOperation::Monitor
        {
            return default.after_action(
                cluster,
                primitive,
                operation.action(),
                !default.bans(unit),
            );
        }
        if !matches!(event, Event::StartFailsOnce { .. }) {
            let only_monitors_fail = matches!(
                event,
                Event::ResourceKeepsFailing { .. } | Event::FailsOnce { .. }
            );
            // A banned instance is neither restarted on its node nor merely demoted.
            let is_banned = if only_monitors_fail {
                default
            } else {
                first_failure
            }
            .bans(unit);
            let monitor = default.after_monitor(cluster, event, primitive, role, is_banned)?;
            let is_at_once = match monitor.recovery {
                Recovery::Restart => first_failure.bans(unit),
                Recovery::Stop | Recovery::Standby | Recovery::Fence => true,
                Recovery::Stay | Recovery::Block => false,
            };
            if is_at_once || only_monitors_fail || monitor.recovery != Recovery::Restart {
                return Ok(Self {
                    is_at_once,
                    ..monitor
                });
            }
        }
        match default.after_action(cluster, primitive, "start", false)? {
            Self {
                recovery: Recovery::Stay,
                span,
                ..
            } => {
                let reason = format!("a failed start of `{}` is ignored", unit.id);
                Err(NotKnown::new(reason).at(span).of(unit.id))
            }
            reaction => Ok(reaction),
        }
    }

    /// Returns whether the fail count reaches the `migration-threshold` of a resource.
    pub(super) fn bans(self, unit: &Unit<'_>) -> bool {
        unit.recovery
            .threshold
            .is_some_and(|it| it <= self.fail_count)
    }

    /// Applies the `on-fail` of the monitors for a role. Fails if they lead to different recoveries.
    fn after_monitor<'v>(
        self,
        cluster: &'v Cluster<'_>,
        event: &Event<'_>,
        primitive: &'v ResolvedPrimitive<'_>,
        role: InstanceRole,
        is_banned: bool,
    ) -> Result<Self, NotKnown<'v>> {
        let mut monitors = monitors(cluster, primitive, role);
        if let Event::MonitorFails { interval, .. }
        | Event::FailsOnce {
            interval: Some(interval),
            ..
        } = event
            && let Some(&named) = monitors
                .iter()
                .find(|monitor| interval_of(monitor) == Some(*interval))
        {
            monitors = vec![named];
        }

        let mut monitors = monitors.into_iter();
        let may_demote = role == InstanceRole::Promoted && !is_banned;
        let first = self.after(cluster, primitive, ("monitor", monitors.next()), may_demote)?;

        for monitor in monitors {
            if self
                .after(cluster, primitive, ("monitor", Some(monitor)), may_demote)?
                .recovery
                != first.recovery
            {
                let reason = format!("it depends on which monitor of `{}` fails", primitive.id());
                return Err(NotKnown::new(reason).of(primitive.id()));
            }
        }
        Ok(first)
    }

    /// Applies the `on-fail` of an action that does not recur.
    fn after_action<'v>(
        self,
        cluster: &'v Cluster<'_>,
        primitive: &'v ResolvedPrimitive<'_>,
        action: &str,
        may_demote: bool,
    ) -> Result<Self, NotKnown<'v>> {
        let mut operations = cluster.operations(primitive).into_iter();
        let operation = operations.find(|it| it.action() == action);
        self.after(cluster, primitive, (action, operation), may_demote)
    }

    /// Applies the `on-fail` of an action. Without an operation, only the defaults apply.
    fn after<'v>(
        mut self,
        cluster: &'v Cluster<'_>,
        primitive: &'v ResolvedPrimitive<'_>,
        (action, operation): (&str, Option<&'v Operation<'_>>),
        may_demote: bool,
    ) -> Result<Self, NotKnown<'v>> {
        let on_fail = cluster.on_fail(Some(primitive), operation, action);
        let on_fail = on_fail.map_err(|span| depends_on_rule(Some(primitive), span))?;
        self.is_ignored = on_fail == Some(OnFail::Ignore);
        self.recovery = match on_fail {
            Some(OnFail::Ignore) => Recovery::Stay,
            // The instance is demoted and then promoted again.
            Some(OnFail::Demote) if may_demote => Recovery::Stay,
            Some(OnFail::Stop) => Recovery::Stop,
            Some(OnFail::Standby) => Recovery::Standby,
            Some(OnFail::Fence) => Recovery::Fence,
            Some(OnFail::Block) => Recovery::Block,
            Some(OnFail::Migrate) => {
                self.fail_count = Score::INFINITY;
                Recovery::Restart
            }
            _ => Recovery::Restart,
        };
        let own = operation.and_then(|it| cluster.operation_value(it, "on-fail"));
        self.span = own
            .or_else(|| cluster.operation_default("on-fail"))
            .map(|it| it.span);
        Ok(self)
    }
}

/// Returns the enabled monitors of an instance that has this role.
pub(super) fn monitors<'v>(
    cluster: &'v Cluster<'_>,
    primitive: &'v ResolvedPrimitive<'_>,
    role: InstanceRole,
) -> Vec<&'v Operation<'v>> {
    let mut operations = cluster.operations(primitive);
    operations.retain(|operation| {
        let has_role = match operation.for_role() {
            Some(Role::Promoted) => role == InstanceRole::Promoted,
            Some(Role::Unpromoted) => role == InstanceRole::Unpromoted,
            Some(Role::Stopped) => false,
            Some(Role::Started) | None => true,
        };
        operation.action() == "monitor" && has_role && !operation.is_off()
    });
    operations
}

pub(super) fn interval_of(monitor: &Operation<'_>) -> Option<Duration> {
    monitor.interval.as_ref()?.get().ok()
}

/// Returns the reason why the drill cannot follow the `on-fail` at `span`.
pub(super) fn depends_on_rule<'v>(
    primitive: Option<&'v ResolvedPrimitive<'_>>,
    span: Span,
) -> NotKnown<'v> {
    NotKnown::new("a rule decides whether `on-fail` is in force")
        .at(span)
        .of(primitive.map(ResolvedPrimitive::id))
}
