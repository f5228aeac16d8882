//! The fencing report as a graph of nodes, devices and endpoints, for the picture formats.

use foldhash::HashMap;

use super::{Delay, Device, Endpoint, FencedNode, FencingReport, Kind, labels};

/// A graph with edges from nodes to their fence devices, and from devices to their endpoints.
#[derive(Debug)]
pub(super) struct Graph<'r> {
    /// All nodes, in report order.
    pub(super) nodes: &'r [FencedNode],
    /// The devices, in order of first use.
    pub(super) devices: Vec<DeviceBox<'r>>,
    /// The endpoints that have a host, in order of first use.
    pub(super) endpoints: Vec<EndpointBox<'r>>,
    /// The edges from nodes to devices.
    pub(super) edges: Vec<Edge>,
}

/// A fence device in the graph.
#[derive(Debug)]
pub(super) struct DeviceBox<'r> {
    /// The device as seen from its first target.
    pub(super) device: &'r Device,
    /// The indexes of its target nodes, without duplicates.
    pub(super) nodes: Vec<usize>,
    /// The index of its endpoint.
    pub(super) endpoint: Option<usize>,
    /// The delay for each target.
    delays: Vec<Option<Delay>>,
    /// The problem that keeps the device from fencing all of its targets.
    fault: Option<&'static str>,
    /// The first target. The lists of nodes in `device` are relative to it.
    first: &'r FencedNode,
}

/// An endpoint in the graph, such as a hypervisor.
#[derive(Debug)]
pub(super) struct EndpointBox<'r> {
    pub(super) endpoint: &'r Endpoint,
    /// The indexes of the devices that use this endpoint.
    pub(super) devices: Vec<usize>,
    /// Whether all fencing depends on this endpoint.
    pub(super) is_only_way: bool,
}

/// An edge from a node to one of its fence devices.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Edge {
    pub(super) node: usize,
    pub(super) device: usize,
    /// The index of the node's [`Way`](super::Way) that has the device.
    pub(super) way: usize,
    /// Whether the device can be used. `None` if unknown.
    pub(super) usable: Option<bool>,
}

impl<'r> Graph<'r> {
    pub(super) fn new(report: &'r FencingReport) -> Self {
        let mut graph = Self {
            nodes: &report.nodes,
            devices: Vec::new(),
            endpoints: Vec::new(),
            edges: Vec::new(),
        };

        let mut devices = HashMap::default();
        let mut endpoints = HashMap::default();
        for (node, fenced) in report.nodes.iter().enumerate() {
            for (way, devices_of_way) in fenced.ways.iter().map(|way| &way.devices).enumerate() {
                for device in devices_of_way {
                    let number = *devices
                        .entry(device.name.as_str())
                        .or_insert_with(|| graph.add_device(device, fenced, &mut endpoints));
                    graph.add_target(number, node, device);
                    graph.edges.push(Edge {
                        node,
                        device: number,
                        way,
                        usable: device.usable,
                    });
                }
            }
        }

        let weaknesses = report.nodes.iter().flat_map(|node| &node.weaknesses);
        for weakness in weaknesses.filter(|weakness| weakness.is_shared_endpoint()) {
            let shared = weakness.endpoint.as_ref().and_then(|it| endpoints.get(it));
            if let Some(shared) = shared.and_then(|at: &usize| graph.endpoints.get_mut(*at)) {
                shared.is_only_way = true;
            }
        }
        graph
    }

    fn add_device(
        &mut self,
        device: &'r Device,
        node: &'r FencedNode,
        endpoints: &mut HashMap<&'r Endpoint, usize>,
    ) -> usize {
        let number = self.devices.len();
        let named = device.endpoint.as_ref().filter(|it| it.host.is_some());
        let endpoint = named.map(|endpoint| {
            let at = *endpoints.entry(endpoint).or_insert_with(|| {
                self.endpoints.push(EndpointBox {
                    endpoint,
                    devices: Vec::new(),
                    is_only_way: false,
                });
                self.endpoints.len() - 1
            });
            if let Some(found) = self.endpoints.get_mut(at) {
                found.devices.push(number);
            }
            at
        });
        self.devices.push(DeviceBox {
            device,
            nodes: Vec::new(),
            endpoint,
            delays: Vec::new(),
            fault: device.problem(),
            first: node,
        });
        number
    }

    /// Records a target of a device, with the delay and problem that apply to that target.
    fn add_target(&mut self, device: usize, node: usize, entry: &Device) {
        let Some(known) = self.devices.get_mut(device) else {
            return;
        };
        if known.nodes.last() != Some(&node) {
            known.nodes.push(node);
        }
        known.delays.push(entry.delay);
        known.fault = known.fault.and(entry.problem());
    }

    /// Counts the nodes that are fenced through an endpoint.
    pub(super) fn count_nodes_using(&self, endpoint: &EndpointBox<'_>) -> usize {
        let devices = endpoint.devices.iter();
        let devices = devices.filter_map(|at| self.devices.get(*at));
        let mut nodes: Vec<usize> = devices.flat_map(|device| &device.nodes).copied().collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes.len()
    }
}

impl DeviceBox<'_> {
    /// Returns the problem, if the device can fence none of its targets.
    pub(super) fn fault(&self) -> Option<&'static str> {
        self.fault
    }

    /// Returns a short caption: where the device runs, and its delay.
    pub(super) fn caption(&self) -> String {
        let runs = match self.nodes.len() {
            _ if self.device.is_watchdog => "the node resets itself".to_owned(),
            0 | 1 => format!("from {}", self.device.describe_runs_on()),
            _ => format!("from {}", self.describe_runners()),
        };
        let runs = self.fault().map_or(runs, str::to_owned);
        match self.describe_delay() {
            Some(wait) => format!("{runs} · {wait}"),
            None => runs,
        }
    }

    /// Describes where a shared device can run, independently of any target.
    fn describe_runners(&self) -> String {
        let mut runners = self.device.runs_on.clone();
        if self.device.runs_on_target == Some(true) {
            runners.insert(0, self.first.name.clone());
        }
        let members = self.device.others + usize::from(self.first.kind == Kind::Member);
        match runners.len() {
            _ if !self.device.may_run_on.is_empty() => "nodes that rules select".to_owned(),
            all if all == members => "all nodes".to_owned(),
            1..=3 => labels::list(&runners),
            some => format!("{some} of {}", labels::count(members, "node")),
        }
    }

    /// Describes the delay, such as "delay 10s". Returns `None` if there is no delay.
    fn describe_delay(&self) -> Option<String> {
        let first = *self.delays.first()?;
        if self.delays.iter().any(|delay| *delay != first) {
            return Some("delay depends on the node".to_owned());
        }
        first?.describe().map(|wait| format!("delay {wait}"))
    }
}
