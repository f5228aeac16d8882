//! The public description of the harm that an event does.

use std::fmt;

use crate::text::Span;

/// One bad consequence of an event.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Harm<'v> {
    /// The kind of harm.
    pub kind: HarmKind,
    /// The id of the primitive, or the name of the fenced node.
    pub subject: &'v str,
    /// The responsible constraint or setting. If it follows from node scores, only
    /// [`Drill::find_causes`](crate::drill::Drill::find_causes) sets it.
    pub cause: Option<HarmCause<'v>>,
    /// The span of the cause, if the configuration has it.
    pub span: Option<Span>,
}

/// The kinds of harm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum HarmKind {
    /// The resource runs nowhere.
    RunsNowhere,
    /// The resource runs, but no instance is promoted.
    NotPromoted,
    /// A healthy node is fenced.
    NodeFenced,
    /// A healthy resource is stopped, restarted or moved, although it does not depend on what failed.
    Interrupted,
    /// The resource moves when a node returns or a failure expires, which interrupts it after the recovery, unless it
    /// [migrates live](crate::drill::Outcome::migrated).
    MovesAgain,
    /// The resource restarts on the same node however often it fails.
    NeverMoves,
    /// The resource or its node stays out of service until an administrator cleans up the failure.
    NeedsCleanup,
}

/// The part of the configuration that causes a harm. It displays as a noun phrase.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum HarmCause<'v> {
    /// The constraint with this id, or a missing ticket.
    Constraint(&'v str),
    /// The mandatory order of two stops that has this id.
    StopOrder(&'v str),
    /// This clone waits for the instances of another one on all nodes.
    NotInterleaved(&'v str),
    /// The value of this option or meta-attribute.
    Setting(&'static str),
    /// The default of this meta-attribute.
    Unset(&'static str),
    /// The remaining nodes have no quorum.
    NoQuorum,
}

impl HarmKind {
    /// Returns whether a service is down afterwards.
    pub fn is_outage(self) -> bool {
        matches!(self, Self::RunsNowhere | Self::NotPromoted)
    }
}

impl fmt::Display for HarmCause<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Constraint(name) | Self::Setting(name) => write!(out, "`{name}`"),
            Self::StopOrder(id) => write!(out, "the stop order `{id}`"),
            Self::NotInterleaved(clone) => write!(out, "no `interleave` for `{clone}`"),
            Self::Unset(name) => write!(out, "no `{name}`"),
            Self::NoQuorum => out.write_str("the loss of quorum"),
        }
    }
}
