//! What follows an event, as lines of the table: its result, or why that is not known and which results are possible.

use super::node_event::Course;
use crate::drill::PlayedEvent;
use crate::text::phrases::{count, line};
use crate::text::terminal::Style;

/// More results are counted.
const MOST_RESULTS: usize = 4;

pub(in crate::drill) const NOT_KNOWN: &str = "not known, because";

/// The second column of a row.
pub(in crate::drill) type Lines = Vec<(String, Style)>;

impl PlayedEvent {
    /// The event as it ends with the assumed promotion scores.
    pub(in crate::drill) fn assumed(&self) -> &Self {
        &self.ends()[0]
    }

    /// The event as it ends with the default scores of its agent where these are known, else with the assumed ones.
    pub(in crate::drill) fn likely(&self) -> &Self {
        self.possible
            .iter()
            .find(|it| it.is_default)
            .unwrap_or(self.assumed())
    }

    /// The event with each of its possible results, or else the event itself.
    pub(in crate::drill) fn ends(&self) -> &[Self] {
        match &self.possible[..] {
            [] => std::slice::from_ref(self),
            possible => possible,
        }
    }
}

pub(in crate::drill) fn not_known(reason: &str) -> (String, Style) {
    let words = format!("{NOT_KNOWN} {}", line(reason));
    (words, Style::Doubtful)
}

/// The lines for an event. `tell` puts one result into words.
pub(in crate::drill) fn lines(event: &PlayedEvent, tell: impl Fn(&PlayedEvent) -> Course) -> Lines {
    let mut courses: Vec<(Course, &PlayedEvent)> = Vec::new();
    for end in event.ends().iter().filter(|it| it.known) {
        let course = tell(end);
        if courses.iter().all(|(known, _)| *known != course) {
            courses.push((course, end));
        }
    }
    let reason = event.reason.as_deref().unwrap_or_default();
    let (why, style) = not_known(reason);
    match &mut courses[..] {
        [] => return vec![(why, style)],
        // Words that are true of all results, such as `nothing moves`, are known.
        [(only, _)] => return vec![shown("", only)],
        // The assumed scores are not those of this agent.
        [_, (usual, end)] if end.is_default => {
            return vec![shown("", usual)];
        }
        // A bad result must not be among those that are only counted.
        [_, others @ ..] => others.sort_by_key(|(it, _)| !it.is_bad),
    }
    let more = courses.len().saturating_sub(MOST_RESULTS);
    courses.truncate(MOST_RESULTS);
    courses.sort_by_key(|(it, _)| it.is_bad);
    let has_conditions = courses.iter().any(|(_, it)| it.condition.is_some());
    // Who is promoted next is an ordinary choice, and must not sound as if the failover were in doubt.
    let heading = if has_conditions {
        format!("{why}; possible results:")
    } else {
        format!("possible results ({}):", line(reason))
    };
    let mut lines = vec![(heading, style)];
    for (course, end) in &courses {
        let before = match &end.condition {
            Some(scores) => format!("- with {}: ", line(scores)),
            None if has_conditions => "- with low scores: ".to_owned(),
            None => "- ".to_owned(),
        };
        lines.push(shown(&before, course));
    }
    if more > 0 {
        lines.push((format!("- {}", count(more, "more result")), Style::Normal));
    }
    lines
}

fn shown(before: &str, course: &Course) -> (String, Style) {
    let style = if course.is_bad {
        Style::Bad
    } else {
        Style::Normal
    };
    (format!("{before}{}", course.words), style)
}
