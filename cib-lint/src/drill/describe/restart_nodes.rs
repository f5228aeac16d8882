//! On which of its nodes a service restarts, in words.

use super::places::Part;
use crate::drill::{EventKind, PlayedEvent};
use crate::text::phrases::name;

/// Where a service restarts. An event at a node is told from there.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::drill) enum Spot<'r> {
    /// It has only one node.
    Alone,
    Node(&'r str),
    There,
    /// On the only other node.
    Other,
    /// On all nodes but the one that the event is about.
    Others,
    Both,
    All,
    Several(usize),
}

impl<'r> Spot<'r> {
    /// The spot for some of the nodes on which a service runs after an event.
    pub(in crate::drill) fn new(
        event: &PlayedEvent,
        part: &Part<'r>,
        nodes: &[&'r str],
        members: usize,
    ) -> Self {
        if !part.service.is_clone {
            return Self::Alone;
        }
        let here = event.at();
        let fails = event.subject.as_ref();
        // Else the first column names no node.
        let is_placed = event.event != EventKind::ResourceFails
            || fails.is_some_and(|it| part.service.resources.contains(it));
        let others = part.after.iter().filter(|(node, _)| *node != here);
        match nodes {
            [node] if is_placed && *node == here => Self::There,
            [_] if is_placed && members == 2 => Self::Other,
            [node] => Self::Node(node),
            _ if nodes.len() == members => {
                if members == 2 {
                    Self::Both
                } else {
                    Self::All
                }
            }
            _ if is_placed && !nodes.contains(&here) && nodes.len() == others.count() => {
                Self::Others
            }
            _ => Self::Several(nodes.len()),
        }
    }

    pub(in crate::drill) fn words(self) -> String {
        match self {
            Self::Alone => String::new(),
            Self::Node(node) => format!(" on {}", name(node)),
            Self::There => " there".to_owned(),
            Self::Other => " on the other node".to_owned(),
            Self::Others => " on the other nodes".to_owned(),
            Self::Both => " on both nodes".to_owned(),
            Self::All => " on all nodes".to_owned(),
            Self::Several(count) => format!(" on {count} nodes"),
        }
    }
}
