//! Computes and describes the effect of an event on one service.

use super::placement_index::{Location, Locations, ServicePart};
use super::restart_nodes::RestartNodes;
use crate::drill::{EventKind, PlayedEvent, Reaction, Role};
use crate::text::phrases::name;

/// Returns the phrase for services that move only for lack of stickiness.
pub(in crate::drill) fn no_stickiness_note(are_many: bool) -> &'static str {
    if are_many {
        " although they could stay (no stickiness)"
    } else {
        " although it could stay (no stickiness)"
    }
}

/// The move of a service to another node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::drill) struct Move<'r> {
    pub(in crate::drill) to: &'r str,
    /// The source node, if the reader would not expect it.
    from: Option<&'r str>,
    is_back: bool,
    /// Whether the service could have stayed.
    pub(in crate::drill) is_avoidable: bool,
}

impl<'r> Move<'r> {
    pub(in crate::drill) fn new(node: &'r str) -> Self {
        Self {
            to: node,
            from: None,
            is_back: false,
            is_avoidable: false,
        }
    }
}

/// The effect of an event on a service. Variants are in sentence order: permanent stops first, then moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::drill) enum Change<'r> {
    Nowhere,
    /// All instances of a clone stop after one fails. The flag is set if there are exactly two.
    StopsEverywhere(bool),
    StillNowhere,
    StaysDown,
    NonePromoted,
    Unmonitored,
    Stops(&'r str),
    Promoted(&'r str),
    /// The instance on this node is restarted, then promoted.
    RestartsPromoted(&'r str),
    Moves(Move<'r>),
    Starts(&'r str),
    AlsoStarts(&'r str),
    /// The service moves to this node and back again.
    Detours(&'r str),
    Restarts(RestartNodes<'r>),
    Waits,
    OthersRestart(RestartNodes<'r>),
    NotThereAgain,
}

impl Change<'_> {
    pub(in crate::drill) fn is_bad(self) -> bool {
        matches!(
            self,
            Self::Nowhere
                | Self::StopsEverywhere(_)
                | Self::StillNowhere
                | Self::StaysDown
                | Self::NonePromoted
        )
    }

    /// Describes this change for the services in `names`. The node `here`, where the event happens, is called "there".
    pub(in crate::drill) fn describe(self, names: &str, are_many: bool, here: &str) -> String {
        let at = |node: &str| match node {
            node if node == here => "there".to_owned(),
            node => format!("on {}", name(node)),
        };
        let (s, is, does, them) = if are_many {
            ("", "are", "do", "them")
        } else {
            ("s", "is", "does", "it")
        };
        match self {
            Self::Nowhere => format!("{names} RUN{} NOWHERE", s.to_uppercase()),
            Self::StopsEverywhere(are_two) => format!(
                "{names} STOP{} ON {} NODES and {does} not start again",
                s.to_uppercase(),
                if are_two { "BOTH" } else { "ALL" }
            ),
            Self::StillNowhere => format!("{names} still RUN{} NOWHERE", s.to_uppercase()),
            Self::StaysDown => {
                format!(
                    "{names} STAY{} DOWN: Pacemaker tries again and again, only there",
                    s.to_uppercase()
                )
            }
            Self::NonePromoted => format!("{names} {is} promoted NOWHERE"),
            Self::Unmonitored => {
                format!("{names} stay{s} stopped, but Pacemaker still tries to fence with {them}")
            }
            Self::Promoted(node) if names == "it" => {
                format!("its instance {} is promoted", at(node))
            }
            Self::Promoted(node) => format!("{names} {is} promoted {}", at(node)),
            Self::RestartsPromoted(node) => {
                format!("{names} restart{s} {} and {is} promoted there", at(node))
            }
            Self::Moves(way) => {
                let back = if way.is_back { " back" } else { "" };
                let from = way.from.map(|node| format!(" from {}", name(node)));
                let why = if way.is_avoidable {
                    no_stickiness_note(are_many)
                } else {
                    ""
                };
                let from = from.unwrap_or_default();
                format!("{names} move{s}{back}{from} to {}{why}", name(way.to))
            }
            Self::Starts(node) => format!("{names} start{s} {}", at(node)),
            Self::AlsoStarts(node) => format!("{names} start{s} {} too", at(node)),
            Self::Restarts(restart_nodes) => {
                format!("{names} restart{s}{}", restart_nodes.describe())
            }
            Self::Detours(node) => format!("{names} move{s} to {} and back again", name(node)),
            Self::Waits => format!("{names} wait{s} for it"),
            Self::Stops(node) => format!("{names} stop{s} {}", at(node)),
            Self::OthersRestart(restart_nodes) => {
                let (who, s) = match restart_nodes {
                    RestartNodes::Node(_) | RestartNodes::Other => ("instance", "s"),
                    _ => ("instances", ""),
                };
                let whose = match names {
                    "it" => format!("its other {who}"),
                    _ => format!("the other {who} of {names}"),
                };
                format!("{whose} restart{s}")
            }
            Self::NotThereAgain => format!("{names} {does} not start there again"),
        }
    }
}

/// The context for computing the changes that one event causes.
pub(in crate::drill) struct EventContext<'r> {
    pub(in crate::drill) event: &'r PlayedEvent,
    /// For a returning node: the placement before it failed.
    pub(in crate::drill) origin: Option<Locations<'r>>,
    pub(in crate::drill) nodes: usize,
}

impl<'r> EventContext<'r> {
    pub(in crate::drill) fn changes(&self, part: &ServicePart<'r>) -> Vec<Change<'r>> {
        let origin = self.origin.as_ref();
        let ran = |node: &str| {
            let mut resources = part.resources.iter();
            origin.is_some_and(|origin| resources.any(|it| origin.runs_on(it, node)))
        };
        let ran_somewhere = || {
            let mut resources = part.resources.iter();
            origin.is_some_and(|origin| resources.any(|it| !origin.get(it).is_empty()))
        };
        if part.service.is_fence_device {
            return self.device_changes(part);
        }
        match (part.before, part.after) {
            ([], []) if ran_somewhere() => vec![Change::StillNowhere],
            ([], []) => Vec::new(),
            (all, []) if all.len() > 1 && self.event.event == EventKind::ResourceFails => {
                vec![Change::StopsEverywhere(all.len() == 2)]
            }
            (_, []) => vec![Change::Nowhere],
            ([], after) => {
                let starts = after.iter().map(|(node, _)| Change::Starts(node));
                starts.collect()
            }
            // A clone with a single instance moves like a primitive.
            ([(from, _)], [(to, _)]) if part.service.is_clone && from != to => {
                vec![Change::Moves(Move::new(to))]
            }
            _ if part.service.is_clone => self.clone_changes(part, ran),
            ([(from, _)], [(to, _)]) if from == to => Vec::new(),
            (_, after) => {
                let mut resources = part.resources.iter();
                let could_stay =
                    resources.all(|it| self.event.unforced.iter().any(|free| free == it));
                let is_back = self.event.event == EventKind::NodeReturns;
                let from = part.before.first().map(|(node, _)| *node);
                let from = from.filter(|_| is_back && self.nodes > 2);
                let moves = after.iter().map(|(node, _)| {
                    Change::Moves(Move {
                        to: node,
                        from: from.filter(|_| !ran(node)),
                        is_back: ran(node),
                        is_avoidable: could_stay,
                    })
                });
                moves.collect()
            }
        }
    }

    /// Returns the changes of a fence device. It can fence wherever it runs, so only two cases are reported: it stops
    /// while there are still nodes to fence, or it fails and moves, which can move others too.
    fn device_changes(&self, part: &ServicePart<'r>) -> Vec<Change<'r>> {
        let is_alone = self.event.event != EventKind::ResourceFails && self.nodes <= 2;
        match (part.before, part.after) {
            ([_, ..], []) if !is_alone => vec![Change::Unmonitored],
            ([(from, _)], [(to, _)]) if from != to && self.has_failed(part) => {
                vec![Change::Moves(Move::new(to))]
            }
            _ => Vec::new(),
        }
    }

    fn has_failed(&self, part: &ServicePart<'_>) -> bool {
        let subject = self.event.subject.as_deref();
        self.event.event == EventKind::ResourceFails
            && subject.is_some_and(|it| part.resources.contains(&it))
    }

    /// Returns the changes of a clone. An instance that stops and starts with its node is not reported.
    fn clone_changes(&self, part: &ServicePart<'r>, ran: impl Fn(&str) -> bool) -> Vec<Change<'r>> {
        let (before, after) = (part.before, part.after);
        let is_there =
            |places: &[Location<'_>], node: &str| places.iter().any(|(at, _)| *at == node);
        let is_promoted = |place: &&Location<'_>| place.1 == Role::Promoted;
        let mut changes = Vec::new();
        let new = after.iter().filter(is_promoted);
        let new = new.filter(|place| !before.contains(place));
        // If several instances are promoted, the returning one only restores the earlier state.
        let count = |places: &[Location<'_>]| places.iter().filter(is_promoted).count();
        let is_restored = self.event.event == EventKind::NodeReturns && count(before) > 0;
        let is_restored = is_restored && count(after) > count(before);
        let new = new.filter(|(node, _)| !(is_restored && ran(node)));
        let restarted = self
            .event
            .restarted_nodes(part.resources.first().copied().unwrap_or_default());
        changes.extend(new.map(|(node, _)| match restarted[..] {
            [only] if only == *node => Change::RestartsPromoted(node),
            _ => Change::Promoted(node),
        }));
        if before.iter().any(|it| is_promoted(&it)) && !after.iter().any(|it| is_promoted(&it)) {
            changes.push(Change::NonePromoted);
        }
        let here = self.event.affected_node();
        let is_lost = match self.event.event {
            EventKind::NodeFails | EventKind::NodeStandby => true,
            _ => {
                self.event.reaction == Reaction::Standby
                    || !self.event.fenced_by.is_empty()
                    || self.event.not_fenced.is_some()
            }
        };
        let stopped = before.iter().filter(|(node, _)| !is_there(after, node));
        let stopped = stopped.filter(|(node, _)| !(is_lost && *node == here));
        let stopped: Vec<_> = stopped.map(|(node, _)| Change::Stops(node)).collect();
        changes.extend(stopped);
        let started = after.iter().filter(|(node, _)| !is_there(before, node));
        let is_back = self.event.event == EventKind::NodeReturns;
        let started = started.filter(|(node, _)| !(is_back && *node == here && ran(node)));
        changes.extend(started.map(|(node, _)| Change::AlsoStarts(node)));
        if is_back && ran(here) && !is_there(after, here) {
            changes.push(Change::NotThereAgain);
        }
        changes
    }
}
