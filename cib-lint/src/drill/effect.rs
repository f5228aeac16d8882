//! The effects that an event can have, with their severity and wording.

use crate::text::phrases::{as_clause, line, name};
use crate::text::terminal::Style;

/// The severity of an outcome, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Severity {
    /// A resource is certain to stay down.
    Outage,
    /// The cluster does not notice the failure, does not react to it, recovers without fencing, never settles, or separates
    /// resources that belong together.
    Risk,
    /// The files do not show what happens.
    Unknown,
    /// The cluster recovers, but interrupts more than it must, or leaves the rest to an administrator.
    Harm,
    /// The cluster recovers.
    Handled,
}

impl Severity {
    pub(super) fn style(self) -> Style {
        match self {
            Self::Outage | Self::Risk => Style::Bad,
            Self::Unknown | Self::Harm => Style::Doubtful,
            Self::Handled => Style::Normal,
        }
    }
}

/// One effect of an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Effect<'r> {
    pub(super) kind: Kind,
    pub(super) place: Place<'r>,
    /// The affected resource, or the device that fences. Empty for the other reactions of the cluster.
    pub(super) resource: &'r str,
}

/// The nodes on which an effect happens.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Place<'r> {
    /// The node of the event. Without its name, events on different nodes can have equal effects and share a row.
    Affected,
    Node(&'r str),
    /// All nodes except the node of the event.
    Others,
    All,
    /// A node that lacks this resource, or its promoted instance if the flag is set.
    Without(&'r str, bool),
    /// Not a node, but the cause of a harm as a clause that starts with "because", with its line.
    Cause(&'r str, Option<u32>),
    /// Not a node, but a sentence that says what is wrong with the fencing.
    Fault(&'static str),
    /// The node does not matter, or a summary covers several.
    Unnamed,
}

/// The kinds of effects, in display order: the reaction of the cluster, then the changes to resources, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Kind {
    InMaintenance,
    NoMonitor,
    NoPromotedMonitor,
    NoUnpromotedMonitor,
    LeftAlone,
    Unmanaged,
    Blocked,
    NoRetry,
    Unfenceable,
    /// A warning says that the fencing may not work.
    FencingDisputed,
    /// The reason why the fencing is broken or disputed.
    FencingCause,
    NoQuorum,
    AwaitsConfirmation,
    FencingDisabled,
    FencingDelayed,
    Fences,
    /// A guest is fenced without its hypervisor.
    Fenced,
    Standby,
    NeverSettles,

    Nowhere,
    StillNowhere,
    StopsEverywhere,
    StaysDown,
    NonePromoted,
    /// The cause of an outage.
    OutageCause,
    Apart,
    Waits,
    GroupStays,
    Stops,
    Promoted,
    RestartsPromoted,
    Moves,
    MovesBack,
    /// A move that any positive `resource-stickiness` would prevent.
    Rebalances,
    Migrates,
    Starts,
    Detours,
    Restarts,
    DoesNotReturn,
    /// The connection to a failed remote node waits for its `reconnect_interval`.
    Reconnects,
    DeviceStops,
    HealthyFenced,
    Interrupted,
    MovesAgain,
    NeverMoves,
    NeedsCleanup,
}

impl Kind {
    /// Returns whether this is a change to a resource, rather than a reaction of the cluster.
    pub(super) fn is_change(self) -> bool {
        self >= Self::Nowhere
    }

    pub(super) fn is_unnoticed(self) -> bool {
        self <= Self::NoUnpromotedMonitor
    }

    pub(super) fn severity(self) -> Severity {
        match self {
            Self::NoQuorum
            | Self::Nowhere
            | Self::StillNowhere
            | Self::StopsEverywhere
            | Self::StaysDown
            | Self::NonePromoted => Severity::Outage,
            Self::LeftAlone
            | Self::Unmanaged
            | Self::Blocked
            | Self::Unfenceable
            | Self::FencingDisabled
            | Self::FencingDelayed
            | Self::NeverSettles
            | Self::Apart => Severity::Risk,
            Self::FencingDisputed => Severity::Unknown,
            _ if self.is_unnoticed() => Severity::Risk,
            _ if self >= Self::HealthyFenced => Severity::Harm,
            _ => Severity::Handled,
        }
    }

    /// Describes this effect on `subject`. `affected` is the name of the node of the event, if there is only one.
    ///
    /// An outage is in capitals only if it is certain.
    pub(super) fn describe(
        self,
        subject: &Subject,
        place: Place<'_>,
        affected: Option<&str>,
        is_certain: bool,
    ) -> String {
        let who = &subject.text;
        let (s, is, does) = if subject.is_plural {
            ("", "are", "do")
        } else {
            ("s", "is", "does")
        };
        let node = match place {
            Place::Affected => affected.map_or("that node".to_owned(), name),
            Place::Node(node) => name(node),
            Place::Others => "the other nodes".to_owned(),
            Place::Without(other, false) => name(other),
            Place::Without(other, true) => format!("the promoted {}", name(other)),
            Place::Unnamed if self == Self::Apart => "a needed resource".to_owned(),
            Place::All => "all nodes".to_owned(),
            Place::Unnamed if !self.is_change() => "the node".to_owned(),
            Place::Unnamed if subject.is_plural => "other nodes".to_owned(),
            Place::Unnamed | Place::Cause(..) | Place::Fault(_) => "another node".to_owned(),
        };
        let on = match place {
            Place::Unnamed if self == Self::Stops => " on some nodes".to_owned(),
            Place::Unnamed => String::new(),
            _ => format!(" on {node}"),
        };
        let because = match place {
            Place::Cause(clause, Some(number)) => format!("{} (line {number})", line(clause)),
            Place::Cause(clause, None) => line(clause),
            Place::Fault(sentence) => format!("because {}", as_clause(sentence)),
            _ => String::new(),
        };
        let cause = if because.is_empty() {
            String::new()
        } else {
            format!(", {because}")
        };
        let outage = |verb: &str| {
            if is_certain {
                format!("{who} {}", verb.to_uppercase())
            } else {
                format!("{who} {verb}")
            }
        };
        match self {
            Self::InMaintenance => "NOT NOTICED: in maintenance".to_owned(),
            Self::NoMonitor => "NOT NOTICED: no monitor".to_owned(),
            Self::NoPromotedMonitor => "NOT NOTICED: no monitor for the promoted role".to_owned(),
            Self::NoUnpromotedMonitor => {
                "NOT NOTICED: no monitor for the unpromoted role".to_owned()
            }
            Self::LeftAlone => "NOT RESTARTED: `on-fail` prevents it".to_owned(),
            Self::Unmanaged => "NOT RESTARTED: `is-managed` is `false`".to_owned(),
            Self::Blocked => "NOT RESTARTED: it is blocked".to_owned(),
            Self::NoRetry => "Pacemaker does not try a restart first".to_owned(),
            Self::Unfenceable => format!("{node} CANNOT BE FENCED"),
            Self::FencingDisputed => format!("the fencing of {node} may not work"),
            Self::FencingCause if because.is_empty() => "for several reasons".to_owned(),
            Self::FencingCause => because,
            Self::NoQuorum => {
                "QUORUM IS LOST: no node is fenced, and nothing fails over".to_owned()
            }
            Self::Fenced => format!("{node} is fenced without its hypervisor"),
            Self::AwaitsConfirmation => "Pacemaker waits until you confirm it is off".to_owned(),
            Self::FencingDisabled => format!("{node} is NOT FENCED: fencing is disabled"),
            Self::FencingDelayed => format!("{node} is NOT FENCED: no resource is managed"),
            Self::Fences => format!("{who} fence{s} {node}"),
            Self::Standby => format!("{node} goes into standby (`on-fail`)"),
            Self::NeverSettles => "NEVER SETTLES".to_owned(),
            Self::Apart => outage(&format!("run{s} on another node")) + &format!(" than {node}"),
            Self::Nowhere => outage(&format!("stay{s} down")),
            Self::StillNowhere => outage(&format!("{is} still down")),
            Self::StopsEverywhere => outage(&format!("stop{s} on all nodes")),
            Self::StaysDown => outage(&format!("stay{s} down")) + ", retried only on its node",
            Self::NonePromoted => outage(&format!("{is} not promoted")) + " on any node",
            Self::Waits => format!("{who} wait{s} for the failed resource"),
            Self::GroupStays => format!("the rest of {who} keeps running{on}"),
            Self::Stops => format!("{who} stop{s}{on}"),
            Self::Promoted => format!("{who} {is} promoted{on}"),
            Self::RestartsPromoted => format!("{who} restart{s} and {is} promoted{on}"),
            Self::Moves => format!("{who} move{s} to {node}"),
            Self::MovesBack => format!("{who} move{s} back to {node}"),
            Self::Rebalances => format!("{who} move{s} to {node} (no stickiness)"),
            Self::Migrates => format!("{who} migrate{s} live to {node}"),
            Self::Starts => format!("{who} start{s}{on}"),
            Self::Detours => format!("{who} move{s} to {node} and back"),
            Self::Restarts => format!("{who} restart{s}{on}"),
            Self::DoesNotReturn => format!("{who} {does} not start{on} again"),
            Self::Reconnects => format!("{who} reconnect{s} later (`reconnect_interval`)"),
            Self::DeviceStops => format!("{who} stop{s}, but {is} still used for fencing"),
            Self::OutageCause if who.is_empty() => because,
            Self::OutageCause => format!("{who} {is} down {because}"),
            Self::HealthyFenced if who.is_empty() => format!("the whole node is fenced{cause}"),
            Self::HealthyFenced => format!("{who} {is} healthy, but fenced{cause}"),
            Self::Interrupted => format!("{who} {is} healthy, but interrupted{cause}"),
            Self::MovesAgain => format!("this failback interrupts {who} again{cause}"),
            Self::NeverMoves => format!("it restarts on the same node forever{cause}"),
            Self::NeedsCleanup => format!("it needs a manual cleanup{cause}"),
        }
    }
}

/// The subject of a sentence: a list of names, or a count.
pub(super) struct Subject {
    pub(super) text: String,
    pub(super) is_plural: bool,
}
