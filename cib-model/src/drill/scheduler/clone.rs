//! Nodes for the instances of a clone.

use std::cmp::Reverse;

use super::propagate::Passing;
use super::{Cause, Progress, Scheduler};
use crate::drill::model::Kind;
use crate::drill::outcome::InstanceRole;
use crate::drill::scheduler::scores::{Scores, factor};
use crate::value::Score;

impl Scheduler<'_, '_> {
    pub(super) fn place_clone(&mut self, clone: usize) {
        let Kind::Clone {
            instances,
            most_per_node,
            promoted,
            ..
        } = &self.plan.units[clone].kind
        else {
            return;
        };
        if promoted.is_some() {
            self.add_promotion_scores(instances);
        }
        self.progress[clone] = Progress::Busy;
        for tie in self.ties_placing(clone) {
            self.place(self.plan.ties[tie].primary, None);
        }
        for at in self.ties_placed(clone) {
            if !self.has_influence(at) {
                continue;
            }
            let tie = self.plan.ties[at];
            let passing = Passing {
                factor: factor(tie.score),
                attribute: tie.attribute,
                only_up: true,
                at_any_price: false,
                upwards: false,
            };
            let mut scores = self.scores[clone].clone();
            self.notes.trail.begin(at, self.watched.has(clone));
            self.pass(tie.dependent, &mut scores, passing);
            self.note_wishes(clone);
            self.scores[clone] = scores;
        }
        self.spread(clone, instances, *most_per_node);
        if let Some(limits) = promoted {
            self.promote(clone, instances, *limits);
        }
        self.progress[clone] = Progress::Done;
    }

    /// Instances stay where they run, as far as each node then has about the same number; the others go where there is room.
    fn spread(&mut self, clone: usize, instances: &[usize], most_per_node: usize) {
        let nodes = self.plan.nodes.len();
        let usable =
            (0..nodes).filter(|node| self.is_up(*node) && self.scores[clone].allows(*node));
        let usable = usable.count();
        self.is_scarce[clone] = instances.len() < usable;
        let fair = (instances.len() / usable.max(1)).max(1);
        let mut taken = vec![0; nodes];
        let sorted = self.in_order(clone, instances);
        self.sorted[clone].clone_from(&sorted);
        for instance in &sorted {
            let Some(node) = self.now.node_of(self.plan, *instance) else {
                continue;
            };
            if taken[node] >= fair || !self.is_up(node) || !self.scores[clone].allows(node) {
                continue;
            }
            self.place_instance(clone, *instance, Some(node), most_per_node, &mut taken);
        }
        for instance in &sorted {
            if self.progress[*instance] == Progress::Open {
                self.place_instance(clone, *instance, None, most_per_node, &mut taken);
            }
        }
    }

    /// The order in which instances get their nodes: those that run, then those that do not, and last those that may not stay
    /// where they run. Of those that run first the ones whose nodes are there, and whose nodes the clone and what it is placed
    /// with like best.
    pub(super) fn in_order(&mut self, clone: usize, instances: &[usize]) -> Vec<usize> {
        let mut keyed = Vec::new();
        for instance in instances {
            let node = self.now.node_of(self.plan, *instance);
            let number = self.plan.units[*instance].number;
            let leaf = self.plan.leaves(*instance).first().copied();
            let running = leaf.and_then(|leaf| self.now.running[leaf]);
            let is_promoted = running.is_some_and(|it| it.role == InstanceRole::Promoted);
            let node_is_gone = node.is_some_and(|node| !self.is_up(node));
            let key = (
                self.is_banned(*instance),
                node.is_none(),
                node_is_gone,
                !is_promoted,
            );
            keyed.push((key, Reverse(None), number, *instance));
        }
        keyed.sort_unstable();
        // To ask all colocations takes long, and decides only between instances that are equal so far.
        let equals = keyed.chunk_by_mut(|one, other| one.0 == other.0);
        for equals in equals.filter(|it| it.len() > 1) {
            for (_, pull, _, instance) in &mut *equals {
                let node = self.now.node_of(self.plan, *instance);
                *pull = Reverse(node.map(|node| self.pull(clone, node)));
            }
            equals.sort_unstable();
        }
        keyed.into_iter().map(|(.., instance)| instance).collect()
    }

    /// Whether something of an instance runs where it may not stay.
    fn is_banned(&self, instance: usize) -> bool {
        self.plan.leaves(instance).iter().copied().any(|leaf| {
            let running = self.now.running[leaf];
            running.is_some_and(|it| !self.scores[leaf].allows(it.node))
        })
    }

    /// How much the colocations of a clone like one of its nodes.
    pub(super) fn pull(&mut self, clone: usize, node: usize) -> Score {
        let mut scores = Scores::all(self.plan.nodes.len(), None);
        scores[node] = Some(Score::ZERO);
        let ties = [
            (true, self.ties_placing(clone)),
            (false, self.ties_placed(clone)),
        ];
        for (upwards, ties) in ties {
            for at in ties {
                let tie = self.plan.ties[at];
                if !upwards && !self.has_influence(at) {
                    continue;
                }
                let other = if upwards { tie.primary } else { tie.dependent };
                let passing = Passing {
                    factor: factor(tie.score),
                    attribute: tie.attribute,
                    only_up: !upwards,
                    at_any_price: upwards,
                    upwards: false,
                };
                self.pass(other, &mut scores, passing);
            }
        }
        scores[node].unwrap_or(Score::ZERO)
    }

    fn place_instance(
        &mut self,
        clone: usize,
        instance: usize,
        wished: Option<usize>,
        most_per_node: usize,
        taken: &mut [usize],
    ) {
        if wished.is_some_and(|node| !self.scores[instance].allows(node)) {
            return;
        }
        for (node, taken) in taken.iter().enumerate() {
            if *taken >= most_per_node || !self.scores[clone].allows(node) {
                self.ban_within(instance, node, Cause::Full);
            }
        }
        let is_group = matches!(self.plan.units[instance].kind, Kind::Group { .. });
        let before = wished.map(|_| self.scores[instance].clone());
        let notes = self.notes.placing.len();
        let placed = self.place(instance, wished);
        match (placed, before) {
            // A group whose first member likes another node better goes there, whoever has that node.
            (Some(node), Some(_)) if wished != Some(node) && is_group => {}
            // Another node is better: the instance is placed again when all that stay have their nodes.
            (Some(node), Some(before)) if wished != Some(node) => {
                self.displace(instance);
                self.forget(instance, notes);
                self.scores[instance] = before;
                self.attempts[instance] += 1;
            }
            (Some(node), _) => taken[node] += 1,
            (None, _) => {}
        }
    }

    /// Takes back where a resource was placed.
    pub(super) fn displace(&mut self, unit: usize) {
        for child in self.plan.children(unit) {
            self.displace(*child);
        }
        if let (Kind::Primitive, Some(node)) = (&self.plan.units[unit].kind, self.nodes[unit]) {
            self.load[node] -= 1;
            self.take(unit, node, -1);
        }
        self.nodes[unit] = None;
        self.roles[unit] = InstanceRole::Stopped;
        self.progress[unit] = Progress::Open;
    }
}
