//! How the scores of a resource are passed on to those that it is to run with.

use super::{Progress, Scheduler};
use crate::drill::model::Kind;
use crate::drill::scheduler::scores::{Scores, factor, share};
use crate::value::Score;

/// How scores are passed on.
#[derive(Debug, Clone, Copy)]
pub(super) struct Passing {
    pub(super) factor: f32,
    /// The attribute by which nodes count as one.
    pub(super) attribute: Option<usize>,
    /// Whether nothing may take a node below zero.
    pub(super) only_up: bool,
    /// Whether it counts also where the resource could then run nowhere.
    pub(super) at_any_price: bool,
    /// Whether what comes is that of the resources that it is placed by, and not of those that it places.
    pub(super) upwards: bool,
}

impl Scheduler<'_, '_> {
    /// A resource takes over what another wants that is placed by it.
    pub(super) fn heed(&mut self, unit: usize, at: usize) {
        let tie = self.plan.ties[at];
        let passing = Passing {
            factor: factor(tie.score),
            attribute: tie.attribute,
            only_up: false,
            at_any_price: false,
            upwards: false,
        };
        let mut scores = std::mem::take(&mut self.scores[unit]);
        // The resource may be asked for its own scores on the way.
        self.scores[unit] = scores.clone();
        self.notes.trail.begin(at, self.watched.has(unit));
        self.pass(tie.dependent, &mut scores, passing);
        self.note_wishes(unit);
        self.scores[unit] = scores;
    }

    /// Adds what a resource wants, and those that are placed by it, unless nothing would be left to run on.
    pub(super) fn pass(&mut self, from: usize, to: &mut Scores, passing: Passing) {
        if self.passing[from] || !self.step() {
            return;
        }
        if let Kind::Group { members } = &self.plan.units[from].kind {
            let first = if passing.upwards {
                members.last()
            } else {
                members.first()
            };
            let Some(first) = first else { return };
            self.passing[from] = true;
            self.pass(*first, to, passing);
            if self.progress[from] != Progress::Open {
                self.pass_on(from, to, passing);
            }
            self.passing[from] = false;
            return;
        }
        self.passing[from] = true;
        let mut sum = to.clone();
        let shut_before = self.shut.clone();
        let kept = self.notes.trail.len();
        for (node, score) in to.known() {
            let own = self.best_alike(from, node, passing.attribute);
            if passing.factor < 0.0 && own < Score::ZERO || self.shut.contains(&node) {
                continue;
            }
            let share = share(own, passing.factor);
            let new = score.plus(share);
            if !passing.only_up || new >= Score::ZERO || score < Score::ZERO {
                sum[node] = Some(new);
                self.notes.trail.add(node, share, from, own);
            } else if score > Score::ZERO {
                self.shut.push(node);
                self.notes.trail.add(node, Score::MINUS_INFINITY, from, own);
            }
        }
        if self.is_possible_but_for(&sum, &self.shut) {
            self.pass_on(from, &mut sum, passing);
            for node in self.shut.drain(..) {
                sum[node] = Some(Score::new(1));
            }
            *to = sum;
        } else {
            self.shut = shut_before;
            if passing.at_any_price {
                *to = sum;
            } else {
                self.notes.trail.take_back(kept);
            }
        }
        self.passing[from] = false;
    }

    fn pass_on(&mut self, from: usize, to: &mut Scores, passing: Passing) {
        let ties = if passing.upwards {
            self.ties_placing(from)
        } else {
            self.ties_placed(from)
        };
        for at in ties {
            let tie = self.plan.ties[at];
            if !self.has_influence(at) {
                continue;
            }
            let other = if passing.upwards {
                tie.primary
            } else {
                tie.dependent
            };
            let passing = Passing {
                factor: factor(tie.score) * passing.factor.signum(),
                attribute: tie.attribute,
                at_any_price: false,
                ..passing
            };
            self.notes.trail.enter(at);
            self.pass(other, to, passing);
            self.notes.trail.leave();
        }
    }

    /// What a resource wants on a node, or on the best of those that are the same for a colocation.
    fn best_alike(&self, unit: usize, node: usize, attribute: Option<usize>) -> Score {
        let score = |node: usize| {
            let own = self.scores[unit][node].filter(|_| self.is_up(node));
            own.unwrap_or(Score::MINUS_INFINITY)
        };
        if attribute.is_none() {
            return score(node);
        }
        let nodes = 0..self.plan.nodes.len();
        let alike = nodes.filter(|other| self.plan.are_alike(attribute, *other, node));
        alike.map(score).max().unwrap_or(Score::MINUS_INFINITY)
    }
}
