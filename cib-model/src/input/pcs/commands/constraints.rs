//! `pcs constraint ...`

pub(super) mod removed;

use super::call::{Call, parts};
use super::{expressions, roles};
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::config::operand::Operand;
use crate::input::pcs::pairs::implied;
use crate::input::pcs::state::Made;
use crate::text::Span;

/// Applies a command. Returns false if it has an unknown form.
pub(super) fn read(call: &Call, kind: &Phrase, rest: &[Phrase], made: &mut Made) -> bool {
    match (kind.text(), rest) {
        ("location", [add, id, resource, node, score @ ..]) if add.text() == "add" => {
            let mut element = location(kind, resource).with("id", id.clone());
            element.set("node", node.place(), node.clone());
            removed::replaced_by(&element, made);
            for word in score {
                if word.text().contains('=') {
                    made.give(&mut element, std::slice::from_ref(word));
                } else {
                    element.set("score", word.place(), word.clone());
                }
            }
            made.constrain(element);
        }
        ("location" | "colocation" | "order" | "ticket", [remove, rest @ ..])
            if matches!(remove.text(), "delete" | "remove") =>
        {
            removed::of_kind(kind, rest, made);
        }
        ("location", [resource, verb, rest @ ..]) => match verb.text() {
            "prefers" | "avoids" if !rest.is_empty() => prefer(kind, resource, verb, rest, made),
            "rule" => with_rule(kind, resource, verb, rest, made),
            _ => return false,
        },
        ("colocation" | "order" | "ticket", [set, ..]) if set.text() == "set" => {
            with_sets(kind, rest, made);
        }
        ("colocation", [add, rest @ ..]) if add.text() == "add" => {
            colocation(call, kind, rest, made);
        }
        ("order", [add, rest @ ..]) if add.text() == "add" => order(call, kind, rest, made),
        ("order", rest) => order(call, kind, rest, made),
        ("ticket", [add, ticket, rest @ ..]) if add.text() == "add" => {
            let (words, options) = options(rest);
            let Some(resource) = Operand::of(words).map(roles::with_role) else {
                return false;
            };
            let mut element = Element::new("rsc_ticket", kind.place());
            element.set("ticket", ticket.place(), ticket.clone());
            resource.set(&mut element, "rsc", "rsc-role");
            made.give(&mut element, options);
            let id = format!("ticket-{}-{}", ticket.text(), resource.id.text());
            made.constrain(element.with_id_like(id));
        }
        ("rule", [remove, ids @ ..]) if matches!(remove.text(), "delete" | "remove") => {
            removed::by_id(ids, made);
        }
        ("delete" | "remove", ids) => removed::by_id(ids, made),
        _ => return false,
    }
    true
}

/// Adds a constraint between two resources.
fn relate(call: &Call, constraint: Element, made: &mut Made) {
    if call.has("--force") {
        made.constrain(constraint);
    } else {
        made.constrain_once(constraint);
    }
}

/// Words up to the first `NAME=VALUE`, and the rest.
fn options(words: &[Phrase]) -> (&[Phrase], &[Phrase]) {
    let is_option = |word: &Phrase| word.text().contains('=');
    words.split_at(words.iter().position(is_option).unwrap_or(words.len()))
}

/// `ip`, `resource%ip`, `%ip` or `regexp%PATTERN`
fn location(kind: &Phrase, resource: &Phrase) -> Element {
    let element = Element::new("rsc_location", kind.place());
    match resource.split_once('%') {
        Some((start, pattern)) if start.text() == "regexp" => element.with("rsc-pattern", pattern),
        Some((start, id)) if matches!(start.text(), "" | "resource") => element.with("rsc", id),
        _ => element.with("rsc", resource.clone()),
    }
}

/// `location ID prefers NODE=SCORE ...`: a constraint for each node.
fn prefer(kind: &Phrase, resource: &Phrase, verb: &Phrase, nodes: &[Phrase], made: &mut Made) {
    let is_ban = verb.text() == "avoids";
    for word in nodes {
        let (node, score) = match word.split_once('=') {
            Some((node, score)) => (node, score),
            None => (word.clone(), implied("INFINITY", word.place())),
        };
        let score = match score.text() {
            text if !is_ban => implied(text, score.place()),
            text => match text.strip_prefix('-') {
                Some(positive) => implied(positive, score.place()),
                None => implied(&format!("-{text}"), score.place()),
            },
        };
        let id = format!(
            "location-{}-{}-{}",
            resource.text(),
            node.text(),
            score.text()
        );
        let element = location(kind, resource)
            .with("node", node)
            .with("score", score);
        removed::replaced_by(&element, made);
        made.constrain(element.with_id_like(id));
    }
}

/// `location ID rule id=RULE role=ROLE score=SCORE EXPRESSION`
fn with_rule(kind: &Phrase, resource: &Phrase, verb: &Phrase, words: &[Phrase], made: &mut Made) {
    const OPTIONS: [&str; 6] = [
        "id",
        "constraint-id",
        "role",
        "score",
        "score-attribute",
        "resource-discovery",
    ];
    let is_option = |word: &Phrase| {
        let name = word.text().split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| OPTIONS.contains(&name))
    };
    let length = words.iter().position(|word| !is_option(word));
    let (options, expression) = words.split_at(length.unwrap_or(words.len()));
    let mut rule = expressions::rule(verb.place(), expression);
    let mut element = location(kind, resource);
    for option in options {
        let Some((name, value)) = option.split_once('=') else {
            continue;
        };
        match name.text() {
            "constraint-id" => element.set("id", value.place(), value),
            "resource-discovery" => element.set("resource-discovery", name.place(), value),
            "role" => {
                let pairs = roles::in_pairs(&[(name, value)]);
                for (name, role) in pairs {
                    rule.set("role", name.place(), role);
                }
            }
            _ => made.give(&mut rule, std::slice::from_ref(option)),
        }
    }
    if rule.value("score").is_none() && rule.value("score-attribute").is_none() {
        rule.set("score", verb.place(), Phrase::nowhere("INFINITY"));
    }
    element.push(rule);
    let id = format!("location-{}", resource.text());
    made.constrain(element.with_id_like(id));
}

/// `colocation add [ROLE] ID with [ROLE] ID [SCORE] [NAME=VALUE]...`; old guides leave `with` out.
fn colocation(call: &Call, kind: &Phrase, words: &[Phrase], made: &mut Made) {
    let (words, options) = options(words);
    let is_score = |word: &Phrase| {
        let number = word.text().trim_start_matches(['-', '+']);
        number == "INFINITY" || number.parse::<u32>().is_ok()
    };
    let (words, score) = match words {
        [words @ .., score] if is_score(score) => (words, Some(score)),
        words => (words, None),
    };
    let sides = match words {
        [one, other] => {
            Operand::of(std::slice::from_ref(one)).zip(Operand::of(std::slice::from_ref(other)))
        }
        words => Operand::around(words, "with"),
    };
    let Some((resource, with)) = sides else {
        return cannot_read(kind, words, "`ID with ID`", made);
    };
    let (resource, with) = (roles::with_role(resource), roles::with_role(with));
    let mut element = Element::new("rsc_colocation", kind.place());
    resource.set(&mut element, "rsc", "rsc-role");
    with.set(&mut element, "with-rsc", "with-rsc-role");
    if resource.detail.is_some() || with.detail.is_some() {
        complete(&mut element, ["rsc-role", "with-rsc-role"], "Started");
    }
    match score {
        Some(score) => element.set("score", score.place(), score.clone()),
        None => element.set("score", kind.place(), Phrase::nowhere("INFINITY")),
    }
    made.give(&mut element, options);
    let score = score.map_or("INFINITY", Phrase::text);
    let id = format!(
        "colocation-{}-{}-{score}",
        resource.id.text(),
        with.id.text()
    );
    relate(call, element.with_id_like(id), made);
}

/// `order [ACTION] ID then [ACTION] ID [NAME=VALUE]...`
fn order(call: &Call, kind: &Phrase, words: &[Phrase], made: &mut Made) {
    let (words, options) = options(words);
    let Some((first, then)) = Operand::around(words, "then") else {
        return cannot_read(kind, words, "`ID then ID`", made);
    };
    let mut element = Element::new("rsc_order", kind.place());
    first.set(&mut element, "first", "first-action");
    then.set(&mut element, "then", "then-action");
    complete(&mut element, ["first-action", "then-action"], "start");
    made.give(&mut element, options);
    let kind = element.value("score").or_else(|| element.value("kind"));
    let kind = kind.map_or("mandatory", Phrase::text);
    let id = format!("order-{}-{}-{kind}", first.id.text(), then.id.text());
    relate(call, element.with_id_like(id), made);
}

/// `colocation set ID ... [NAME=VALUE]... [set ...]... [setoptions NAME=VALUE ...]`
fn with_sets(kind: &Phrase, words: &[Phrase], made: &mut Made) {
    let tag = match kind.text() {
        "colocation" => "rsc_colocation",
        "order" => "rsc_order",
        _ => "rsc_ticket",
    };
    let mut element = Element::new(tag, kind.place());
    for (keyword, words) in parts(words, &["set", "setoptions"]).1 {
        if keyword.text() == "setoptions" {
            made.give(&mut element, words);
            continue;
        }
        let (members, options) = options(words);
        let mut set = Element::new("resource_set", keyword.place()).with_id_like("resource_set");
        made.give(&mut set, options);
        for member in members {
            set.push(Element::new("resource_ref", member.place()).with("id", member.clone()));
        }
        element.push(set);
    }
    if tag == "rsc_colocation" && element.value("score").is_none() {
        element.set("score", kind.place(), Phrase::nowhere("INFINITY"));
    }
    made.constrain(element.with_id_like(format!("{}_set", kind.text())));
}

/// `resource ban ID NODE`, `resource move-with-constraint ID NODE`
pub(super) fn send(
    verb: &Phrase,
    resource: &Phrase,
    (kind, node): (&str, &Phrase),
    made: &mut Made,
) {
    let id = resource.text();
    let (id, score) = match kind {
        "ban" => (format!("cli-ban-{id}-on-{}", node.text()), "-INFINITY"),
        _ => (format!("cli-prefer-{id}"), "INFINITY"),
    };
    let element = location(verb, resource)
        .with("node", node.clone())
        .with("role", Phrase::nowhere("Started"))
        .with("score", implied(score, verb.place()));
    made.constrain(element.with_id_like(id));
}

/// Adds what pcs writes where a command does not say it.
fn complete(element: &mut Element, names: [&str; 2], value: &str) {
    for name in names {
        if element.value(name).is_none() {
            element.set(name, Span::NONE, Phrase::nowhere(value));
        }
    }
}

fn cannot_read(kind: &Phrase, words: &[Phrase], expected: &str, made: &mut Made) {
    made.sheet
        .cannot_read(words.first().unwrap_or(kind), expected);
}
