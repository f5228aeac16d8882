//! What would stop fencing that looks as if it worked.

mod bmc;

use super::attempt::{FencingStep, StepDevice};
use super::{Endpoint, FenceDevice};
use crate::cib::Attr;
use crate::cluster::{Cluster, ClusterNode, ResolvedPrimitive};
use crate::facts::Through;
use crate::input::Companions;
use crate::text::hash::HashMap;

/// What would stop the fencing of a node, or make it a lie; in the order of how bad that is.
#[derive(Debug, Clone)]
pub enum Weakness<'v, 'c> {
    /// Every way that works consists of devices that stop nothing.
    FencesNothing(&'v FenceDevice<'c>),
    /// Every way that works needs the node's or a person's help, or only pretends.
    ForTestsOnly(&'v FenceDevice<'c>),
    /// Every way that works leads through the node itself: the endpoint has its name or address.
    EndpointIsTarget(Endpoint<'c>),
    /// Every way that works leads through an address that this resource of the cluster holds.
    EndpointIsClusterResource(Endpoint<'c>, &'v ResolvedPrimitive<'c>),
    /// A level that never works, because of this device: there is none of that name, it is told to stay stopped, cannot
    /// fence the node or connect, may be used by nobody else, or reports success and stops nothing, as do all with it.
    StepFails(StepDevice<'v, 'c>),
    /// No other member but this one can fence the node.
    OnlyOneNodeMayRun(&'v ClusterNode<'c>),
    /// Every way that works leads through a board in the node itself, which has no power when the node has none.
    OnlyOnboard(Endpoint<'c>),
    /// Every way that works leads through this, and so does every way to fence any other member.
    SharedEndpoint(Endpoint<'c>),
}

impl<'c> Cluster<'c> {
    pub(super) fn weaknesses<'v>(
        &'v self,
        node: &ClusterNode<'c>,
        steps: &[FencingStep<'v, 'c>],
        companions: &Companions<'_>,
    ) -> Vec<Weakness<'v, 'c>> {
        let working = working(steps);
        // Most nodes have one at most, and a list by itself makes room for four.
        let mut found = Vec::with_capacity(1);
        found.extend(only(&working, StepDevice::stops_nothing).map(Weakness::FencesNothing));
        let is_for_tests = |device: &StepDevice<'_, '_>| {
            let known = device.device.and_then(|device| device.known);
            known.is_some_and(|agent| agent.testing)
        };
        found.extend(
            only(&working, |device| {
                is_for_tests(device) || device.stops_nothing()
            })
            .filter(|_| found.is_empty())
            .map(Weakness::ForTestsOnly),
        );
        let stops_nothing = !found.is_empty();
        let working = stopping(steps);
        let through = |leads: &dyn Fn(&Endpoint<'c>) -> bool| needed(&working, leads);
        found.extend(
            through(&|endpoint| endpoint.is_node(&node.name, companions))
                .map(Weakness::EndpointIsTarget),
        );
        let held = |endpoint: &Endpoint<'c>| self.holder_of(endpoint).is_some();
        found.extend(through(&held).and_then(|endpoint| {
            let holder = self.holder_of(&endpoint)?;
            Some(Weakness::EndpointIsClusterResource(endpoint, holder))
        }));
        let failing = failing(steps).filter(|device| {
            // That all of them stop nothing has been said.
            device.is_usable() == Some(false) || !stops_nothing
        });
        found.extend(failing.map(Weakness::StepFails));
        found.extend(self.only_runner(node, &working));
        found.extend(through(&is_onboard).map(Weakness::OnlyOnboard));
        found.extend(
            self.shared_endpoint(node, &working)
                .map(Weakness::SharedEndpoint),
        );
        found
    }

    /// The one other member that has a part in every way that works.
    fn only_runner<'v>(
        &'v self,
        node: &ClusterNode<'c>,
        working: &[Way<'_, 'v, 'c>],
    ) -> Option<Weakness<'v, 'c>> {
        let others = self.runner_nodes();
        let mut others = others.filter(|(_, other)| !other.is_named(&node.name));
        if working.is_empty() || others.nth(1).is_none() {
            return None;
        }
        let mut devices = working.iter().copied().flatten().filter_map(|it| it.device);
        let first = self.only_runner_beside(devices.next()?, node)?;
        devices
            .all(|device| {
                let only = self.only_runner_beside(device, node);
                only.is_some_and(|only| only.is_named(&first.name))
            })
            .then_some(Weakness::OnlyOneNodeMayRun(first))
    }

    /// The primitive that holds the address which an endpoint has: an `ip` of `IPaddr2` or its like.
    pub fn holder_of(&self, endpoint: &Endpoint<'_>) -> Option<&ResolvedPrimitive<'c>> {
        let at = self
            .address_holders
            .get_or_init(|| self.find_address_holders());
        self.primitives.get(*at.get(&endpoint.host)?)
    }

    /// The addresses that primitives hold, each with the place of the first of these.
    fn find_address_holders(&self) -> HashMap<String, usize> {
        let primitives = self.primitives().iter().enumerate();
        let addresses = primitives.filter(|(_, primitive)| {
            let agent = primitive.agent().map_or("", Attr::as_str);
            primitive.class() == "ocf" && agent.starts_with("IPaddr")
        });
        let mut holders = HashMap::default();
        for (at, primitive) in addresses {
            if let Some(ip) = self.parameter(primitive, "ip") {
                // As endpoints are written: an IPv6 address has letters.
                let ip = ip.value.as_str().trim().to_ascii_lowercase();
                holders.entry(ip).or_insert(at);
            }
        }
        holders
    }

    /// What every way to fence the node leads through, if every way to fence any member does.
    fn shared_endpoint(
        &self,
        node: &ClusterNode<'c>,
        working: &[Way<'_, '_, 'c>],
    ) -> Option<Endpoint<'c>> {
        let shared = self
            .endpoint_of_all
            .get_or_init(|| self.find_endpoint_of_all());
        let (through, host) = shared.as_ref()?;
        let mut members = self.runner_nodes();
        members.find(|(_, other)| !other.is_named(&node.name))?;
        needed(working, &|endpoint| {
            endpoint.through == *through && endpoint.host == *host
        })
    }

    /// What every way to fence any member leads through.
    fn find_endpoint_of_all(&self) -> Option<(Through, String)> {
        let mut found: Option<Endpoint<'c>> = None;
        for member in self.members()? {
            let steps = self.fencing_steps(member)?;
            let same = |endpoint: &Endpoint<'c>| {
                found
                    .as_ref()
                    .is_none_or(|found| found.is_same_as(endpoint))
            };
            found = Some(needed(&stopping(&steps), &same)?);
        }
        found.map(|found| (found.through, found.host))
    }
}

/// Devices that together are one way: all of a level, or a single one where there is no topology.
type Way<'s, 'v, 'c> = &'s [StepDevice<'v, 'c>];

/// The ways that work or might, and stop the node; where there are none, those that only seem to.
fn stopping<'s, 'v, 'c>(steps: &'s [FencingStep<'v, 'c>]) -> Vec<Way<'s, 'v, 'c>> {
    let mut stopping = working(steps.iter().filter(|step| !step.only_pretends()));
    // `fence_kdump` confirms a crash, but does not help if the node hangs or has no power.
    stopping.retain(|way| !way.iter().all(StepDevice::is_heuristic));
    if stopping.is_empty() {
        working(steps)
    } else {
        stopping
    }
}

/// The ways that work or might.
fn working<'s, 'v: 's, 'c: 's>(
    steps: impl IntoIterator<Item = &'s FencingStep<'v, 'c>>,
) -> Vec<Way<'s, 'v, 'c>> {
    let ways = steps.into_iter().flat_map(|step| {
        let together = step.level.map_or(1, |_| step.devices.len());
        // A level without devices is a way too.
        let empty = (together == 0).then_some(&step.devices[..]);
        step.devices.chunks(together.max(1)).chain(empty)
    });
    ways.filter(|way| way.iter().all(|device| device.is_usable() != Some(false)))
        .collect()
}

/// A device of the first way, if every way has nothing but such devices.
fn only<'v, 'c>(
    working: &[Way<'_, 'v, 'c>],
    such: impl Fn(&StepDevice<'v, 'c>) -> bool,
) -> Option<&'v FenceDevice<'c>> {
    let all = working.iter().copied().flatten().all(such);
    working.first()?.first()?.device.filter(|_| all)
}

/// The endpoint of the first way, if every way needs one of which this is true.
fn needed<'c>(
    working: &[Way<'_, '_, 'c>],
    such: &dyn Fn(&Endpoint<'c>) -> bool,
) -> Option<Endpoint<'c>> {
    let mut endpoints = working.iter().map(|way| {
        let mut endpoints = way.iter().filter_map(|device| device.endpoint.as_ref());
        endpoints.find(|endpoint| such(endpoint))
    });
    let first = endpoints.next()??;
    endpoints.all(|it| it.is_some()).then(|| first.clone())
}

fn is_onboard(endpoint: &Endpoint<'_>) -> bool {
    endpoint.through == Through::Board
}

/// The board of [`Weakness::OnlyOnboard`].
pub(super) fn only_board<'c>(steps: &[FencingStep<'_, 'c>]) -> Option<Endpoint<'c>> {
    needed(&stopping(steps), &is_onboard)
}

/// The first device of each level that keeps it from working: one that cannot be used, else one that only pretends.
fn failing<'v, 'c>(steps: &[FencingStep<'v, 'c>]) -> impl Iterator<Item = StepDevice<'v, 'c>> {
    let levels = steps.iter().filter(|step| step.level.is_some());
    levels.filter_map(|step| {
        let mut devices = step.devices.iter();
        let unusable = devices.find(|device| device.is_usable() == Some(false));
        let pretending = step.devices.first().filter(|_| step.only_pretends());
        unusable.or(pretending).cloned()
    })
}
