//! Who may run a fence device, which is who may use it: the fencer of a node knows a device if the scores of the
//! location constraints for that node are not negative. It need not be started there, and colocations do not count
//! (`daemons/fenced/fenced_cib.c`; tried with a live fencer).

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::FenceDevice;
use super::attempt::any;
use crate::cluster::constraints::allowed_nodes::NodeSet;
use crate::cluster::{Cluster, ClusterNode, NodeKind};

/// Which members may use a device: worked out once, since every node that it fences asks.
#[derive(Debug, Clone)]
pub(crate) struct Runners {
    /// Those that constraints tell apart, by their places among the nodes.
    told_apart: BTreeMap<usize, Option<bool>>,
    /// What holds for each of the others.
    of_others: Option<bool>,
    /// How many members may, how many may not, and of how many the document cannot tell.
    tally: [usize; 3],
}

/// Some of the members.
pub(super) struct Party {
    places: NodeSet,
    count: usize,
}

/// The place of an answer in a tally.
fn column(may: Option<bool>) -> usize {
    match may {
        Some(true) => 0,
        Some(false) => 1,
        None => 2,
    }
}

impl Runners {
    fn may(&self, place: usize) -> Option<bool> {
        let told_apart = self.told_apart.get(&place);
        told_apart.copied().unwrap_or(self.of_others)
    }

    /// How many members beside this one give that answer.
    fn count_beside(&self, place: Option<usize>, answer: Option<bool>) -> usize {
        let is_it = place.is_some_and(|place| self.may(place) == answer);
        self.tally[column(answer)] - usize::from(is_it)
    }

    /// Whether any of these members may.
    fn any_of(&self, party: &Party) -> Option<bool> {
        let told_apart = self.told_apart.iter();
        let told_apart = told_apart.filter(|(place, _)| party.places.contains(**place));
        let told_apart: Vec<_> = told_apart.map(|(_, may)| *may).collect();
        let has_others = party.count > told_apart.len();
        any(told_apart
            .into_iter()
            .chain(has_others.then_some(self.of_others)))
    }
}

impl<'c> Cluster<'c> {
    /// The members, each with whether it may use the device; None where the document cannot tell. Nobody where the
    /// members are not known. Remote and guest nodes never run fence devices.
    pub fn runners(
        &self,
        device: &FenceDevice<'c>,
    ) -> impl Iterator<Item = (&ClusterNode<'c>, Option<bool>)> {
        let runners = self.runners_of(device);
        self.runner_nodes()
            .map(move |(place, node)| (node, runners.may(place)))
    }

    /// Whether a device can be used by the node itself, and by another member. None where the members are not known.
    ///
    /// The only member of a cluster counts as both: it is fenced only after a failed stop, and then fences itself.
    pub(super) fn may_be_used_by(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> [Option<bool>; 2] {
        if self.nodes().is_none() {
            return [None; 2];
        }
        let runners = self.runners_of(device);
        let itself = self.member_place(node);
        if let Some(place) = itself.filter(|_| self.member_places().len() == 1) {
            return [runners.may(place); 2];
        }
        let others = [Some(true), None]
            .into_iter()
            .find(|answer| runners.count_beside(itself, *answer) > 0);
        [
            itself.map_or(Some(false), |place| runners.may(place)),
            others.unwrap_or(Some(false)),
        ]
    }

    /// The one member beside this node that may use the device, or perhaps may, if there is just one.
    pub fn only_runner_beside(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> Option<&ClusterNode<'c>> {
        let runners = self.runners_of(device);
        let itself = self.member_place(node);
        let count = |answer| runners.count_beside(itself, answer);
        if count(Some(true)) + count(None) != 1 {
            return None;
        }
        let mut others = self.runner_nodes();
        let other =
            others.find(|(place, _)| Some(*place) != itself && runners.may(*place) != Some(false));
        other.map(|(_, other)| other)
    }

    /// Whether a node may use the device: never one that is no member. None where the document cannot tell.
    pub fn may_use(&self, device: &FenceDevice<'c>, node: &ClusterNode<'_>) -> Option<bool> {
        let place = self.member_place(node);
        place.map_or(Some(false), |place| self.runners_of(device).may(place))
    }

    /// Whether every member beside this one may use the device for sure.
    pub fn may_all_others_use(&self, device: &FenceDevice<'c>, node: &ClusterNode<'_>) -> bool {
        let runners = self.runners_of(device);
        let itself = self.member_place(node);
        let mut doubts = [Some(false), None].into_iter();
        doubts.all(|answer| runners.count_beside(itself, answer) == 0)
    }

    /// Whether any of these members may use the device.
    pub(super) fn may_be_used_by_any(
        &self,
        device: &FenceDevice<'c>,
        party: &Party,
    ) -> Option<bool> {
        self.runners_of(device).any_of(party)
    }

    /// Those of these nodes that are members.
    pub(super) fn party(&self, members: &[&ClusterNode<'_>]) -> Party {
        let all = self.nodes().unwrap_or_default();
        let mut places = NodeSet::none(all.len());
        for member in members {
            if let Some(place) = self.member_place(member) {
                places.insert(place);
            }
        }
        let count = places.len() as usize;
        Party { places, count }
    }

    /// The place of a member among the nodes.
    fn member_place(&self, node: &ClusterNode<'_>) -> Option<usize> {
        let place = self.nodes.place(&node.name)?;
        let known = self.nodes()?.get(place)?;
        (known.kind == NodeKind::Member).then_some(place)
    }

    fn runners_of(&self, device: &FenceDevice<'c>) -> Cow<'_, Runners> {
        let known = self.place_of_device(device);
        match known.and_then(|at| self.runners.get(at)) {
            Some(known) => Cow::Borrowed(known.get_or_init(|| self.find_runners(device))),
            None => Cow::Owned(self.find_runners(device)),
        }
    }

    fn find_runners(&self, device: &FenceDevice<'c>) -> Runners {
        let constraints = self.constraints_on(&device.resource);
        let members = self.member_places();
        let ask = |place: &usize| self.placement_at(&constraints, *place).is_allowed();
        let told_apart: BTreeMap<_, _> = match self.places_named_by(&constraints) {
            Some(named) => {
                let named = named.iter().filter(|place| self.is_member(**place));
                named.map(|place| (*place, ask(place))).collect()
            }
            None => members.iter().map(|place| (*place, ask(place))).collect(),
        };
        // One of the others speaks for all of them.
        let mut others = members.iter();
        let other = others.find(|place| !told_apart.contains_key(place));
        let of_others = other.and_then(ask);
        let mut tally = [0; 3];
        tally[column(of_others)] = members.len() - told_apart.len();
        for may in told_apart.values() {
            tally[column(*may)] += 1;
        }
        Runners {
            told_apart,
            of_others,
            tally,
        }
    }

    fn is_member(&self, place: usize) -> bool {
        let node = self.nodes().and_then(|nodes| nodes.get(place));
        node.is_some_and(|node| node.kind == NodeKind::Member)
    }

    /// The places of the members among the nodes, where they are known.
    fn member_places(&self) -> &[usize] {
        let known = self.nodes().is_some();
        if known { self.nodes.members() } else { &[] }
    }

    /// The members with their places among the nodes, where they are known.
    pub(in crate::cluster) fn runner_nodes(
        &self,
    ) -> impl Iterator<Item = (usize, &ClusterNode<'c>)> {
        let nodes = self.nodes().unwrap_or_default().iter().enumerate();
        nodes.filter(|(_, node)| node.kind == NodeKind::Member)
    }
}
