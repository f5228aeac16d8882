//! Describes on which nodes a service restarts.

use super::placement_index::ServicePart;
use crate::drill::{EventKind, PlayedEvent};
use crate::text::phrases::name;

/// The nodes on which a service restarts, relative to the node of the event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::drill) enum RestartNodes<'r> {
    /// The service is not cloned, so no node is named.
    Alone,
    Node(&'r str),
    There,
    /// On the only other node.
    Other,
    /// On all nodes except the node of the event.
    Others,
    Both,
    All,
    Several(usize),
}

impl<'r> RestartNodes<'r> {
    /// Classifies `nodes`, a subset of the nodes on which the service runs after the event.
    pub(in crate::drill) fn new(
        event: &PlayedEvent,
        part: &ServicePart<'r>,
        nodes: &[&'r str],
        members: usize,
    ) -> Self {
        if !part.service.is_clone {
            return Self::Alone;
        }
        let here = event.affected_node();
        let fails = event.subject.as_ref();
        // Otherwise the first column names no node that "there" could refer to.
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

    pub(in crate::drill) fn describe(self) -> String {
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
