//! `pcs resource create` and `pcs stonith create`, and what changes their resources.

use super::call::{Call, parts};
use super::{containers, roles};
use crate::facts;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::config::operations;
use crate::input::pcs::pairs::Pair;
use crate::input::pcs::state::{self, Beside, Made};

const PARTS: [&str; 9] = [
    "op",
    "meta",
    "clone",
    "promotable",
    "master",
    "bundle",
    "group",
    "before",
    "after",
];

/// `resource create ID AGENT NAME=VALUE ... op ACTION NAME=VALUE ... meta NAME=VALUE ...`, and what it goes into.
pub(super) fn create(
    call: &Call,
    is_device: bool,
    [verb, id, agent]: [&Phrase; 3],
    rest: &[Phrase],
    made: &mut Made,
) {
    let mut primitive = Element::new("primitive", verb.place()).with("id", id.clone());
    let agent = set_agent(&mut primitive, agent, is_device);
    let (parameters, parts) = parts(rest, &PARTS);
    let parameters = made.pairs(parameters);
    state::set(
        &mut primitive,
        "instance_attributes",
        id.place(),
        &parameters,
    );
    // What pcs 0.9 has as options.
    let old = ["clone", "master"]
        .into_iter()
        .find(|name| call.has(&format!("--{name}")));
    let mut container = old.map(|name| {
        let keyword = Phrase::instead(name, verb.place());
        containers::around(&keyword, id, &[], made)
    });
    for (keyword, words) in &parts {
        match keyword.text() {
            "op" => add_operations(&mut primitive, words, made),
            "meta" => {
                let pairs = made.pairs(words);
                let inner: &mut Element = container.as_mut().unwrap_or(&mut primitive);
                state::set(inner, "meta_attributes", keyword.place(), &pairs);
            }
            "clone" | "promotable" | "master" => {
                container = Some(containers::around(keyword, id, words, made));
            }
            _ => {}
        }
    }
    add_advised(
        &mut primitive,
        &agent,
        is_device || call.has("--no-default-ops"),
    );
    if call.has("--disabled") {
        let pair = |text| Phrase::instead(text, id.place());
        let stopped = [(pair("target-role"), pair("Stopped"))];
        state::set(&mut primitive, "meta_attributes", id.place(), &stopped);
    }
    let named = |name: &str| {
        let part = parts.iter().find(|(keyword, _)| keyword.text() == name);
        part.and_then(|(_, words)| words.first())
    };
    let holder = call.value("--group").or_else(|| named("group"));
    match (container, holder, named("bundle")) {
        (Some(mut container), ..) => {
            container.push(primitive);
            made.add(container);
        }
        (None, Some(group), _) => {
            let before = named("before").map(Beside::Before);
            let beside = before.or_else(|| named("after").map(Beside::Behind));
            let beside = beside.or_else(|| containers::beside(call));
            made.put_into_group(verb, group, vec![primitive], beside);
        }
        (None, None, Some(bundle)) => made.put_into(bundle.text(), primitive),
        (None, None, None) => made.add(primitive),
    }
}

/// Names the agent in the attributes of a resource, and returns its whole name.
fn set_agent(primitive: &mut Element, agent: &Phrase, is_device: bool) -> String {
    let place = agent.place();
    let mut set = |name, value: Phrase| primitive.set(name, value.place(), value);
    if is_device {
        let kind = agent.text();
        let kind = agent.part(kind.strip_prefix("stonith:").map_or(0, |_| 8)..kind.len());
        set("class", Phrase::instead("stonith", place));
        let name = format!("stonith:{}", kind.text());
        set("type", kind);
        return name;
    }
    let Some((class, rest)) = agent.split_once(':') else {
        set("class", Phrase::instead("ocf", place));
        set("provider", Phrase::instead("heartbeat", place));
        set("type", agent.clone());
        return format!("ocf:heartbeat:{}", agent.text());
    };
    set("class", class);
    match rest.split_once(':') {
        Some((provider, kind)) if agent.text().starts_with("ocf:") => {
            set("provider", provider);
            set("type", kind);
        }
        _ => set("type", rest),
    }
    agent.text().to_owned()
}

/// `op monitor interval=10s start timeout=60s`: several operations may follow.
fn add_operations(primitive: &mut Element, words: &[Phrase], made: &mut Made) {
    let mut rest = words;
    while let [name, behind @ ..] = rest {
        let is_name = |word: &Phrase| !word.text().contains('=');
        let length = behind.iter().position(is_name).unwrap_or(behind.len());
        let (own, others) = behind.split_at(length);
        let pairs = made.pairs(own);
        push_operation(primitive, name, &pairs);
        rest = others;
    }
}

fn push_operation(primitive: &mut Element, name: &Phrase, pairs: &[Pair]) {
    let operation = operation(primitive, name, pairs);
    primitive.push_into("operations", operation);
}

/// An operation of a resource, with the interval that pcs gives it if the command does not.
fn operation(primitive: &Element, name: &Phrase, pairs: &[Pair]) -> Element {
    let is_id = |pair: &&Pair| pair.0.text() == "id";
    let id = pairs.iter().find(is_id).map(|(_, id)| id.clone());
    let others: Vec<_> = pairs.iter().filter(|pair| !is_id(pair)).cloned().collect();
    let mut others = roles::in_pairs(&others);
    if !others.iter().any(|(name, _)| name.text() == "interval") {
        let interval = if name.text() == "monitor" {
            "60s"
        } else {
            "0s"
        };
        others.push((Phrase::nowhere("interval"), Phrase::nowhere(interval)));
    }
    let owner = primitive.probable_id();
    operations::operation(name, &others, id.as_ref(), owner)
}

/// What pcs adds of its own accord: the operations that the agent advises, or only a monitor.
fn add_advised(primitive: &mut Element, agent: &str, only_monitor: bool) {
    let mut given: Vec<String> = Vec::new();
    for operation in primitive.elements().flat_map(Element::elements) {
        if operation.tag() == "op" {
            given.extend(operation.value("name").map(|name| name.text().to_owned()));
        }
    }
    let pair = |name: &str, value: String| (Phrase::nowhere(name), Phrase::nowhere(value));
    let known = facts::agent(agent);
    let advised = known.iter().flat_map(|agent| &agent.actions);
    let mut has_monitor = given.iter().any(|name| name == "monitor");
    for action in advised {
        let is_monitor = action.name == "monitor";
        let is_operation = !matches!(&*action.name, "meta-data" | "validate-all" | "status");
        let is_given = given.iter().any(|name| *name == action.name);
        if is_given || !is_operation || only_monitor && !is_monitor {
            continue;
        }
        has_monitor |= is_monitor;
        let interval = action.interval.map_or_else(
            || if is_monitor { "60s" } else { "0s" }.to_owned(),
            |interval| interval.to_string(),
        );
        let mut pairs = vec![pair("interval", interval)];
        pairs.extend(
            action
                .timeout
                .map(|timeout| pair("timeout", timeout.to_string())),
        );
        pairs.extend(
            action
                .role
                .as_ref()
                .map(|role| pair("role", role.to_string())),
        );
        push_operation(primitive, &Phrase::nowhere(&*action.name), &pairs);
    }
    if !has_monitor {
        let interval = pair("interval", "60s".to_owned());
        push_operation(primitive, &Phrase::nowhere("monitor"), &[interval]);
    }
}

/// `resource update ID NAME=VALUE ... op ... meta ...`: a clone has only meta-attributes.
pub(super) fn update(id: &Phrase, rest: &[Phrase], made: &mut Made) {
    let (values, parts) = parts(rest, &["op", "meta"]);
    let kind = made.resource(id.text()).map(|resource| resource.tag());
    let set = match kind {
        Some("primitive") => "instance_attributes",
        Some("clone" | "master") => "meta_attributes",
        _ => return,
    };
    made.set(id, set, id, values);
    for (keyword, words) in parts {
        match keyword.text() {
            "meta" => made.set(id, "meta_attributes", keyword, words),
            _ => {
                if let [name, rest @ ..] = words {
                    update_operation(id, name, rest, made);
                }
            }
        }
    }
}

/// The new operation takes the place of that with the same name and role, of which it keeps nothing.
fn update_operation(id: &Phrase, name: &Phrase, rest: &[Phrase], made: &mut Made) {
    let pairs = made.pairs(rest);
    let Some(resource) = made.resource(id.text()).filter(|_| !pairs.is_empty()) else {
        return;
    };
    let new = operation(resource, name, &pairs);
    let is_same = |known: &Element| {
        let mut names = ["name", "role"].into_iter();
        let text = |of: &Element, name| of.value(name).map(|value| value.text().to_owned());
        known.tag() == "op" && names.all(|name| text(known, name) == text(&new, name))
    };
    let all = resource.elements_mut().flat_map(Element::elements_mut);
    if let Some(known) = { all }.find(|known| is_same(known)) {
        *known = new;
        return;
    }
    resource.push_into("operations", new);
}

/// `resource op add ID ACTION NAME=VALUE ...`
pub(super) fn add_operation(id: &Phrase, name: &Phrase, rest: &[Phrase], made: &mut Made) {
    let pairs = made.pairs(rest);
    if let Some(resource) = made.resource(id.text()) {
        push_operation(resource, name, &pairs);
    }
}

/// `resource op remove ID ACTION NAME=VALUE ...`
pub(super) fn remove_operation(words: &[Phrase], made: &mut Made) {
    let [id, name, rest @ ..] = words else {
        return;
    };
    let pairs = made.pairs(rest);
    let Some(resource) = made.resource(id.text()) else {
        return;
    };
    let is_said = |operation: &Element| {
        let has = |name: &str, value: &Phrase| {
            let known = operation.value(name);
            known.is_some_and(|known| known.text() == value.text())
        };
        has("name", name) && pairs.iter().all(|(name, value)| has(name.text(), value))
    };
    for operations in resource.elements_mut() {
        operations.take_out(|operation| operation.tag() == "op" && is_said(operation));
    }
}
