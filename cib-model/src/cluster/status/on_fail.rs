//! Resolves how the cluster reacts to a failed operation (`lib/pengine/pe_actions.c`; tested with `crm_simulate`).

use super::history::{History, strip_instance_number};
use crate::cib::{LrmOperation, Operation, Setting};
use crate::cluster::management::management_by_meta;
use crate::cluster::{Cluster, NodeKind, ResolvedPrimitive};
use crate::facts;
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::value::{Duration, Role, Scalar as _};

/// The cluster's immediate reaction to a failed operation, from the mildest to the strongest.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum OnFail {
    /// The failure counts as a success.
    #[default]
    Ignore,
    /// The instance is demoted, without a restart.
    Demote,
    /// The resource is stopped and started again.
    Restart,
    /// The remote node is fenced, and its connection restarts.
    ResetRemote,
    /// The resource's container restarts.
    RestartContainer,
    /// The resource is banned from the node.
    Migrate,
    /// The resource is left as it is until an administrator cleans up the failure.
    Block,
    /// The resource is stopped, and does not start on any node.
    Stop,
    /// The node is put in standby.
    Standby,
    /// The node is fenced.
    Fence,
}

/// The settings of a resource that decide what its failures mean.
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(crate) struct FailureSettings<'c> {
    pub(crate) is_managed: bool,
    /// The number of seconds after which a failure expires, or `None` if it never does.
    pub(crate) timeout: Option<i64>,
    /// Whether a failed remote connection stays stopped until the failure expires (`reconnect_interval`).
    pub(super) waits_to_reconnect: bool,
    pub(super) is_bundled: bool,
    has_container: bool,
    is_connection: bool,
    pub(super) operations: HashMap<(&'c str, u64), &'c Operation<'c>>,
}

fn positive_seconds(setting: Setting<'_>) -> Option<i64> {
    let duration = Duration::read(setting.value.as_str()).ok()?;
    let seconds = i64::try_from(duration.milliseconds() / 1000).unwrap_or(i64::MAX);
    // If a rule decides, a failure may have expired at any time.
    (seconds > 0).then_some(if setting.conditional { 0 } else { seconds })
}

fn reconnect_interval<'c>(of: &ResolvedPrimitive<'c>) -> Option<Setting<'c>> {
    let is_remote = of.is_agent("ocf", Some("pacemaker"), "remote");
    is_remote.then(|| of.parameter("reconnect_interval"))?
}

fn watches_promoted(operation: &Operation<'_>) -> bool {
    operation.action() == "monitor"
        && operation.period() > Duration::ZERO
        && operation.for_role() == Some(Role::Promoted)
}

impl<'c> Cluster<'c> {
    /// Returns the reaction that `on-fail` specifies for an action: that of its operation, or else of `op_defaults`.
    /// Returns `None` if it is unset or not allowed for the action, and its span as an error if a rule decides.
    pub(crate) fn on_fail(
        &self,
        of: Option<&ResolvedPrimitive<'c>>,
        operation: Option<&'c Operation<'c>>,
        task: &str,
    ) -> Result<Option<OnFail>, Span> {
        let value = self.on_fail_text(operation)?.or_else(|| {
            let monitors = self
                .operations(of.filter(|_| task == "demote")?)
                .into_iter()
                .filter(|it| watches_promoted(it) && !it.is_off());
            let mut values = monitors.filter_map(|it| Some(it.on_fail.as_ref()?.as_str()));
            values.find(|it| !it.eq_ignore_ascii_case("demote"))
        });
        let may_demote = operation.is_some_and(|it| task == "promote" || watches_promoted(it));
        Ok(
            match value.and_then(facts::on_fail_value).map(|it| it.name) {
                Some("ignore") => Some(OnFail::Ignore),
                Some("demote") if may_demote => Some(OnFail::Demote),
                Some("restart") => Some(OnFail::Restart),
                Some("migrate") => Some(OnFail::Migrate),
                Some("block") => Some(OnFail::Block),
                Some("stop") if task != "stop" => Some(OnFail::Stop),
                Some("standby") if task != "stop" => Some(OnFail::Standby),
                Some("fence") if self.fencing_enabled() == Some(false) => Some(OnFail::Stop),
                Some("fence") => Some(OnFail::Fence),
                _ => None,
            },
        )
    }

    /// Returns `on-fail` as written, or its span as an error if a rule decides.
    pub(super) fn on_fail_text(
        &self,
        operation: Option<&'c Operation<'c>>,
    ) -> Result<Option<&'c str>, Span> {
        let own = operation.and_then(|it| self.operation_value(it, "on-fail"));
        match own.or_else(|| self.operation_default("on-fail")) {
            Some(value) if value.conditional => Err(value.span),
            value => Ok(value.map(|it| it.text)),
        }
    }

    /// Returns the `failure-timeout` of a resource in seconds, or `None` if its failures never expire.
    pub(super) fn failure_timeout(&self, of: &ResolvedPrimitive<'c>) -> Option<i64> {
        let reconnect = reconnect_interval(of);
        positive_seconds(reconnect.or_else(|| self.meta(of, "failure-timeout"))?)
    }
}

impl<'c> History<'_, 'c> {
    /// Returns a meta-attribute of the resource. An implicit resource or an orphan has only the defaults.
    fn meta(&self, name: &str) -> Option<Setting<'c>> {
        let own = self.of.and_then(|of| of.own_meta(name));
        own.or_else(|| self.cluster.default_meta(name))
    }

    /// Returns whether the cluster starts and stops the resource. Conditional settings are ignored.
    pub(crate) fn is_managed(&self) -> bool {
        let cluster = self.cluster;
        !management_by_meta(cluster, |name| self.meta(name)).is_unmanaged()
            && (cluster.is_configured(self)
                || cluster.switched_off("stop-orphan-resources").is_none())
    }

    pub(crate) fn settings(&self) -> FailureSettings<'c> {
        let cluster = self.cluster;
        let node = cluster.node(self.id).map(|it| it.kind);
        let container = self
            .meta("container")
            .map(|it| it.value.as_str())
            .filter(|it| *it != strip_instance_number(self.id));
        let reconnect = self.of.and_then(reconnect_interval);
        let operations = self.of.map_or_default(|of| cluster.operations(of));
        // The first of two equal operations counts.
        let operations = operations.into_iter().rev();
        FailureSettings {
            is_managed: self.is_managed(),
            timeout: match self.of {
                Some(of) => cluster.failure_timeout(of),
                None => self.meta("failure-timeout").and_then(positive_seconds),
            },
            waits_to_reconnect: reconnect.and_then(positive_seconds).is_some(),
            is_bundled: match self.of {
                Some(of) => of.container.is_some_and(|it| it.tag() == "bundle"),
                None => cluster.is_part_of_bundle(self.id),
            },
            has_container: node == Some(NodeKind::Guest)
                || container.is_some_and(|it| cluster.resource(it).is_some()),
            is_connection: node == Some(NodeKind::Remote),
            operations: operations
                .map(|it| ((it.action(), it.period().milliseconds()), it))
                .collect(),
        }
    }

    /// Returns the reaction to a failure: that of `on-fail`, or else the default for the resource and the action.
    pub(super) fn reaction_to(
        &self,
        failed: &'c LrmOperation<'c>,
        settings: &FailureSettings<'c>,
    ) -> Result<OnFail, Span> {
        let task = failed.task();
        let operation = settings.operations.get(&failed.key());
        let configured = self.cluster.on_fail(self.of, operation.copied(), task)?;
        let resets = settings.is_connection && !failed.is_probe() && task != "start";
        Ok(match configured {
            None if settings.has_container => OnFail::RestartContainer,
            _ if resets && !settings.is_managed => OnFail::Stop,
            Some(reaction) => reaction,
            None if resets => OnFail::ResetRemote,
            None if task != "stop" => OnFail::Restart,
            None if self.cluster.fencing_enabled() == Some(false) => OnFail::Block,
            None => OnFail::Fence,
        })
    }
}
