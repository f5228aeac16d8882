//! Reads the fencing history, which the fencer keeps in memory and the CIB does not record.

use std::cmp::Reverse;

use crate::secrets::masked_value;
use crate::text::SourceFile;
use crate::text::sort::StableSort as _;
use crate::value::{Date, Scalar as _};
use crate::xml::{Document, Node};

/// The executor of a fencing that an administrator has only confirmed.
pub const BY_HAND: &str = "a human";

/// The attempts of a cluster to fence its nodes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FencingHistory {
    /// The newest attempt comes first.
    attempts: Vec<FencingAttempt>,
}

/// An attempt to fence or unfence a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct FencingAttempt {
    /// Whether the attempt is still in progress.
    pub is_pending: bool,
    /// The time at which it ended, in seconds since the epoch.
    pub completed: Option<i64>,
    /// The node that ran the fence agent, or else the one that asked for the fencing.
    pub executor: Option<String>,
    /// The fencer's reason for a failure. It has none if the agent itself reported the failure.
    pub reason: Option<String>,
    target: String,
    /// The client that asked for the fencing, and its node, such as `stonith_admin.512@node1`.
    requester: String,
    is_unfencing: bool,
    has_succeeded: bool,
}

impl FencingHistory {
    /// Parses the output of `stonith_admin --history '*' --verbose` or `crm_mon` with `--output-as=xml`. Text around
    /// the XML is ignored, as in the `crm_mon.txt` of `crm report`. Returns `None` if there is no such output, or if it
    /// reports an error.
    pub fn parse(text: &str) -> Option<Self> {
        let xml = ["pacemaker-result", "crm_mon"].iter().find_map(|root| {
            let start = format!("<{root}");
            let end = format!("</{root}>");
            text.get(text.rfind(&start)?..text.rfind(&end)? + end.len())
        });
        let source = SourceFile::new("", xml?);
        let document = Document::parse(&source).ok()?;
        let mut attempts = Vec::new();
        for (_, node) in document.root().walk() {
            match node.tag() {
                "fence_event" => attempts.push(FencingAttempt::new(node)?),
                "status" if attribute(node, "code").is_some_and(|it| it != "0") => return None,
                _ => {}
            }
        }
        attempts.stable_sort_by_key(|it| (!it.is_pending, Reverse(it.completed)));
        Some(Self { attempts })
    }

    /// Returns the failed and pending attempts to fence a node, or to unfence it, since the last success. The newest
    /// comes first.
    pub fn open_attempts(&self, node: &str, is_unfencing: bool) -> Vec<&FencingAttempt> {
        let attempts = self.attempts.iter();
        attempts
            .filter(|it| it.target.eq_ignore_ascii_case(node) && it.is_unfencing == is_unfencing)
            .take_while(|it| !it.has_succeeded)
            .collect()
    }
}

/// Returns the failed attempts to fence a node since a device last fenced it, the newest first. A confirmation by hand
/// ends the wait for a node, but does not show that a device works.
pub(super) fn unresolved_failures<'h>(
    history: &'h FencingHistory,
    node: &str,
) -> Vec<&'h FencingAttempt> {
    let attempts = history.attempts.iter();
    attempts
        .filter(|attempt| attempt.target.eq_ignore_ascii_case(node) && !attempt.is_unfencing)
        .take_while(|attempt| {
            !attempt.has_succeeded || attempt.executor.as_deref() == Some(BY_HAND)
        })
        .filter(|attempt| !attempt.has_succeeded && !attempt.is_pending)
        .collect()
}

/// The end of an attempt to fence a node, as the fencer's history or its log records it.
#[derive(Debug, Clone)]
pub struct FencingResult {
    /// The time in seconds since the epoch.
    pub time: i64,
    /// The node to fence.
    pub target: String,
    /// The node that ran the agent, or `a human` if an administrator only confirmed that the node is off.
    pub executor: Option<String>,
    /// The client that asked for the fencing, and its node, such as `stonith_admin.512@node1`.
    pub requester: String,
    /// Whether the fencer counts the node as fenced.
    pub has_succeeded: bool,
}

/// Returns the attempts to fence a node that have ended.
pub fn fencing_results(history: &FencingHistory) -> impl Iterator<Item = FencingResult> {
    let attempts = history.attempts.iter();
    let ended = attempts.filter(|attempt| !attempt.is_pending && !attempt.is_unfencing);
    ended.filter_map(|attempt| {
        Some(FencingResult {
            time: attempt.completed?,
            target: attempt.target.clone(),
            executor: attempt.executor.clone(),
            requester: attempt.requester.clone(),
            has_succeeded: attempt.has_succeeded,
        })
    })
}

impl FencingAttempt {
    /// Returns whether an administrator asked for the fencing. pcs also uses `stonith_admin` for that.
    pub(super) fn is_manual(&self) -> bool {
        self.requester.starts_with("stonith_admin")
    }

    fn new(event: Node<'_, '_>) -> Option<Self> {
        let status = attribute(event, "status").or_else(|| attribute(event, "state"))?;
        Some(Self {
            is_pending: status == "pending",
            completed: attribute(event, "completed").and_then(|it| parse_time(&it)),
            executor: attribute(event, "delegate").or_else(|| attribute(event, "origin")),
            reason: attribute(event, "exit-reason"),
            target: attribute(event, "target")?,
            requester: ["client", "origin"]
                .map(|name| attribute(event, name).unwrap_or_default())
                .join("@"),
            is_unfencing: attribute(event, "action")? == "on",
            has_succeeded: status == "success",
        })
    }
}

fn attribute(node: Node<'_, '_>, name: &str) -> Option<String> {
    let found = node.attributes().find(|it| it.name == name)?;
    Some(masked_value(node.source(), found.value_span)).filter(|it| !it.is_empty())
}

/// Parses `2026-07-01 04:41:07 +02:00`. Newer releases add microseconds.
fn parse_time(text: &str) -> Option<i64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let zone = fraction.trim_start_matches(|c: char| c.is_ascii_digit());
    let date = Date::read(&format!("{whole}{zone}")).ok()?;
    Some(date.in_zone(0).epoch_seconds())
}
