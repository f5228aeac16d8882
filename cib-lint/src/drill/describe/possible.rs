//! Formats the outcome of an event as table lines, or lists the possible outcomes if it is unknown.

use super::node_event::Description;
use crate::drill::PlayedEvent;
use crate::text::phrases::{count, line};
use crate::text::terminal::Style;

/// The maximum number of outcomes to list. The rest is counted.
const MAX_OUTCOMES: usize = 4;

pub(in crate::drill) const NOT_KNOWN: &str = "not known, because";

/// The styled lines in the second column of a row.
pub(in crate::drill) type Lines = Vec<(String, Style)>;

impl PlayedEvent {
    /// Returns the outcome for the assumed promotion scores.
    pub(in crate::drill) fn assumed_outcome(&self) -> &Self {
        &self.outcomes()[0]
    }

    /// Returns the outcome for the agent's default promotion scores if they are known, else for the assumed ones.
    pub(in crate::drill) fn likely_outcome(&self) -> &Self {
        self.possible
            .iter()
            .find(|it| it.is_default)
            .unwrap_or(self.assumed_outcome())
    }

    /// Returns the possible outcomes, or the event itself if it has only one.
    pub(in crate::drill) fn outcomes(&self) -> &[Self] {
        match &self.possible[..] {
            [] => std::slice::from_ref(self),
            possible => possible,
        }
    }
}

pub(in crate::drill) fn unknown_outcome_line(reason: &str) -> (String, Style) {
    let words = format!("{NOT_KNOWN} {}", line(reason));
    (words, Style::Doubtful)
}

/// Returns the table lines for an event. `describe` describes one outcome.
pub(in crate::drill) fn lines(
    event: &PlayedEvent,
    describe: impl Fn(&PlayedEvent) -> Description,
) -> Lines {
    let mut descriptions: Vec<(Description, &PlayedEvent)> = Vec::new();
    for end in event.outcomes().iter().filter(|it| it.known) {
        let description = describe(end);
        if descriptions.iter().all(|(known, _)| *known != description) {
            descriptions.push((description, end));
        }
    }
    let reason = event.reason.as_deref().unwrap_or_default();
    let (why, style) = unknown_outcome_line(reason);
    match &mut descriptions[..] {
        [] => return vec![(why, style)],
        // If all outcomes have the same description, such as `nothing moves`, it is certain.
        [(only, _)] => return vec![styled_line("", only)],
        // This agent's default scores differ from the assumed ones, and take precedence.
        [_, (usual, end)] if end.is_default => {
            return vec![styled_line("", usual)];
        }
        // Put bad outcomes first, so that the truncation keeps them.
        [_, others @ ..] => others.sort_by_key(|(it, _)| !it.is_bad),
    }
    let more = descriptions.len().saturating_sub(MAX_OUTCOMES);
    descriptions.truncate(MAX_OUTCOMES);
    descriptions.sort_by_key(|(it, _)| it.is_bad);
    let has_conditions = descriptions.iter().any(|(_, it)| it.condition.is_some());
    // The choice of the next promoted instance is routine, and must not sound as if the failover were in doubt.
    let heading = if has_conditions {
        format!("{why}; possible results:")
    } else {
        format!("possible results ({}):", line(reason))
    };
    let mut lines = vec![(heading, style)];
    for (description, end) in &descriptions {
        let before = match &end.condition {
            Some(scores) => format!("- with {}: ", line(scores)),
            None if has_conditions => "- with low scores: ".to_owned(),
            None => "- ".to_owned(),
        };
        lines.push(styled_line(&before, description));
    }
    if more > 0 {
        lines.push((format!("- {}", count(more, "more result")), Style::Normal));
    }
    lines
}

fn styled_line(before: &str, description: &Description) -> (String, Style) {
    let style = if description.is_bad {
        Style::Bad
    } else {
        Style::Normal
    };
    (format!("{before}{}", description.words), style)
}
