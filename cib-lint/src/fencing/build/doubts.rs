//! Withholds "can be fenced" from a node if a finding disputes it.
//!
//! The verdict of the model rests on what is certain. Rules also weigh names, usual setups and related files, so their
//! findings can only make the answer unknown.

use std::collections::BTreeMap;

use cib_model::cluster::{FencingVerdict, NodeFencing, StepDevice};
use cib_model::input::FileId;
use cib_model::internal::{PlugSource, switched_machines};
use cib_model::{Cluster, Span};
use cib_rules::Rule;
use cib_rules::finding::Finding;
use foldhash::HashMap;

/// The way in which a device may not fence a node, from the mildest to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Doubt {
    /// The device may fail. The fencer then tries the next one.
    Failure,
    /// The device may report success while the node keeps running. The fencer then tries no other.
    FalseSuccess,
}

impl Doubt {
    fn of(rule: &Rule) -> Option<Self> {
        match rule.id {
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
            | "hypervisor-uri-local" => Some(Self::Failure),
            _ => None,
        }
    }
}

/// The id of a device, and one of its targets in lower case, or `None` for all.
type Scope = (String, Option<String>);

/// The doubts about the devices of a cluster.
pub(super) struct Doubts {
    /// The span of each endpoint, target and plug, by its start.
    scopes: BTreeMap<u32, (Span, Scope)>,
    doubts: HashMap<Scope, Doubt>,
}

impl Doubts {
    pub(super) fn new(cluster: &Cluster<'_>) -> Self {
        let mut scopes = BTreeMap::new();
        for device in cluster.fence_devices() {
            let mut add = |span: Span, node: Option<&str>| {
                let scope = (device.id().to_owned(), node.map(str::to_ascii_lowercase));
                scopes.insert(span.start(), (span, scope));
            };
            if let Some(endpoint) = cluster.endpoint(device) {
                add(endpoint.span(), None);
            }
            for machine in switched_machines(cluster, device) {
                add(machine.node_span, Some(machine.node));
                match machine.source {
                    PlugSource::Fixed(setting) => add(setting.value.span(), None),
                    // A finding about `vm1:node1` stands for all reversed pairs, whose plugs the fencer accepts as targets.
                    PlugSource::Listed(plug)
                        if cluster.node(machine.node).is_none()
                            && cluster.node(plug.name).is_some()
                            && device.target(plug.name).is_none() =>
                    {
                        add(machine.node_span, None);
                    }
                    PlugSource::Listed(plug) => add(plug.span, Some(machine.node)),
                    _ => {}
                }
            }
        }
        Self {
            scopes,
            doubts: HashMap::default(),
        }
    }

    /// Records a finding about a device. It concerns the targets whose entries it points to, or else all.
    pub(super) fn add(&mut self, rule: &Rule, finding: &Finding) {
        let Some(doubt) = Doubt::of(rule) else {
            return;
        };
        let own = self.scope_at(finding.primary.file, finding.primary.span);
        let own = own.filter(|(device, _)| *device == finding.subject.id);
        let mut scopes = vec![own.unwrap_or((finding.subject.id.clone(), None))];
        scopes.extend(
            finding
                .related
                .iter()
                .filter_map(|label| self.scope_at(label.file, label.span)),
        );
        for scope in scopes {
            let known = self.doubts.entry(scope).or_insert(doubt);
            *known = doubt.max(*known);
        }
    }

    fn scope_at(&self, file: FileId, span: Span) -> Option<Scope> {
        let (entry, scope) = self.scopes.get(&span.start())?;
        (file == FileId::Cib && *entry == span).then(|| scope.clone())
    }

    fn about(&self, device: &StepDevice<'_, '_>, node: &str) -> Option<Doubt> {
        if self.doubts.is_empty() || device.is_usable() == Some(false) {
            return None;
        }
        let find = |node| self.doubts.get(&(device.name.to_owned(), node)).copied();
        find(None).max(find(Some(node.to_ascii_lowercase())))
    }

    /// Returns the verdict of the model, or "undecided" if no undisputed device or level is sure to stop the node.
    pub(super) fn verdict(&self, fencing: &NodeFencing<'_, '_>) -> FencingVerdict {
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
