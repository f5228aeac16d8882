//! Which event is meant by `node web1 fails`.

mod alternatives;
pub(super) mod unknown;

use cib_model::drill::Event;

use super::table::rows;
use super::{DrillReport, EventKind, Service, UnknownEvent};
use crate::text::phrases::short_list;

/// What people write before a name.
const KINDS: [&str; 8] = [
    "node",
    "resource",
    "primitive",
    "service",
    "group",
    "clone",
    "the",
    "if",
];
/// What people write between a resource and its node.
const PLACES: [&str; 3] = ["on", "at", "in"];

/// What people write besides.
const FILLERS: [&str; 7] = ["is", "goes", "comes", "to", "into", "gets", "again"];

/// What happens, by a word of the text.
fn kind(word: &str) -> Option<EventKind> {
    Some(match &*word.to_lowercase() {
        "fail" | "fails" | "failed" | "node-fails" | "resource-fails" | "dies" | "dead"
        | "crashes" | "crashed" | "breaks" | "stops" | "lost" | "down" | "failure" => {
            EventKind::NodeFails
        }
        "return" | "returns" | "returned" | "node-returns" | "back" | "rejoins" | "recovers"
        | "up" | "online" => EventKind::NodeReturns,
        "standby" | "node-standby" => EventKind::NodeStandby,
        _ => return None,
    })
}

/// The events that are meant, in the order of the table. A row of the table names several: `web1 or web2 fails`.
pub(super) fn meant<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    text: &str,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let words: Vec<_> = text.split_whitespace().collect();
    // The table has rows of these names.
    if let [word] = words[..]
        && ["now", rows::SOON].contains(&word)
        && report.service(word).is_none()
    {
        return Ok(vec![Event::Now]);
    }
    let each = alternatives::one_by_one(&words, &report.nodes);
    if let [_] = each[..] {
        return one(report, events, text);
    }
    let mut found: Vec<Event<'v>> = Vec::new();
    let mut error = None;
    for text in each {
        match one(report, events, &text) {
            Ok(more) => found.extend(more),
            // What fails on any node need not run on all.
            Err(other) => error = error.or(Some(other)),
        }
    }
    let mut wanted = events
        .iter()
        .filter(|it| found.contains(it))
        .cloned()
        .peekable();
    match error {
        Some(error) if wanted.peek().is_none() => Err(error),
        _ => Ok(wanted.collect()),
    }
}

/// A text without any choice, taken apart: `the resource vip fails on web1`.
struct Question<'w> {
    /// The node or resource that something happens to.
    subject: &'w str,
    kind: Option<EventKind>,
    place: Option<&'w str>,
    /// Whether there are words that are none of this.
    is_unclear: bool,
}

impl<'w> Question<'w> {
    /// None where no word is a name.
    fn new(report: &DrillReport, words: &'w [String]) -> Option<Self> {
        let is_name = |word: &String| report.nodes.contains(word) || report.service(word).is_some();
        // A resource may be called `node`, and `start` may be one.
        let skip = match words {
            [first, second, ..] if KINDS.contains(&&**first) && is_name(second) => 1,
            _ => 0,
        };
        let at = skip + words.iter().skip(skip).position(is_name)?;
        let rest = words.iter().enumerate().filter(|(other, _)| *other != at);
        let rest: Vec<&String> = rest.map(|(_, word)| word).collect();
        let kind = rest.iter().find_map(|word| kind(word));
        let behind_place = rest
            .iter()
            .position(|it| PLACES.contains(&&*it.to_lowercase()));
        let named = behind_place.and_then(|at| rest.get(at + 1));
        let named =
            named.filter(|it| !it.eq_ignore_ascii_case("node") && super::query::kind(it).is_none());
        let place = named.or_else(|| rest.iter().find(|it| report.nodes.contains(it)));
        // Whoever writes more than this asks for something else.
        let is_meant = |word: &&String| {
            let lower = &*word.to_lowercase();
            super::query::kind(word).is_some()
                || KINDS.contains(&lower)
                || PLACES.contains(&lower)
                || FILLERS.contains(&lower)
                || place.is_some_and(|place| place == word)
        };
        Some(Self {
            subject: words.get(at)?,
            kind,
            place: place.map(|it| it.as_str()),
            is_unclear: !rest.iter().all(is_meant)
                || kind.is_none() && rest.len() > skip + place.map_or(0, |_| 2),
        })
    }
}

/// The events that a text without any choice means.
fn one<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    text: &str,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let marks = ['`', '\'', '"', ',', '.', '?'];
    let words = text.split_whitespace();
    let words: Vec<String> = words
        .map(|word| report.as_written(word.trim_matches(marks).to_owned()))
        .collect();
    let Some(question) = Question::new(report, &words) else {
        return without_name(report, events, text, &words);
    };
    if question.is_unclear {
        return Err(report.unknown_words(text));
    }
    if report.nodes.iter().any(|it| it == question.subject) {
        return Ok(of_node(events, question.subject, question.kind));
    }
    if let Some(place) = question.place
        && !report.nodes.iter().any(|it| it == place)
    {
        return Err(report.unknown_name(place));
    }
    if matches!(question.kind, Some(kind) if kind != EventKind::NodeFails) {
        return Err(report.unknown_words(text));
    }
    failure(report, events, &question)
}

/// The start, or what is wrong with a text that names nothing.
fn without_name<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    text: &str,
    words: &[String],
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let is_start = |word: &String| word.to_lowercase().starts_with("start");
    if words.len() <= 2 && words.iter().any(is_start) {
        return Ok(events.iter().take(1).cloned().collect());
    }
    let is_filler = |word: &&String| {
        let word = &&*word.to_lowercase();
        kind(word).is_some() || KINDS.contains(word) || PLACES.contains(word)
    };
    Err(match words.iter().find(|it| !is_filler(it)) {
        Some(name) => report.unknown_name(name),
        None => report.unknown_words(text),
    })
}

/// The failure of a resource, on one node or wherever it runs.
fn failure<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    question: &Question<'_>,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let subject = question.subject;
    let Some(service) = report.service(subject) else {
        return Err(report.unknown_name(subject));
    };
    if let Some(reason) = report.doubt.clone() {
        return Err(UnknownEvent::Doubtful { reason });
    }
    let found = of_resource(events, service, subject, question.place);
    // Where the start is not known, nothing else can be asked.
    if found.is_empty() && events.len() > 1 {
        let elsewhere = of_resource(events, service, subject, None).into_iter();
        let nodes = elsewhere.filter_map(|event| match event {
            Event::ResourceFails { node, .. } => Some(node.to_owned()),
            _ => None,
        });
        let nodes: Vec<_> = nodes.collect();
        return Err(UnknownEvent::NotThere {
            name: subject.to_owned(),
            place: match nodes[..] {
                [] => "nowhere".to_owned(),
                _ => format!("on {}", short_list(&nodes, 8)),
            },
        });
    }
    Ok(if found.is_empty() {
        events.to_vec()
    } else {
        found
    })
}

fn of_node<'v>(events: &[Event<'v>], name: &str, kind: Option<EventKind>) -> Vec<Event<'v>> {
    let found = events.iter().filter(|event| match event {
        Event::NodeFails(node) => *node == name && kind.is_none_or(|it| it == EventKind::NodeFails),
        Event::NodeReturns(node) => {
            *node == name && kind.is_none_or(|it| it == EventKind::NodeReturns)
        }
        Event::NodeStandby(node) => {
            *node == name && kind.is_none_or(|it| it == EventKind::NodeStandby)
        }
        _ => false,
    });
    let found: Vec<_> = found.cloned().collect();
    if found.is_empty() {
        events.to_vec()
    } else {
        found
    }
}

fn of_resource<'v>(
    events: &[Event<'v>],
    service: &Service,
    name: &str,
    place: Option<&str>,
) -> Vec<Event<'v>> {
    let is_one = service.resources.iter().any(|it| it == name);
    let found = events.iter().filter(|event| match event {
        Event::ResourceFails { resource, node, .. } => {
            let mut members = service.resources.iter();
            let is_meant = *resource == name || !is_one && members.any(|it| it == resource);
            is_meant && place.is_none_or(|place| place == *node)
        }
        _ => false,
    });
    found.cloned().collect()
}

impl DrillReport {
    /// The name of a node as the configuration has it: case does not count there.
    fn as_written(&self, word: String) -> String {
        if self.service(&word).is_some() {
            return word;
        }
        let mut nodes = self.nodes.iter();
        let node = nodes.find(|node| node.eq_ignore_ascii_case(&word));
        node.cloned().unwrap_or(word)
    }

    /// The service that has the name, or is in something that has it, or has a primitive of the name.
    pub(super) fn service(&self, name: &str) -> Option<&Service> {
        self.services.iter().find(|it| {
            let names = it.resources.iter().chain(&it.containers);
            it.name == name || names.into_iter().any(|it| it == name)
        })
    }
}
