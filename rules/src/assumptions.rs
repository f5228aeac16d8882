//! Lowers the findings that rest on something that the input does not show, and names that assumption.
//!
//! A rule only states what its finding needs. Whether the input shows that is decided here.

use cib_model::cib::Operation;
use cib_model::cluster::{NoQuorumPolicy, ResolvedPrimitive, StepDevice};
use cib_model::input::FileId;
use cib_model::internal::{hides_agent_operations, is_guide};
use cib_model::text::quote_value;
use cib_model::value::Duration;
use cib_model::{Cluster, Parsed, facts};

use crate::context::Context;
use crate::finding::Finding;
use crate::rule::{Area, Category, Rule};
use crate::severity::Severity;

/// Something that must be true for a finding to apply.
#[derive(Clone, Copy)]
pub(crate) enum Premise<'p> {
    /// Two nodes hold all votes of the cluster.
    TwoNodes,
    /// None of these devices has a delay that is set elsewhere.
    Undelayed(&'p [&'p StepDevice<'p, 'p>]),
    /// The cluster runs Pacemaker 2.0 or later, or is upgraded to it.
    Pacemaker2,
    /// Nothing else adds a monitor.
    NoMonitorElsewhere,
    /// pcs gives the resource no further monitor beside this one.
    OnlyMonitor(&'p ResolvedPrimitive<'p>, &'p Operation<'p>),
}

impl Premise<'_> {
    /// Returns a clause that can follow "if", unless the input shows that the premise is true.
    fn assumption(self, cx: &Context<'_>) -> Option<String> {
        let cluster = cx.cluster;
        match self {
            Self::TwoNodes if is_fragment(cluster) && !shows_two_nodes(cx) => {
                Some("there is no third node or quorum device".to_owned())
            }
            Self::Undelayed(devices) if !cluster.knows_fence_devices() => {
                let undefined = devices
                    .iter()
                    .find(|step| step.device.is_none() && !step.is_watchdog)?;
                let name = quote_value(undefined.name);
                Some(format!("{name}, which is not defined here, has no delay"))
            }
            Self::Pacemaker2 if cluster.known_version.is_none() && cx.upgrade.is_none() => {
                Some("the cluster runs such a release".to_owned())
            }
            Self::NoMonitorElsewhere if is_fragment(cluster) => {
                Some("no other file adds a monitor".to_owned())
            }
            Self::OnlyMonitor(resource, monitor) if is_stand_in(cluster, resource, monitor) => {
                let agent = quote_value(&resource.agent_name());
                Some(format!(
                    "the unknown agent {agent} declares no such monitor"
                ))
            }
            _ => None,
        }
    }
}

impl Finding {
    /// States what the finding needs. It becomes an info if the input does not show all of that.
    #[must_use]
    pub(crate) fn rests_on(self, cx: &Context<'_>, premises: &[Premise<'_>]) -> Self {
        let assumptions: Vec<_> = premises
            .iter()
            .filter_map(|premise| premise.assumption(cx))
            .collect();
        if assumptions.is_empty() {
            return self;
        }

        self.assuming(&assumptions.join(", and "), Severity::Info)
    }

    fn assuming(mut self, assumption: &str, severity: Severity) -> Self {
        self.message = format!("{} (if {assumption})", self.message);
        self.severity(severity)
    }
}

/// Lowers a finding to an info if the document is a guide, whose reader may skip, repeat or undo a step.
pub fn lower_in_guide(finding: Finding, rule: &Rule, parsed: &Parsed<'_>) -> Finding {
    let is_info = finding.severity.unwrap_or(rule.severity) == Severity::Info;
    if is_info || !is_guide(parsed) || finding.primary.file != FileId::Cib {
        return finding;
    }

    finding.assuming("the reader runs exactly these steps", Severity::Info)
}

/// Lowers a finding about the schema or the ACLs to an info if these may hide parts of the CIB. The rules for both take the
/// document as complete.
pub fn lower_if_filtered(finding: Finding, rule: &Rule, cluster: &Cluster<'_>) -> Finding {
    let needs_whole = rule.category == Category::Schema || rule.area == Area::Acls;
    if !needs_whole || !cluster.is_filtered() {
        return finding;
    }

    finding.assuming("ACLs hide nothing", Severity::Info)
}

/// Lowers the severity of a finding by one level if it assumes that the resource's agent is a copy of a packaged one.
/// `usual` is the severity of the rule.
pub(crate) fn lower_for_copy(
    finding: Finding,
    primitive: &ResolvedPrimitive<'_>,
    usual: Severity,
) -> Finding {
    let Some(original) = primitive.copied_agent() else {
        return finding;
    };

    let severity = match finding.severity.unwrap_or(usual) {
        Severity::Error => Severity::Warning,
        Severity::Warning | Severity::Info => Severity::Info,
    };
    let copy = quote_value(&primitive.agent_name());
    let original = quote_value(&original.name);
    finding.assuming(&format!("{copy} is a copy of {original}"), severity)
}

/// Returns whether a document has neither all nodes nor all cluster options. The resources do not decide this, because one
/// unreadable line puts them in doubt.
fn is_fragment(cluster: &Cluster<'_>) -> bool {
    cluster.nodes().is_none() && !cluster.knows_options()
}

/// Returns whether the settings of corosync are for two nodes, or an ignored quorum makes further votes irrelevant.
fn shows_two_nodes(cx: &Context<'_>) -> bool {
    if let Some((NoQuorumPolicy::Ignore, _)) = cx.cluster.no_quorum_policy_at(cx.now) {
        return true;
    }

    let mut confs = cx.companions.corosync.iter();
    confs.any(|conf| conf.is_two_node() || conf.members().len() == 2)
}

/// Returns whether a monitor may only stand for those that pcs takes from the metadata of an unknown agent.
fn is_stand_in(
    cluster: &Cluster<'_>,
    resource: &ResolvedPrimitive<'_>,
    monitor: &Operation<'_>,
) -> bool {
    const INTERVAL_OF_PCS: Duration = Duration::from_seconds(60);

    hides_agent_operations(cluster.parsed())
        && facts::agent(&resource.agent_name()).is_none()
        && monitor.period() == INTERVAL_OF_PCS
        && monitor.timeout.is_none()
        && monitor.role.is_none()
}
