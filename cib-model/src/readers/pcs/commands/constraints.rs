//! Applies `pcs constraint ...` commands.

pub(super) mod removed;

use super::{expressions, roles};
use crate::readers::calls::pcs_arguments::{Arguments, split_at_keywords};
use crate::readers::draft::{Element, SpannedText, values};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::config::operand::Operand;
use crate::readers::pcs::pairs::implied;
use crate::text::{Span, SyntaxError};

/// Applies a `pcs constraint` command. Returns false if it has an unknown form.
pub(super) fn apply(
    call: &Arguments,
    kind: &SpannedText,
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) -> bool {
    match (kind.text(), rest) {
        ("location", [add, id, resource, node, score @ ..]) if add.text() == "add" => {
            let mut element = new_location(kind, resource).with("id", id.clone());
            element.set("node", node.span(), node.clone());
            removed::remove_replaced_locations(&element, state);

            for word in score {
                if word.text().contains('=') {
                    state.set_attributes(&mut element, std::slice::from_ref(word));
                } else {
                    element.set("score", word.span(), word.clone());
                }
            }
            state.store.add_constraint(element);
        }
        ("location" | "colocation" | "order" | "ticket", [remove, rest @ ..])
            if matches!(remove.text(), "delete" | "remove") =>
        {
            removed::remove_by_type(kind, rest, state);
        }
        ("location", [resource, verb, rest @ ..]) => match verb.text() {
            "prefers" | "avoids" if !rest.is_empty() => {
                add_node_preferences(kind, resource, verb, rest, state);
            }
            "rule" => add_location_with_rule(kind, resource, verb, rest, state),
            _ => return false,
        },
        ("colocation" | "order" | "ticket", [set, ..]) if set.text() == "set" => {
            add_set_constraint(kind, rest, state);
        }
        ("colocation", [add, rest @ ..]) if add.text() == "add" => {
            add_colocation(call, kind, rest, state);
        }
        ("order", [add, rest @ ..]) if add.text() == "add" => add_order(call, kind, rest, state),
        ("order", rest) => add_order(call, kind, rest, state),
        ("ticket", [add, ticket, rest @ ..]) if add.text() == "add" => {
            let (words, options) = split_options(rest);
            let Some(resource) = Operand::parse(words).map(roles::normalize_operand) else {
                return false;
            };

            let mut element = Element::new("rsc_ticket", kind.span());
            element.set("ticket", ticket.span(), ticket.clone());
            resource.set(&mut element, "rsc", "rsc-role");
            state.set_attributes(&mut element, options);
            let id = format!("ticket-{}-{}", ticket.text(), resource.id.text());
            state.store.add_constraint(element.with_default_id(id));
        }
        ("rule", [remove, ids @ ..]) if matches!(remove.text(), "delete" | "remove") => {
            removed::remove_by_id(ids, state);
        }
        ("delete" | "remove", ids) => removed::remove_by_id(ids, state),
        _ => return false,
    }
    true
}

/// Adds an order or colocation constraint. Without `--force`, a duplicate is dropped.
fn add_relation(call: &Arguments, constraint: Element, state: &mut DraftBuilder) {
    if call.has("--force") {
        state.store.add_constraint(constraint);
    } else {
        add_unique_constraint(constraint, state);
    }
}

/// Splits words at the first `NAME=VALUE`.
fn split_options(words: &[SpannedText]) -> (&[SpannedText], &[SpannedText]) {
    let is_option = |word: &SpannedText| word.text().contains('=');
    words.split_at(words.iter().position(is_option).unwrap_or(words.len()))
}

/// Creates a location constraint for `ip`, `resource%ip`, `%ip` or `regexp%PATTERN`.
fn new_location(kind: &SpannedText, resource: &SpannedText) -> Element {
    let element = Element::new("rsc_location", kind.span());
    match resource.split_once('%') {
        Some((start, pattern)) if start.text() == "regexp" => element.with("rsc-pattern", pattern),
        Some((start, id)) if matches!(start.text(), "" | "resource") => element.with("rsc", id),
        _ => element.with("rsc", resource.clone()),
    }
}

/// Applies `location ID prefers|avoids NODE=SCORE ...`, which adds one constraint for each node.
fn add_node_preferences(
    kind: &SpannedText,
    resource: &SpannedText,
    verb: &SpannedText,
    nodes: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let is_ban = verb.text() == "avoids";
    for word in nodes {
        let (node, score) = match word.split_once('=') {
            Some((node, score)) => (node, score),
            None => (word.clone(), implied("INFINITY", word.span())),
        };
        let score = match score.text() {
            text if !is_ban => implied(text, score.span()),
            text => match text.strip_prefix('-') {
                Some(positive) => implied(positive, score.span()),
                None => implied(&format!("-{text}"), score.span()),
            },
        };
        let id = format!(
            "location-{}-{}-{}",
            resource.text(),
            node.text(),
            score.text()
        );
        let element = new_location(kind, resource)
            .with("node", node)
            .with("score", score);
        removed::remove_replaced_locations(&element, state);
        state.store.add_constraint(element.with_default_id(id));
    }
}

/// Applies `location ID rule id=RULE role=ROLE score=SCORE EXPRESSION`.
fn add_location_with_rule(
    kind: &SpannedText,
    resource: &SpannedText,
    verb: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) {
    const OPTIONS: [&str; 6] = [
        "id",
        "constraint-id",
        "role",
        "score",
        "score-attribute",
        "resource-discovery",
    ];
    let is_option = |word: &SpannedText| {
        let name = word.text().split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| OPTIONS.contains(&name))
    };
    let length = words.iter().position(|word| !is_option(word));

    let (options, expression) = words.split_at(length.unwrap_or(words.len()));
    let mut rule = expressions::parse_rule(verb.span(), expression);
    let mut element = new_location(kind, resource);
    for option in options {
        let Some((name, value)) = option.split_once('=') else {
            continue;
        };

        match name.text() {
            "constraint-id" => element.set("id", value.span(), value),
            "resource-discovery" => element.set("resource-discovery", name.span(), value),
            "role" => {
                let pairs = roles::normalize_pairs(&[(name, value)]);
                for (name, role) in pairs {
                    rule.set("role", name.span(), values::attribute_value(&role));
                }
            }
            _ => state.set_attributes(&mut rule, std::slice::from_ref(option)),
        }
    }

    if rule.value("score").is_none() && rule.value("score-attribute").is_none() {
        rule.set("score", verb.span(), SpannedText::synthetic("INFINITY"));
    }
    element.push(rule);
    let id = format!("location-{}", resource.text());
    state.store.add_constraint(element.with_default_id(id));
}

/// Applies `colocation add [ROLE] ID with [ROLE] ID [SCORE] [NAME=VALUE]...`. Old guides omit `with`.
fn add_colocation(
    call: &Arguments,
    kind: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let (words, options) = split_options(words);
    let is_score = |word: &SpannedText| {
        let number = word.text().trim_start_matches(['-', '+']);
        number == "INFINITY" || number.parse::<u32>().is_ok()
    };
    let (words, score) = match words {
        [words @ .., score] if is_score(score) => (words, Some(score)),
        words => (words, None),
    };
    let sides = match words {
        [one, other] => Operand::parse(std::slice::from_ref(one))
            .zip(Operand::parse(std::slice::from_ref(other))),
        words => Operand::parse_pair(words, "with"),
    };
    let Some((resource, with)) = sides else {
        return report_unreadable(kind, words, "`ID with ID`", state);
    };

    // A misspelt score makes the resource before it look like a role.
    let is_other = |it: &SpannedText| !roles::is_role(it.text()) && !values::is_unknown(it.text());
    if with.detail.as_ref().is_some_and(is_other)
        && options
            .iter()
            .any(|it| it.text().starts_with("with-rsc-role="))
    {
        return state.report_unreadable(&with.id, "a score, such as `INFINITY`,");
    }

    let resource = roles::normalize_operand(resource);
    let with = roles::normalize_operand(with);
    let mut element = Element::new("rsc_colocation", kind.span());
    resource.set(&mut element, "rsc", "rsc-role");
    with.set(&mut element, "with-rsc", "with-rsc-role");
    if resource.detail.is_some() || with.detail.is_some() {
        fill_defaults(&mut element, ["rsc-role", "with-rsc-role"], "Started");
    }
    match score {
        Some(score) => element.set("score", score.span(), score.clone()),
        None => element.set("score", kind.span(), SpannedText::synthetic("INFINITY")),
    }
    state.set_attributes(&mut element, options);
    let score = score.map_or("INFINITY", SpannedText::text);
    let id = format!(
        "colocation-{}-{}-{score}",
        resource.id.text(),
        with.id.text()
    );
    add_relation(call, element.with_default_id(id), state);
}

/// Applies `order [ACTION] ID then [ACTION] ID [NAME=VALUE]...`.
fn add_order(
    call: &Arguments,
    kind: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let normalized = words.iter().map(|word| match word.text() {
        "symmetrical" => implied("symmetrical=true", word.span()),
        "nonsymmetrical" => implied("symmetrical=false", word.span()),
        text if text.starts_with("symmetrical=")
            && text.contains(['T', 'F'])
            && !values::is_unknown(text) =>
        {
            implied(&text.to_ascii_lowercase(), word.span())
        }
        _ => word.clone(),
    });
    let words: Vec<_> = normalized.collect();
    let (words, options) = split_options(&words);
    if let Some(error) = bare_option_error(words) {
        return state.unread.push(error);
    }
    let Some((first, then)) = Operand::parse_pair(words, "then") else {
        return report_unreadable(kind, words, "`ID then ID`", state);
    };

    let mut element = Element::new("rsc_order", kind.span());
    first.set(&mut element, "first", "first-action");
    then.set(&mut element, "then", "then-action");
    fill_defaults(&mut element, ["first-action", "then-action"], "start");
    state.set_attributes(&mut element, options);
    let kind = element.value("score").or_else(|| element.value("kind"));
    let kind = kind.map_or("mandatory", SpannedText::text);
    let id = format!("order-{}-{}-{kind}", first.id.text(), then.id.text());
    add_relation(call, element.with_default_id(id), state);
}

/// Returns the error for a word after the second resource of an order, as in `a then b Mandatory`. crm has such words,
/// but pcs takes them for options without a value.
fn bare_option_error(words: &[SpannedText]) -> Option<SyntaxError> {
    let then = words.iter().position(|word| word.text() == "then")?;
    let rest = &words[then + 1..];
    let has_action = values::is_listed("start stop promote demote", rest.first()?.text());
    let word = rest.get(1 + usize::from(has_action))?;
    let option = match &*word.text().to_ascii_lowercase() {
        "mandatory" | "inf" | "infinity" | "+infinity" => "kind=Mandatory",
        "optional" | "0" => "kind=Optional",
        "serialize" => "kind=Serialize",
        number if has_action || number.parse::<u32>().is_ok() => "kind=Mandatory",
        // The first word can be a misspelt action.
        _ => return None,
    };
    Some(SyntaxError::new(
        word.span(),
        "pcs rejects this argument: after the second resource, it accepts only `NAME=VALUE`",
        format!("remove it, or write an option such as `{option}`"),
    ))
}

/// Applies a constraint with resource sets: `colocation set ID ... [NAME=VALUE]... [set ...]... [setoptions NAME=VALUE
/// ...]`.
fn add_set_constraint(kind: &SpannedText, words: &[SpannedText], state: &mut DraftBuilder) {
    let tag = match kind.text() {
        "colocation" => "rsc_colocation",
        "order" => "rsc_order",
        _ => "rsc_ticket",
    };

    let mut element = Element::new(tag, kind.span());
    for (keyword, words) in split_at_keywords(words, &["set", "setoptions"]).1 {
        if keyword.text() == "setoptions" {
            state.set_attributes(&mut element, words);
            continue;
        }

        let (members, options) = split_options(words);
        let mut set = Element::new("resource_set", keyword.span()).with_default_id("resource_set");
        state.set_attributes(&mut set, options);

        for member in members {
            set.push(Element::new("resource_ref", member.span()).with("id", member.clone()));
        }
        element.push(set);
    }

    if tag == "rsc_colocation" && element.value("score").is_none() {
        element.set("score", kind.span(), SpannedText::synthetic("INFINITY"));
    }
    state
        .store
        .add_constraint(element.with_default_id(format!("{}_set", kind.text())));
}

/// Adds an order or colocation of two resources unless it exists: pcs refuses duplicates without `--force`.
fn add_unique_constraint(new: Element, state: &mut DraftBuilder) {
    const KEY_ATTRIBUTES: [&str; 8] = [
        "first",
        "then",
        "first-action",
        "then-action",
        "rsc",
        "with-rsc",
        "rsc-role",
        "with-rsc-role",
    ];
    let is_repeated = |other: &Element| {
        let is_same = |name: &&str| {
            other.value(name).map(SpannedText::text) == new.value(name).map(SpannedText::text)
        };
        other.tag() == new.tag() && other.is_empty() && KEY_ATTRIBUTES.iter().all(is_same)
    };
    if !state.store.has_constraint_like(&new, is_repeated) {
        state.store.add_constraint(new);
    }
}

/// Sets missing attributes to the default value that pcs writes.
fn fill_defaults(element: &mut Element, names: [&str; 2], value: &str) {
    for name in names {
        if element.value(name).is_none() {
            element.set(name, Span::NONE, SpannedText::synthetic(value));
        }
    }
}

fn report_unreadable(
    kind: &SpannedText,
    words: &[SpannedText],
    expected: &str,
    state: &mut DraftBuilder,
) {
    state.report_unreadable(words.first().unwrap_or(kind), expected);
}
