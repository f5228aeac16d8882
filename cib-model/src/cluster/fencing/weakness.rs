//! Finds weaknesses that could make fencing fail although it appears to work.

mod bmc;
pub(super) mod hypervisor;

use std::net::IpAddr;

use super::attempt::{FencingStep, StepDevice};
use super::named_nodes::fencing_members;
use super::{Endpoint, FenceDevice};
use crate::cluster::{Cluster, ClusterNode, ResolvedPrimitive};
use crate::facts::{self, Through};
use crate::input::Companions;
use crate::text::hash::HashMap;

/// A condition that could make fencing fail or falsely succeed. The variants are ordered from most to least severe.
#[derive(Debug, Clone)]
pub enum Weakness<'v, 'c> {
    /// Every working path consists of devices that do not stop the node.
    FencesNothing(&'v FenceDevice<'c>),
    /// Every working path uses a test device, which needs the help of the node or a person, or only simulates fencing.
    ForTestsOnly(&'v FenceDevice<'c>),
    /// Every working path connects to the target itself: the endpoint has its name or address.
    EndpointIsTarget(Endpoint<'c>),
    /// Every working path connects to an address that this cluster resource manages.
    EndpointIsClusterResource(Endpoint<'c>, &'v ResolvedPrimitive<'c>),
    /// A level never works because of this device.
    ///
    /// The device is missing or stopped, cannot fence the node or connect, or no other node may use it. Or it reports
    /// success without stopping the node, as do all other devices in its level.
    StepFails(StepDevice<'v, 'c>),
    /// This is the only other cluster node that can fence the target.
    OnlyOneNodeMayRun(&'v ClusterNode<'c>),
    /// Every working path uses the target's own BMC, which loses power when the node does.
    OnlyOnboard(Endpoint<'c>),
    /// Every working path for every cluster node depends on this one endpoint.
    SharedEndpoint(Endpoint<'c>),
}

/// # Fencing: what a device depends on
impl<'c> Cluster<'c> {
    pub(super) fn weaknesses<'v>(
        &'v self,
        node: &ClusterNode<'c>,
        steps: &[FencingStep<'v, 'c>],
        companions: &Companions<'_>,
    ) -> Vec<Weakness<'v, 'c>> {
        let working = working_paths(steps);
        // Most nodes have at most one weakness, and an empty `Vec` would grow to a capacity of four.
        let mut found = Vec::with_capacity(1);
        found.extend(
            first_device_if_all(&working, StepDevice::stops_nothing).map(Weakness::FencesNothing),
        );
        let is_for_tests = |device: &StepDevice<'_, '_>| {
            let known = device.device.and_then(|device| device.known);
            known.is_some_and(|agent| agent.testing)
        };
        found.extend(
            first_device_if_all(&working, |device| {
                is_for_tests(device) || device.stops_nothing()
            })
            .filter(|_| found.is_empty())
            .map(Weakness::ForTestsOnly),
        );
        let stops_nothing = !found.is_empty();
        let working = stopping_paths(steps);
        let through = |leads: &dyn Fn(&Endpoint<'c>) -> bool| required_endpoint(&working, leads);
        found.extend(
            through(&|endpoint| endpoint.is_node(&node.name, companions))
                .map(Weakness::EndpointIsTarget),
        );
        let held = |endpoint: &Endpoint<'c>| self.holder_of(endpoint).is_some();
        found.extend(through(&held).and_then(|endpoint| {
            let holder = self.holder_of(&endpoint)?;
            Some(Weakness::EndpointIsClusterResource(endpoint, holder))
        }));
        let failing = level_breaking_devices(steps).filter(|device| {
            // Skip devices that stop nothing if that is already reported for the whole node.
            device.is_usable() == Some(false) || !stops_nothing
        });
        found.extend(failing.map(Weakness::StepFails));
        found.extend(self.single_executor_weakness(node, &working));
        found.extend(through(&is_onboard).map(Weakness::OnlyOnboard));
        found.extend(
            self.shared_endpoint(node, &working)
                .map(Weakness::SharedEndpoint),
        );
        found
    }

    /// Detects when only one other cluster node may execute the devices of all working paths.
    fn single_executor_weakness<'v>(
        &'v self,
        node: &ClusterNode<'c>,
        working: &[FencingPath<'_, 'v, 'c>],
    ) -> Option<Weakness<'v, 'c>> {
        let others = self.indexed_members();
        let mut others = others.filter(|(_, other)| !other.is_named(&node.name));
        if working.is_empty() || others.nth(1).is_none() {
            return None;
        }
        let mut devices = working.iter().copied().flatten().filter_map(|it| it.device);
        let first = self.only_other_executor(devices.next()?, node)?;
        devices
            .all(|device| {
                let only = self.only_other_executor(device, node);
                only.is_some_and(|only| only.is_named(&first.name))
            })
            .then_some(Weakness::OnlyOneNodeMayRun(first))
    }

    /// Returns the primitive that manages the endpoint's address, as the `ip` of `IPaddr2` or a similar agent.
    fn holder_of(&self, endpoint: &Endpoint<'_>) -> Option<&ResolvedPrimitive<'c>> {
        self.address_holder(&endpoint.host)
    }

    /// Returns the primitive that manages an IP address.
    pub(crate) fn address_holder(&self, address: &str) -> Option<&ResolvedPrimitive<'c>> {
        let at = self
            .address_holders
            .get_or_init(|| self.find_address_holders());
        if at.is_empty() {
            return None;
        }
        self.primitives.get(*at.get(&canonical_address(address))?)
    }

    /// Maps each IP address that a primitive manages to the index of the first such primitive.
    fn find_address_holders(&self) -> HashMap<String, usize> {
        let mut holders = HashMap::default();
        for (at, primitive) in self.primitives().iter().enumerate() {
            let needs = primitive.agent_needs();
            let gives = needs.into_iter().flat_map(|needs| needs.gives);
            for given in gives.filter(|given| given.source.thing == facts::ADDRESS) {
                for (address, _) in primitive.expand_name_pattern(given.source.value) {
                    if !address.is_empty() {
                        holders.entry(canonical_address(&address)).or_insert(at);
                    }
                }
            }
        }
        holders
    }

    /// Returns the endpoint that all fencing of `node` depends on, if all fencing of every cluster node does too.
    fn shared_endpoint(
        &self,
        node: &ClusterNode<'c>,
        working: &[FencingPath<'_, '_, 'c>],
    ) -> Option<Endpoint<'c>> {
        let shared = self
            .common_endpoint
            .get_or_init(|| self.find_common_endpoint());
        let (through, host) = shared.as_ref()?;
        let mut members = self.indexed_members();
        members.find(|(_, other)| !other.is_named(&node.name))?;
        required_endpoint(working, &|endpoint| {
            endpoint.through == *through && endpoint.host == *host
        })
    }

    /// Finds an endpoint that every fencing path of every cluster node depends on.
    fn find_common_endpoint(&self) -> Option<(Through, String)> {
        let mut found: Option<Endpoint<'c>> = None;
        for member in fencing_members(self)? {
            let steps = self.fencing_steps(member)?;
            let same = |endpoint: &Endpoint<'c>| {
                found
                    .as_ref()
                    .is_none_or(|found| found.is_same_as(endpoint))
            };
            found = Some(required_endpoint(&stopping_paths(&steps), &same)?);
        }
        found.map(|found| (found.through, found.host))
    }
}

/// Returns one spelling of an address: `[2001:DB8:0::1]` is `2001:db8::1`.
fn canonical_address(text: &str) -> String {
    let text = text.trim().trim_matches(['[', ']']);
    match text.parse::<IpAddr>() {
        Ok(address) => address.to_string(),
        Err(_) => text.to_ascii_lowercase(),
    }
}

/// A set of devices that fence a node together: a whole level, or a single device if there is no topology.
type FencingPath<'s, 'v, 'c> = &'s [StepDevice<'v, 'c>];

/// Returns the paths that may work and stop the node. If there are none, returns all paths that may report success.
fn stopping_paths<'s, 'v, 'c>(steps: &'s [FencingStep<'v, 'c>]) -> Vec<FencingPath<'s, 'v, 'c>> {
    let mut stopping = working_paths(steps.iter().filter(|step| !step.may_report_false_success()));
    // `fence_kdump` confirms a crash, but does not help if the node hangs or has no power.
    stopping.retain(|path| !path.iter().all(StepDevice::is_heuristic));
    if stopping.is_empty() {
        working_paths(steps)
    } else {
        stopping
    }
}

/// Returns the paths in which no device is known to be unusable.
fn working_paths<'s, 'v: 's, 'c: 's>(
    steps: impl IntoIterator<Item = &'s FencingStep<'v, 'c>>,
) -> Vec<FencingPath<'s, 'v, 'c>> {
    let paths = steps.into_iter().flat_map(|step| {
        let together = step.level.map_or(1, |_| step.devices.len());
        // A level without devices counts as a path too.
        let empty = (together == 0).then_some(&step.devices[..]);
        step.devices.chunks(together.max(1)).chain(empty)
    });
    paths
        .filter(|path| path.iter().all(|device| device.is_usable() != Some(false)))
        .collect()
}

/// Returns the first device of the first path if all devices of all paths satisfy the predicate.
fn first_device_if_all<'v, 'c>(
    working: &[FencingPath<'_, 'v, 'c>],
    predicate: impl Fn(&StepDevice<'v, 'c>) -> bool,
) -> Option<&'v FenceDevice<'c>> {
    let all = working.iter().copied().flatten().all(predicate);
    working.first()?.first()?.device.filter(|_| all)
}

/// Returns the first path's matching endpoint if every path has an endpoint that satisfies the predicate.
fn required_endpoint<'c>(
    working: &[FencingPath<'_, '_, 'c>],
    predicate: &dyn Fn(&Endpoint<'c>) -> bool,
) -> Option<Endpoint<'c>> {
    let mut endpoints = working.iter().map(|path| {
        let mut endpoints = path.iter().filter_map(|device| device.endpoint.as_ref());
        endpoints.find(|endpoint| predicate(endpoint))
    });
    let first = endpoints.next()??;
    endpoints.all(|it| it.is_some()).then(|| first.clone())
}

fn is_onboard(endpoint: &Endpoint<'_>) -> bool {
    endpoint.through == Through::Board
}

/// Returns the BMC that all paths depend on, for [`Weakness::OnlyOnboard`].
pub(super) fn required_bmc<'c>(steps: &[FencingStep<'_, 'c>]) -> Option<Endpoint<'c>> {
    required_endpoint(&stopping_paths(steps), &is_onboard)
}

/// Returns the device that breaks each failing level: the first unusable one, or else one that reports a false success.
fn level_breaking_devices<'v, 'c>(
    steps: &[FencingStep<'v, 'c>],
) -> impl Iterator<Item = StepDevice<'v, 'c>> {
    let levels = steps.iter().filter(|step| step.level.is_some());
    levels.filter_map(|step| {
        let mut devices = step.devices.iter();
        let unusable = devices.find(|device| device.is_usable() == Some(false));
        let pretending = step
            .devices
            .first()
            .filter(|_| step.may_report_false_success());
        unusable.or(pretending).cloned()
    })
}
