//! A node for a primitive.

use super::trace::Advantage;
use super::{Cause, Progress, Scheduler};
use crate::drill::outcome::InstanceRole;
use crate::value::Score;

impl Scheduler<'_, '_> {
    pub(super) fn place_primitive(&mut self, unit: usize, wished: Option<usize>) -> Option<usize> {
        self.progress[unit] = Progress::Busy;
        for tie in self.ties_placing(unit) {
            let before = self.before(unit);
            self.follow(unit, tie);
            self.note(unit, before, Cause::With(tie));
        }
        for tie in self.ties_placed(unit) {
            if self.has_influence(tie) {
                self.heed(unit, tie);
            }
        }
        if self.is_stopped(unit) {
            let before = self.before(unit);
            for node in 0..self.plan.nodes.len() {
                self.scores[unit].ban(node);
            }
            self.note(unit, before, Cause::Stopped);
        }
        self.ban_full_nodes(unit);
        let node = if self.plan.units[unit].is_managed {
            self.best_node(unit, wished)
        } else {
            self.now.running[unit].map(|it| it.node)
        };
        self.progress[unit] = Progress::Done;
        self.nodes[unit] = node;
        self.roles[unit] = InstanceRole::Stopped;
        if let Some(node) = node {
            self.compare(unit, node, wished);
            self.load[node] += 1;
            self.take(unit, node, 1);
            self.roles[unit] = InstanceRole::Started;
        }
        node
    }

    /// Keeps why none of the other nodes with the same score is taken, if anybody asks about the resource.
    fn compare(&mut self, unit: usize, node: usize, wished: Option<usize>) {
        if !self.watched.has(unit) || !self.plan.units[unit].is_managed {
            return;
        }
        let score = self.scores[unit][node];
        let current = self.now.running[unit].map(|it| it.node);
        let stays = current == Some(node) && score > Some(Score::ZERO);
        for other in 0..self.plan.nodes.len() {
            if other == node || !self.is_up(other) || self.scores[unit][other] != score {
                continue;
            }
            let advantage = if stays || wished == Some(node) {
                Advantage::Current
            } else if self.by_room(node, other).is_ne() {
                Advantage::Room
            } else if self.load[node] != self.load[other] {
                Advantage::Load
            } else if current == Some(node) {
                Advantage::Current
            } else {
                Advantage::Name
            };
            self.remark(unit, other, Cause::Equal(node, advantage));
        }
    }

    /// The node with the highest score; of those the one with the most room, where that counts, then the one with the fewest
    /// resources, then the current one, then the first by name.
    fn best_node(&self, unit: usize, wished: Option<usize>) -> Option<usize> {
        let scores = &self.scores[unit];
        let current = self.now.running[unit].map(|it| it.node);
        let usable = scores
            .known()
            .filter(|(node, score)| self.is_up(*node) && *score >= Score::ZERO);
        let key = |node: usize| {
            let is_elsewhere = current != Some(node);
            (self.load[node], is_elsewhere, self.plan.nodes[node].rank)
        };
        let (best, score) = usable.reduce(|best, next| {
            let order = best.1.cmp(&next.1).reverse();
            let order = order.then_with(|| self.by_room(best.0, next.0));
            let order = order.then_with(|| key(best.0).cmp(&key(next.0)));
            if order.is_gt() { next } else { best }
        })?;
        let is_as_good =
            |node: &usize| self.is_up(*node) && scores[*node].is_some_and(|own| own >= score);
        let stays = score > Score::ZERO && !self.plan.units[unit].is_unique;
        let current = current.filter(|_| stays);
        let wished = wished.filter(is_as_good);
        wished.or_else(|| current.filter(is_as_good)).or(Some(best))
    }
}
