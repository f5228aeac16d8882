//! Withholds "can be fenced" from a node if a finding disputes it.
//!
//! The verdict of the model rests on what is certain. Rules also weigh names, usual setups and related files, so their
//! findings can only make the answer unknown.

use std::collections::BTreeMap;

use cib_model::cluster::{FencingVerdict, NodeFencing, StepDevice};
use cib_model::input::FileId;
use cib_model::internal::switched_machines;
use cib_model::{Cluster, Span};
use cib_rules::finding::{Finding, Label};
use cib_rules::{Rule, Severity};
use foldhash::{HashMap, HashSet};

/// The way in which a device may not fence a node, from the mildest to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Doubt {
    /// The device may fail. The fencer then tries the next one.
    Failure,
    /// The device may report success while the node keeps running. The fencer then tries no other.
    FalseSuccess,
}

impl Doubt {
    fn of(rule: &Rule, finding: &Finding) -> Option<Self> {
        match rule.id {
            // An agent that only may wait too long usually finishes in time.
            "fence-timeout-too-short" if finding.severity != Some(Severity::Warning) => {
                Some(Self::Failure)
            }
            "fence-board-shared"
            | "fence-domain-of-another-node"
            | "fence-plug-fixed"
            | "fence-plug-shared"
            | "fence-plugs-differ"
            | "hostlist-duplicate"
            | "fence-domain-numeric"
            | "hostlist-numeric-domain"
            | "host-map-malformed"
            | "hostlist-separator"
            | "hostlist-detached-domain"
            | "reset-method-reboot"
            | "fencing-level-device-repeated"
            | "sbd-not-running"
            | "sbd-differs-from-cib"
            | "fence-domain-unknown"
            | "fence-domain-of-other-driver" => Some(Self::FalseSuccess),
            "fence-address-invalid"
            | "fence-agent-for-testing"
            | "fence-agent-not-shipped"
            | "fence-endpoint-in-cluster"
            | "fence-endpoint-on-target"
            | "fence-file-unusable"
            | "fence-parameter-quoted"
            | "fence-parameter-rejected"
            | "fence-plug-invalid"
            | "fence-port-invalid"
            | "fence-target-unknown"
            | "fence-virsh-default-driver"
            | "host-check-unanswered"
            | "host-map-ignored"
            | "hostlist-upper-case"
            | "hypervisor-uri-local"
            | "hypervisor-uri-parameter-invalid"
            | "fence-delay-uses-up-timeout"
            | "fence-timeout-unit"
            | "libvirtd-asks-for-credentials"
            | "libvirtd-listens-elsewhere"
            | "libvirtd-not-listening"
            | "libvirtd-port-mismatch"
            | "watchdog-device-refused" => Some(Self::Failure),
            _ => None,
        }
    }
}

/// Rules that point to the first wrong entry of a list, but concern all.
const WHOLE_LIST_RULES: [&str; 4] = [
    "host-map-ignored",
    "host-map-malformed",
    "hostlist-detached-domain",
    "hostlist-upper-case",
];

/// The id of a device, and one of its targets in lower case, or `None` for all.
type Scope = (String, Option<String>);

/// The doubts about the devices of a cluster.
#[derive(Default)]
pub(super) struct Doubts {
    /// The span of each target and plug, by its start.
    scopes: BTreeMap<u32, (Span, Scope)>,
    /// The span and id of each device, by its start.
    devices: BTreeMap<u32, (Span, String)>,
    by_scope: HashMap<Scope, Doubt>,
    /// The nodes with a level that can succeed while they run.
    nodes: HashSet<String>,
    /// Whether Pacemaker stops on every node, because it expects a watchdog and has none.
    is_watchdog_disputed: bool,
    /// Whether a lost node may keep quorum, so that its watchdog does not reset it.
    is_reset_disputed: bool,
}

impl Doubts {
    pub(super) fn new(cluster: &Cluster<'_>) -> Self {
        let mut doubts = Self::default();
        for device in cluster.fence_devices() {
            let whole = device.resource.primitive.place.whole;
            doubts
                .devices
                .insert(whole.start(), (whole, device.id().to_owned()));
            // The agent then prints a text and succeeds, as `parameter-value-invalid` reports.
            if device.agent().starts_with("fence_")
                && cluster
                    .first_parameter(device, &["help", "version"])
                    .is_some()
            {
                doubts
                    .by_scope
                    .insert((device.id().to_owned(), None), Doubt::FalseSuccess);
            }
            let mut add = |span: Span, node: Option<&str>| {
                let scope = (device.id().to_owned(), node.map(str::to_ascii_lowercase));
                doubts.scopes.insert(span.start(), (span, scope));
            };
            for plug in cluster.plugs(device) {
                add(plug.span, Some(plug.node));
            }
            for machine in switched_machines(cluster, device) {
                // A finding about `vm1:node1` stands for all reversed pairs, whose plugs the fencer accepts as targets.
                let is_reversed = cluster.node(machine.node).is_none()
                    && machine.plug().is_some_and(|plug| {
                        cluster.node(plug.name).is_some() && device.target(plug.name).is_none()
                    });
                add(machine.node_span, (!is_reversed).then_some(machine.node));
            }
        }
        doubts
    }

    /// Records a warning or error, and returns the ids of the devices that it disputes.
    ///
    /// A finding concerns the targets whose entries it points to, or else all targets of the devices that it points to.
    pub(super) fn add(&mut self, rule: &Rule, finding: &Finding) -> Vec<String> {
        self.is_watchdog_disputed |= rule.id == "watchdog-timeout-without-watchdog";
        self.is_reset_disputed |= rule.id == "watchdog-fencing-without-tie-breaker";
        if rule.id == "fencing-level-incomplete" {
            self.nodes.insert(finding.subject.id.clone());
        }
        let Some(doubt) = Doubt::of(rule, finding) else {
            return Vec::new();
        };
        let mut scopes: Vec<_> = finding
            .related
            .iter()
            .filter_map(|label| self.scope_at(label))
            .collect();
        if finding.subject.kind == "primitive" {
            let id = &finding.subject.id;
            scopes.push(match self.scope_at(&finding.primary) {
                Some(scope) if scope.0 == *id && !WHOLE_LIST_RULES.contains(&rule.id) => scope,
                _ => (id.clone(), None),
            });
        }
        for scope in &scopes {
            let known = self.by_scope.entry(scope.clone()).or_insert(doubt);
            *known = doubt.max(*known);
        }
        scopes.into_iter().map(|(device, _)| device).collect()
    }

    fn scope_at(&self, label: &Label) -> Option<Scope> {
        if label.file != FileId::Cib {
            return None;
        }
        if let Some((entry, scope)) = self.scopes.get(&label.span.start())
            && *entry == label.span
        {
            return Some(scope.clone());
        }
        let (_, (whole, id)) = self.devices.range(..=label.span.start()).next_back()?;
        (label.span.end() <= whole.end()).then(|| (id.clone(), None))
    }

    fn about(&self, device: &StepDevice<'_, '_>, node: &str) -> Option<Doubt> {
        if self.by_scope.is_empty() || device.is_usable() == Some(false) {
            return None;
        }
        let find = |node| self.by_scope.get(&(device.name.to_owned(), node)).copied();
        find(None).max(find(Some(node.to_ascii_lowercase())))
    }

    /// Returns the verdict of the model, or "undecided" if no undisputed device or level is sure to stop the node.
    pub(super) fn verdict(&self, fencing: &NodeFencing<'_, '_>) -> FencingVerdict {
        let is_disputed = self.is_watchdog_disputed
            || (self.is_reset_disputed && fencing.verdict != FencingVerdict::Covered)
            || self.nodes.contains(&*fencing.node.name);
        if fencing.verdict.can_be_fenced() == Some(true) && is_disputed {
            return FencingVerdict::Undecided;
        }
        if fencing.verdict != FencingVerdict::Covered {
            return fencing.verdict;
        }
        let doubt = |device: &StepDevice<'_, '_>| self.about(device, &fencing.node.name);
        for step in fencing
            .steps
            .iter()
            .filter(|step| step.works() != Some(false))
        {
            let worst = step.devices.iter().filter_map(doubt).max();
            if worst == Some(Doubt::FalseSuccess) {
                break;
            }
            let stops = |device: &StepDevice<'_, '_>| {
                device.is_usable() == Some(true)
                    && !device.stops_nothing()
                    && doubt(device).is_none()
            };
            // A level needs all its devices.
            let may_fail = step.level.is_some() && (worst.is_some() || step.works().is_none());
            if !may_fail && step.devices.iter().any(stops) {
                return FencingVerdict::Covered;
            }
        }
        FencingVerdict::Undecided
    }
}
