//! Which instances of a promotable clone are promoted.

use std::cmp::Reverse;

use super::propagate::Passing;
use super::trace::difference;
use super::{Cause, Progress, Scheduler};
use crate::drill::model::{Kind, Most, Tie};
use crate::drill::outcome::InstanceRole;
use crate::drill::scheduler::scores::factor;
use crate::value::{Role, Score};

impl Scheduler<'_, '_> {
    /// What the agents of an instance say of promotion on a node; none where they have said nothing.
    fn promotion_score(&self, first: &[usize], node: usize) -> Option<Score> {
        let scores = first
            .iter()
            .filter_map(|leaf| self.now.promotion.get(&(*leaf, node)));
        scores.copied().reduce(Score::plus)
    }

    /// On which nodes instances run.
    fn taken(&self, instances: &[usize]) -> Vec<bool> {
        let mut taken = vec![false; self.plan.nodes.len()];
        for instance in instances {
            if let Some(node) = self.now.node_of(self.plan, *instance) {
                taken[node] = true;
            }
        }
        taken
    }

    /// Whether what is said of promotion on a node counts for an instance. One that runs heeds it for its own node, and for
    /// those that no other has.
    fn heeds(&self, taken: &[bool], instance: usize, node: usize) -> bool {
        let own = self.now.node_of(self.plan, instance);
        !taken[node] || own.is_none_or(|own| own == node)
    }

    /// Instances go where their agents want to be promoted.
    pub(super) fn add_promotion_scores(&mut self, instances: &[usize]) {
        let taken = self.taken(instances);
        for instance in instances {
            let names = self.plan.names_of(instances, *instance);
            for node in 0..self.plan.nodes.len() {
                if !self.heeds(&taken, *instance, node) {
                    continue;
                }
                let score = self.promotion_score(names, node);
                if let Some(score) = score.filter(|it| *it > Score::ZERO) {
                    let before = self.before(*instance);
                    self.scores[*instance].add(node, score);
                    self.note(*instance, before, Cause::Promotion);
                }
            }
        }
    }

    /// Promotes as many instances as there may be, those that are wanted most.
    pub(super) fn promote(&mut self, clone: usize, instances: &[usize], limits: (usize, usize)) {
        let mut wanted = Vec::new();
        let taken = self.taken(instances);
        for instance in self.in_order(clone, instances) {
            for &leaf in self.plan.leaves(instance) {
                if self.nodes[leaf].is_some() {
                    self.roles[leaf] = InstanceRole::Unpromoted;
                }
            }
            if self.lacks_neighbour(instance) {
                self.displace(instance);
                self.progress[instance] = Progress::Done;
            }
            let node = self.nodes[instance];
            let score = match node {
                Some(node) => {
                    self.roles[instance] = InstanceRole::Unpromoted;
                    let names = if self.heeds(&taken, instance, node) {
                        self.plan.names_of(instances, instance)
                    } else {
                        &[]
                    };
                    self.own_wish(clone, instance, node, names)
                }
                None => Score::ZERO,
            };
            wanted.push((instance, node, score));
        }
        self.add_wishes_of_others(clone, &mut wanted);
        wanted.sort_by_cached_key(|(instance, _, score)| {
            let leaf = self.plan.leaves(*instance).first().copied();
            let running = leaf.and_then(|leaf| self.now.running[leaf]);
            let is_promoted = running.is_some_and(|it| it.role == InstanceRole::Promoted);
            (Reverse(*score), !is_promoted, !self.has_company(*instance))
        });
        self.sorted[clone] = wanted.iter().map(|(instance, ..)| *instance).collect();
        let (mut left, most_per_node) = limits;
        let mut taken = vec![0; self.plan.nodes.len()];
        for (instance, node, score) in wanted {
            let Some(node) = node.filter(|node| taken[*node] < most_per_node) else {
                continue;
            };
            if left == 0 || score < Score::ZERO {
                continue;
            }
            left -= 1;
            taken[node] += 1;
            self.roles[instance] = InstanceRole::Promoted;
            for &leaf in self.plan.leaves(instance) {
                self.roles[leaf] = InstanceRole::Promoted;
            }
        }
    }

    /// Whether an instance has no node after all: it would have to be promoted with an instance of another clone, and there is
    /// none on its node. Groups stay.
    fn lacks_neighbour(&self, instance: usize) -> bool {
        let is_group = matches!(self.plan.units[instance].kind, Kind::Group { .. });
        let Some(node) = self.nodes[instance].filter(|_| !is_group) else {
            return false;
        };
        self.ties_placing(instance).any(|at| {
            let tie = &self.plan.ties[at];
            let is_demand = tie.dependent_role == Some(Role::Promoted)
                && tie.primary_role.is_none()
                && tie.score == Score::INFINITY;
            let Kind::Clone { instances, .. } = &self.plan.units[tie.primary].kind else {
                return false;
            };
            is_demand
                && self.is_interleaved(instance, tie.primary)
                && !instances.iter().any(|it| self.nodes[*it] == Some(node))
        })
    }

    /// How much an instance is to be promoted by its agents, location constraints and colocations.
    fn own_wish(&mut self, clone: usize, instance: usize, node: usize, names: &[usize]) -> Score {
        let plan = self.plan;
        let place = (instance, node);
        let leaves = plan.leaves(instance);
        let is_whole = leaves.iter().all(|leaf| self.nodes[*leaf].is_some());
        let mut tickets = plan.tickets.iter();
        let lacked = tickets.find(|(unit, ..)| *unit == clone);
        if !is_whole || lacked.is_some() || plan.units[instance].most == Most::Unpromoted {
            let cause = lacked.map_or(Cause::Unpromoted, |(_, ticket, _)| Cause::Ticket(ticket));
            self.note_promotion(place, Score::MINUS_INFINITY, cause);
            return Score::MINUS_INFINITY;
        }
        let known = self.promotion_score(names, node);
        let mut score = known.unwrap_or(Score::new(-1));
        self.note_promotion(place, score, Cause::Promotion);
        let constraints = plan.units[clone].promotion.iter();
        for (_, more, location) in constraints.filter(|(at, ..)| *at == node) {
            score = score.plus(*more);
            self.note_promotion(place, *more, Cause::Location(Some(location)));
        }
        // The priority of a group is not moved by colocations: they change that of its first member.
        if matches!(self.plan.units[instance].kind, Kind::Primitive) {
            for at in self.ties_placing(instance) {
                let tie = self.plan.ties[at];
                if tie.dependent_role == Some(Role::Promoted) {
                    let before = score;
                    score = self.prefer(score, instance, node, &tie);
                    if score != before {
                        self.note_promotion(place, difference(before, score), Cause::With(at));
                    }
                }
            }
        }
        score
    }

    /// Adds what the resources want that run with the promoted instance, for those that may be promoted.
    fn add_wishes_of_others(&mut self, clone: usize, wanted: &mut [(usize, Option<usize>, Score)]) {
        let mut sums = self.scores[clone].clone();
        for (_, node, score) in &*wanted {
            if let Some(node) = node.filter(|_| *score >= Score::ZERO) {
                sums.add(node, *score);
            }
        }
        let passing = |tie: &Tie<'_>, only_up| Passing {
            factor: factor(tie.score),
            attribute: tie.attribute,
            only_up,
            at_any_price: !only_up && tie.score == Score::INFINITY,
            upwards: false,
        };
        self.passing[clone] = true;
        for at in self.ties_placing(clone) {
            let tie = self.plan.ties[at];
            if tie.dependent_role == Some(Role::Promoted) {
                self.notes.trail.begin(at, self.watched.has(clone));
                self.pass(tie.primary, &mut sums, passing(&tie, false));
                self.note_promotion_wishes(wanted);
            }
        }
        for at in self.ties_placed(clone) {
            let tie = self.plan.ties[at];
            if tie.primary_role == Some(Role::Promoted) && self.has_influence(at) {
                self.notes.trail.begin(at, self.watched.has(clone));
                self.pass(tie.dependent, &mut sums, passing(&tie, true));
                self.note_promotion_wishes(wanted);
            }
        }
        self.passing[clone] = false;
        for (instance, node, score) in wanted {
            let Some(node) = *node else { continue };
            if *score >= Score::ZERO {
                *score = sums[node].unwrap_or(*score);
            }
            self.keep_promotion((*instance, node), *score);
        }
        // What is placed by the clone then feels where it is wanted to be promoted.
        self.scores[clone] = sums;
    }

    /// What a colocation of the promoted instance says of one on that node.
    fn prefer(&self, score: Score, instance: usize, node: usize, tie: &Tie<'_>) -> Score {
        let any_of = self.any_of(instance, tie);
        let is_clone = matches!(self.plan.units[tie.primary].kind, Kind::Clone { .. });
        // One instance among others has to be on the very node.
        let is_exact = is_clone && any_of.is_none();
        let attribute = tie.attribute.filter(|_| !is_exact);
        let is_there = |unit: usize| {
            let is_same = |other| self.plan.are_alike(attribute, other, node);
            self.nodes[unit].is_some_and(is_same)
                && (tie.primary_role != Some(Role::Promoted)
                    || self.roles[unit] == InstanceRole::Promoted)
        };
        let there = match any_of {
            Some(instances) => instances.iter().filter(|it| is_there(**it)).count(),
            None => usize::from(self.plan.leaves(tie.primary).iter().copied().any(is_there)),
        };
        match (there, tie.score) {
            // What it demands, the other's own scores say already.
            (_, Score::INFINITY) if any_of.is_some() => score,
            (0, Score::INFINITY) => Score::MINUS_INFINITY,
            (there, by) => std::iter::repeat_n(by, there).fold(score, Score::plus),
        }
    }

    /// The instances of the other clone of a tie, where any of them will do.
    fn any_of(&self, instance: usize, tie: &Tie<'_>) -> Option<&[usize]> {
        let is_any = tie.primary_role.is_none() && !self.is_interleaved(instance, tie.primary);
        match &self.plan.units[tie.primary].kind {
            Kind::Clone { instances, .. } if is_any => Some(instances),
            _ => None,
        }
    }

    /// Whether any instance of a clone with which it has to be promoted is on its node. Of several that are wanted as much,
    /// one with company is promoted.
    fn has_company(&self, instance: usize) -> bool {
        let Some(node) = self.nodes[instance] else {
            return false;
        };
        self.ties_placing(instance).any(|at| {
            let tie = &self.plan.ties[at];
            let is_there = |other: &usize| {
                let is_same = |other| self.plan.are_alike(tie.attribute, other, node);
                self.nodes[*other].is_some_and(is_same)
            };
            tie.dependent_role == Some(Role::Promoted)
                && tie.score == Score::INFINITY
                && self
                    .any_of(instance, tie)
                    .is_some_and(|them| them.iter().any(is_there))
        })
    }
}
