//! Parses `--event` queries such as `node web1 fails`.

mod alternatives;
pub(super) mod unknown;

use cib_model::drill::Event;

use super::{DrillReport, EventKind, Service, UnknownEvent};
use crate::text::phrases::short_list;

/// Words that may precede a name.
const NAME_PREFIXES: [&str; 8] = [
    "node",
    "resource",
    "primitive",
    "service",
    "group",
    "clone",
    "the",
    "if",
];
/// Words that may precede the name of a hypervisor, but not that of a node.
const HOST_PREFIXES: [&str; 2] = ["hypervisor", "host"];
/// Prepositions between a resource and its node.
const PREPOSITIONS: [&str; 3] = ["on", "at", "in"];

/// Words that are ignored.
const FILLERS: [&str; 7] = ["is", "goes", "comes", "to", "into", "gets", "again"];

/// The phrases that select a variant of a resource failure.
const VARIANTS: [(&str, EventKind); 3] = [
    (" keeps failing", EventKind::ResourceKeepsFailing),
    (" fails to start once", EventKind::StartFailsOnce),
    (" fails to start", EventKind::StartFailsOnce),
];

/// Maps a word such as `fails` or `returns` to the kind of event.
fn event_kind(word: &str) -> Option<EventKind> {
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

/// Returns the events that match a query, in table order. Like a row label, a query can name several: `web1 or web2
/// fails`.
pub(super) fn matching_events<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    text: &str,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let Some((phrase, kind)) = VARIANTS
        .into_iter()
        .find(|(phrase, _)| text.contains(phrase))
    else {
        return plain_events(report, events, text);
    };

    let failures = plain_events(report, events, &text.replace(phrase, " fails"))?;
    let variants = failures.iter().map(|event| {
        let (resource, instance, node) = event
            .failing_resource()
            .ok_or_else(|| report.unknown_words(text))?;
        Ok(match kind {
            EventKind::StartFailsOnce => Event::StartFailsOnce {
                resource,
                instance,
                node,
            },
            _ => Event::ResourceKeepsFailing {
                resource,
                instance,
                node,
            },
        })
    });
    variants.collect()
}

/// Like [`matching_events`], for a query that names no variant of a resource failure.
fn plain_events<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    text: &str,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let words: Vec<_> = text.split_whitespace().collect();
    // Both words mean the placement after the pending actions.
    if let [word] = words[..]
        && ["now", "soon"].contains(&word)
        && report.service(word).is_none()
    {
        return Ok(vec![Event::Now]);
    }

    let each = alternatives::expand(&words, &report.all_nodes().cloned().collect::<Vec<_>>());
    if let [_] = each[..] {
        return resolve_single(report, events, text);
    }

    let mut found: Vec<Event<'v>> = Vec::new();
    let mut error = None;
    for text in each {
        match resolve_single(report, events, &text) {
            Ok(more) => found.extend(more),
            // With `on any node`, the resource need not run on every node.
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

/// A parsed query without alternatives, such as `the resource vip fails on web1`.
struct Query<'w> {
    /// The affected node or resource.
    subject: &'w str,
    kind: Option<EventKind>,
    place: Option<&'w str>,
    /// Whether the query has unrecognized words.
    is_unclear: bool,
}

impl<'w> Query<'w> {
    /// Parses the words. Returns `None` if none of them names a node or resource.
    fn new(report: &DrillReport, words: &'w [String]) -> Option<Self> {
        let is_name = |word: &String| report.nodes.contains(word) || report.service(word).is_some();
        // A resource may itself be called `node` or `start`.
        let skip = match words {
            [first, second, ..] if NAME_PREFIXES.contains(&&**first) && is_name(second) => 1,
            _ => 0,
        };
        let at = skip + words.iter().skip(skip).position(is_name)?;
        let rest: Vec<&String> = words
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != at)
            .map(|(_, word)| word)
            .collect();
        let kind = rest.iter().find_map(|word| event_kind(word));
        let behind_place = rest
            .iter()
            .position(|it| PREPOSITIONS.contains(&&*it.to_lowercase()));
        let named = behind_place.and_then(|at| rest.get(at + 1));
        let named = named.filter(|it| !it.eq_ignore_ascii_case("node") && event_kind(it).is_none());
        let place = named.or_else(|| rest.iter().find(|it| report.nodes.contains(it)));
        // Any other word suggests that the user means something else.
        let is_meant = |word: &&String| {
            let lower = &*word.to_lowercase();
            event_kind(word).is_some()
                || NAME_PREFIXES.contains(&lower)
                || PREPOSITIONS.contains(&lower)
                || FILLERS.contains(&lower)
                || place.is_some_and(|place| place == word)
        };
        Some(Self {
            subject: words.get(at)?,
            kind,
            place: place.map(|it| it.as_str()),
            is_unclear: !rest.iter().all(is_meant)
                || (kind.is_none() && rest.len() > skip + place.map_or(0, |_| 2)),
        })
    }
}

/// Returns the events that match a query without alternatives.
fn resolve_single<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    text: &str,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let marks = ['`', '\'', '"', ',', '.', '?'];
    let words = text.split_whitespace();
    let words: Vec<String> = words
        .map(|word| report.canonical_node_name(word.trim_matches(marks).to_owned()))
        .collect();
    if let Some(event) = hypervisor_event(report, events, &words) {
        return Ok(vec![event]);
    }
    let Some(query) = Query::new(report, &words) else {
        return resolve_without_name(report, events, text, &words);
    };
    if query.is_unclear {
        return Err(report.unknown_words(text));
    }
    if report.nodes.iter().any(|it| it == query.subject) {
        return node_events(events, query.subject, query.kind);
    }
    if let Some(place) = query.place
        && !report.all_nodes().any(|it| it == place)
    {
        return Err(report.unknown_name(place));
    }
    if matches!(query.kind, Some(kind) if kind != EventKind::NodeFails) {
        return Err(report.unknown_words(text));
    }
    resolve_failure(report, events, &query)
}

/// Resolves `hypervisor kvm1 fails`, or `kvm1 fails` if no service has that name.
fn hypervisor_event<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    words: &[String],
) -> Option<Event<'v>> {
    let (name, rest) = match words {
        [first, name, rest @ ..] if HOST_PREFIXES.contains(&&**first) => (name, rest),
        [name, rest @ ..] if report.service(name).is_none() => (name, rest),
        _ => return None,
    };
    let fails = rest
        .iter()
        .all(|word| event_kind(word) == Some(EventKind::NodeFails));
    let is_named = |event: &&Event<'_>| matches!(event, Event::HypervisorFails(host) if host.eq_ignore_ascii_case(name));
    events.iter().find(is_named).filter(|_| fails).cloned()
}

/// Resolves a query that names no node or resource: either the cold start, or an error.
fn resolve_without_name<'v>(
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
        event_kind(word).is_some()
            || NAME_PREFIXES.contains(word)
            || HOST_PREFIXES.contains(word)
            || PREPOSITIONS.contains(word)
    };
    Err(match words.iter().find(|it| !is_filler(it)) {
        Some(name) => report.unknown_name(name),
        None => report.unknown_words(text),
    })
}

/// Returns the failure events of a resource, on one node or on all nodes that run it.
fn resolve_failure<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    query: &Query<'_>,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
    let subject = query.subject;
    let Some(service) = report.service(subject) else {
        return Err(report.unknown_name(subject));
    };
    if let Some(reason) = report.doubt.clone() {
        return Err(UnknownEvent::Doubtful { reason });
    }

    let found = resource_events(report, events, service, subject, query.place);
    // If the outcome of the start is unknown, it is the only event.
    if found.is_empty() && events.len() > 1 {
        let elsewhere = resource_events(report, events, service, subject, None).into_iter();
        let nodes: Vec<_> = elsewhere
            .filter_map(|event| match event {
                Event::ResourceFails { node, .. } => Some(report.machine(node).to_owned()),
                _ => None,
            })
            .collect();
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

fn node_events<'v>(
    events: &[Event<'v>],
    name: &str,
    kind: Option<EventKind>,
) -> Result<Vec<Event<'v>>, UnknownEvent> {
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
    if !found.is_empty() {
        return Ok(found);
    }
    // If the placement is unknown, there is no event of any node.
    if events
        .iter()
        .any(|event| matches!(event, Event::NodeFails(_)))
    {
        return Err(UnknownEvent::NodeState {
            name: name.to_owned(),
        });
    }
    Ok(events.to_vec())
}

fn resource_events<'v>(
    report: &DrillReport,
    events: &[Event<'v>],
    service: &Service,
    name: &str,
    place: Option<&str>,
) -> Vec<Event<'v>> {
    let is_one = service.resources.iter().any(|it| it == name);
    let found = events.iter().filter(|event| match event {
        Event::ResourceFails { resource, node, .. } => {
            let mut members = service.resources.iter();
            let is_meant = *resource == name || (!is_one && members.any(|it| it == resource));
            is_meant && place.is_none_or(|place| place == report.machine(node))
        }
        _ => false,
    });
    found.cloned().collect()
}

impl DrillReport {
    /// Returns a node name as the configuration spells it, because node names are case-insensitive. Other words are
    /// unchanged.
    fn canonical_node_name(&self, word: String) -> String {
        if self.service(&word).is_some() {
            return word;
        }
        let mut nodes = self.all_nodes();
        let node = nodes.find(|node| node.eq_ignore_ascii_case(&word));
        node.cloned().unwrap_or(word)
    }

    /// Returns the host of a bundle's node. Other nodes are unchanged.
    fn machine<'r>(&'r self, node: &'r str) -> &'r str {
        let instance = self
            .running
            .iter()
            .find(|it| it.node.as_deref() == Some(node));
        instance.and_then(|it| it.host.as_deref()).unwrap_or(node)
    }

    /// Finds a service by its name, or by the id of one of its primitives or containers.
    pub(super) fn service(&self, name: &str) -> Option<&Service> {
        self.services.iter().find(|service| {
            let names = service.resources.iter().chain(&service.containers);
            service.name == name || names.into_iter().any(|it| it == name)
        })
    }
}
