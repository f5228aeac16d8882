//! What moved the scores of resources that somebody asks about.

pub(super) mod path;
pub(crate) mod watched;

use std::collections::BTreeMap;

use path::{Trail, Wish};

use super::Scheduler;
use crate::cib::{Location, Ticket};
use crate::drill::scheduler::scores::Scores;
use crate::value::Score;

/// Why a score is what it is.
#[derive(Debug, Clone, Copy)]
pub(in crate::drill) enum Cause<'v> {
    /// A location constraint.
    Location(Option<&'v Location<'v>>),
    /// A location constraint that asks for a node attribute, and the resource that would set it there.
    Attribute(Option<&'v Location<'v>>, usize),
    /// It runs there.
    Stickiness,
    /// It runs there, and nothing keeps it: its stickiness is 0.
    Loose,
    /// It has failed there.
    Failed,
    /// It has failed there, and may try again as often as it likes.
    Again,
    /// Another node has it for itself.
    Exclusive,
    /// It is told to stay stopped.
    Stopped,
    /// The cluster runs it only where a constraint allows it.
    Unlisted,
    /// It cannot run on a remote node.
    Remote,
    /// The clone may not run there, or other instances take the room.
    Full,
    /// The agent wants the instance there to be promoted.
    Promotion,
    /// It may not be promoted.
    Unpromoted,
    /// The node has no room for it.
    Capacity,
    /// It needs a ticket.
    Ticket(&'v Ticket<'v>),
    /// A colocation with a resource that has its node already, by its number.
    With(usize),
    /// What another resource wants that is placed by it.
    Wish(Wish),
    /// Another node is as good, and is taken.
    Equal(usize, Advantage),
}

/// What decides between two nodes with the same score.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::drill) enum Advantage {
    /// The resource runs there.
    Current,
    /// It has more room.
    Room,
    /// Fewer resources got it before.
    Load,
    /// It comes first by name.
    Name,
}

/// Something that moved the score of a resource for a node.
#[derive(Debug, Clone, Copy)]
pub(in crate::drill) struct Note<'v> {
    pub(in crate::drill) unit: usize,
    pub(in crate::drill) node: usize,
    pub(in crate::drill) score: Score,
    pub(in crate::drill) cause: Cause<'v>,
}

/// What moved the scores of resources.
#[derive(Debug, Default)]
pub(in crate::drill) struct Notes<'v> {
    /// Of where they run.
    pub(in crate::drill) placing: Vec<Note<'v>>,
    /// Of which instances are promoted.
    pub(in crate::drill) promoting: Vec<Note<'v>>,
    /// How much an instance is to be promoted on its node.
    pub(in crate::drill) promotion: BTreeMap<(usize, usize), Score>,
    pub(in crate::drill) trail: Trail,
}

impl<'v> Scheduler<'_, 'v> {
    /// The scores before something changes them, if anybody asks about the resource.
    pub(super) fn before(&self, unit: usize) -> Option<Scores> {
        let is_watched = self.watched.has(unit);
        is_watched.then(|| self.scores[unit].clone())
    }

    /// Keeps what has changed, and why.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "nobody needs the old scores any more"
    )]
    pub(super) fn note(&mut self, unit: usize, before: Option<Scores>, cause: Cause<'v>) {
        for (node, old) in before.iter().flat_map(Scores::known) {
            let new = self.scores[unit][node].unwrap_or(old);
            if new != old {
                self.notes.placing.push(Note {
                    unit,
                    node,
                    score: difference(old, new),
                    cause,
                });
            }
        }
    }

    /// Keeps something about a single node.
    pub(super) fn remark(&mut self, unit: usize, node: usize, cause: Cause<'v>) {
        if self.watched.has(unit) {
            self.notes.placing.push(Note {
                unit,
                node,
                score: Score::ZERO,
                cause,
            });
        }
    }

    /// Keeps what others want of a resource.
    pub(super) fn note_wishes(&mut self, unit: usize) {
        let wishes = self.notes.trail.end().into_iter();
        let notes = wishes.map(|(node, score, wish)| Note {
            unit,
            node,
            score,
            cause: Cause::Wish(wish),
        });
        self.notes.placing.extend(notes);
    }

    /// Keeps what is said of promoting an instance on its node.
    pub(super) fn note_promotion(
        &mut self,
        (instance, node): (usize, usize),
        score: Score,
        cause: Cause<'v>,
    ) {
        if self.watched.has(instance) {
            self.notes.promoting.push(Note {
                unit: instance,
                node,
                score,
                cause,
            });
        }
    }

    /// Keeps what others want of the instances that may be promoted.
    pub(super) fn note_promotion_wishes(&mut self, wanted: &[(usize, Option<usize>, Score)]) {
        for (node, score, wish) in self.notes.trail.end() {
            let may =
                |it: &&(usize, Option<usize>, Score)| it.1 == Some(node) && it.2 >= Score::ZERO;
            for (instance, ..) in wanted.iter().filter(may) {
                self.note_promotion((*instance, node), score, Cause::Wish(wish));
            }
        }
    }

    /// Keeps how much an instance is to be promoted.
    pub(super) fn keep_promotion(&mut self, place: (usize, usize), score: Score) {
        if self.watched.has(place.0) {
            self.notes.promotion.insert(place, score);
        }
    }

    /// Forgets what was kept of a resource since there were so many notes: it is placed again.
    pub(super) fn forget(&mut self, unit: usize, since: usize) {
        if self.notes.placing.len() > since {
            let mut later = self.notes.placing.split_off(since);
            later.retain(|note| note.unit != unit);
            self.notes.placing.append(&mut later);
            for child in self.plan.children(unit) {
                self.forget(*child, since);
            }
        }
    }
}

/// What was added to a score. An infinity is one whatever was there before.
pub(super) fn difference(old: Score, new: Score) -> Score {
    if new.is_ban() || new == Score::INFINITY {
        new
    } else {
        Score::new(i64::from(new.number()) - i64::from(old.number()))
    }
}
