//! Applies the pcs commands that create and update primitives and fence devices.

use super::{containers, roles};
use crate::cib::gap::Gap;
use crate::facts;
use crate::readers::calls::pcs_arguments::{Arguments, split_at_keywords};
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::config::operations;
use crate::readers::pcs::pairs::Pair;
use crate::readers::store::GroupPosition;
use crate::readers::store::nvsets;
use crate::value::{Duration, Role, Scalar as _};

pub(super) const KEYWORDS: [&str; 9] = [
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

/// Applies `resource create ID AGENT NAME=VALUE ... op ACTION NAME=VALUE ... meta NAME=VALUE ...`, including group,
/// clone and bundle arguments.
pub(super) fn create(
    call: &Arguments,
    is_device: bool,
    [verb, id, agent]: [&SpannedText; 3],
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let mut primitive = Element::new("primitive", verb.span()).with("id", id.clone());
    let agent = set_agent(&mut primitive, agent, is_device);
    let (parameters, parts) = split_at_keywords(rest, &KEYWORDS);
    let parameters = state.parse_pairs(parameters);
    nvsets::update_nvset(
        &mut primitive,
        "instance_attributes",
        id.span(),
        &parameters,
    );
    // pcs 0.9 has `--clone` and `--master` options instead of keywords.
    let old = ["clone", "master"]
        .into_iter()
        .find(|name| call.has(&format!("--{name}")));
    let mut container = old.map(|name| {
        let keyword = SpannedText::replaced(name, verb.span());
        containers::new_clone(&keyword, id, &[], state)
    });

    for (keyword, words) in &parts {
        match keyword.text() {
            "op" => add_operations(&mut primitive, words, state),
            "meta" => {
                let pairs = state.parse_pairs(words);
                let inner: &mut Element = container.as_mut().unwrap_or(&mut primitive);
                nvsets::update_nvset(inner, "meta_attributes", keyword.span(), &pairs);
            }
            "clone" | "promotable" | "master" => {
                container = Some(containers::new_clone(keyword, id, words, state));
            }
            _ => {}
        }
    }

    if is_device && provides_unfencing(&agent) {
        let provides = [nvsets::implied(verb, "provides", "unfencing")];
        nvsets::update_nvset(&mut primitive, "meta_attributes", verb.span(), &provides);
    }
    add_default_operations(
        &mut primitive,
        &agent,
        is_device || call.has("--no-default-ops"),
        state,
    );
    if call.has("--disabled") {
        let pair = |text| SpannedText::replaced(text, id.span());
        let stopped = [(pair("target-role"), pair("Stopped"))];
        nvsets::update_nvset(&mut primitive, "meta_attributes", id.span(), &stopped);
    }
    let named = |name: &str| {
        let part = parts.iter().find(|(keyword, _)| keyword.text() == name);
        part.and_then(|(_, words)| words.first())
    };
    let parent = call.value("--group").or_else(|| named("group"));
    match (container, parent, named("bundle")) {
        (Some(mut container), ..) => {
            container.push(primitive);
            state.store.add(container);
        }
        (None, Some(group), _) if containers::check_group(group, state) => {
            let before = named("before").map(GroupPosition::Before);
            let beside = before.or_else(|| named("after").map(GroupPosition::After));
            let beside = beside.or_else(|| containers::group_position(call));
            state
                .store
                .add_to_group(verb, group, vec![primitive], beside);
        }
        (None, None, Some(bundle)) => state.store.add_member(bundle.text(), primitive),
        (None, ..) => state.store.add(primitive),
    }
}

/// Returns whether `stonith create` sets `provides=unfencing` for an agent, even over another value. That includes
/// `fence_scsi`, but not the switches of a SAN. Source: `provides_unfencing` in `pcs/lib/resource_agent/types.py`.
fn provides_unfencing(agent: &str) -> bool {
    facts::agent(agent).is_some_and(|agent| {
        let mut actions = agent.actions.iter();
        actions.any(|action| action.name == "on" && action.automatic && action.on_target)
    })
}

/// Sets the class, provider and type of a primitive, and returns the full agent name.
fn set_agent(primitive: &mut Element, agent: &SpannedText, is_device: bool) -> String {
    let span = agent.span();
    let mut set = |name, value: SpannedText| primitive.set(name, value.span(), value);
    // pcs also finds a fence agent by its bare name.
    if is_device || agent.text().starts_with("fence_") {
        let kind = agent.text();
        let kind = agent.slice(kind.strip_prefix("stonith:").map_or(0, |_| 8)..kind.len());
        set("class", SpannedText::replaced("stonith", span));
        let name = format!("stonith:{}", kind.text());
        set("type", kind);
        return name;
    }
    let Some((class, rest)) = agent.split_once(':') else {
        let (provider, kind) = agents_of_type(agent.text())
            .first()
            .copied()
            .unwrap_or(("heartbeat", agent.text()));
        set("class", SpannedText::replaced("ocf", span));
        set("provider", SpannedText::replaced(provider, span));
        set(
            "type",
            if kind == agent.text() {
                agent.clone()
            } else {
                SpannedText::replaced(kind, span)
            },
        );
        return format!("ocf:{provider}:{kind}");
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

/// Returns the provider and type of each OCF agent that pcs finds for a bare name, which it compares without case.
///
/// Other providers count only if the two usual ones have no such agent, because they may not be installed.
pub(in crate::readers) fn agents_of_type(name: &str) -> Vec<(&'static str, &'static str)> {
    let agents =
        facts::agent_names().filter_map(|agent| agent.strip_prefix("ocf:")?.split_once(':'));
    let (usual, others): (Vec<_>, Vec<_>) = agents
        .filter(|(_, kind)| kind.eq_ignore_ascii_case(name))
        .partition(|(provider, _)| matches!(*provider, "heartbeat" | "pacemaker"));
    if usual.is_empty() { others } else { usual }
}

/// Adds the operations after `op`. There can be several: `op monitor interval=10s start timeout=60s`.
fn add_operations(primitive: &mut Element, words: &[SpannedText], state: &mut DraftBuilder) {
    let mut rest = words;
    while let [name, after @ ..] = rest {
        let is_name = |word: &SpannedText| !word.text().contains('=');
        let length = after.iter().position(is_name).unwrap_or(after.len());
        let (own, others) = after.split_at(length);
        let pairs = state.parse_pairs(own);
        push_operation(primitive, name, &pairs);
        rest = others;
    }
}

fn push_operation(primitive: &mut Element, name: &SpannedText, pairs: &[Pair]) {
    let operation = new_operation(primitive, name, pairs);
    primitive.push_into("operations", operation);
}

/// Creates an operation, with the default interval of pcs if the command specifies none.
fn new_operation(primitive: &Element, name: &SpannedText, pairs: &[Pair]) -> Element {
    let is_id = |pair: &&Pair| pair.0.text() == "id";
    let id = pairs.iter().find(is_id).map(|(_, id)| id.clone());
    let others: Vec<_> = pairs.iter().filter(|pair| !is_id(pair)).cloned().collect();
    let mut others = roles::normalize_pairs(&others);
    if !others.iter().any(|(name, _)| name.text() == "interval") {
        let interval = if name.text() == "monitor" {
            "60s"
        } else {
            "0s"
        };
        others.push((
            SpannedText::synthetic("interval"),
            SpannedText::synthetic(interval),
        ));
    }
    let owner = primitive.effective_id();
    operations::new_operation(name, &others, id.as_ref(), owner)
}

/// Adds the default operations, as pcs does: those that the agent recommends, or only a monitor.
fn add_default_operations(
    primitive: &mut Element,
    agent: &str,
    only_monitor: bool,
    state: &mut DraftBuilder,
) {
    let mut given: Vec<String> = Vec::new();
    for operation in primitive.elements().flat_map(Element::elements) {
        if operation.tag() == "op" {
            given.extend(operation.value("name").map(|name| name.text().to_owned()));
        }
    }

    let pair =
        |name: &str, value: String| (SpannedText::synthetic(name), SpannedText::synthetic(value));
    let known = facts::agent(agent);

    let advised = known.iter().flat_map(|agent| &agent.actions);
    let mut has_monitor = given.iter().any(|name| name == "monitor");
    let (mut added, mut intervals) = (Vec::new(), Vec::new());
    for action in advised {
        let is_monitor = action.name == "monitor";
        let is_operation = !matches!(&*action.name, "meta-data" | "validate-all" | "status");
        let is_given = given.iter().any(|name| *name == action.name);
        // The facts merge the versions of an agent, of which some write `Master` and others `Promoted`.
        let role = action.role.as_deref().map(|role| Role::read(role).ok());
        let key = (&action.name, role, &action.depth);
        if is_given || !is_operation || (only_monitor && !is_monitor) || added.contains(&key) {
            continue;
        }
        added.push(key);

        has_monitor |= is_monitor;
        let mut interval = action
            .listed_interval
            .unwrap_or(Duration::from_seconds(if is_monitor { 60 } else { 0 }));
        // pcs keeps the intervals of monitors apart.
        while is_monitor && intervals.contains(&interval) {
            interval = interval.plus(Duration::from_seconds(1));
        }
        intervals.extend(is_monitor.then_some(interval));
        let mut pairs = vec![pair(
            "interval",
            format!("{}s", interval.seconds_rounded_up()),
        )];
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
        let depth = action.depth.as_ref().filter(|depth| *depth != "0");
        pairs.extend(depth.map(|depth| pair("OCF_CHECK_LEVEL", depth.to_string())));
        push_operation(primitive, &SpannedText::synthetic(&*action.name), &pairs);
    }

    if !has_monitor {
        if known.is_none() && agent.starts_with("ocf:") {
            state.add_gap(Gap::AgentOperations);
        }

        let interval = pair("interval", "60s".to_owned());
        push_operation(primitive, &SpannedText::synthetic("monitor"), &[interval]);
    }
}

/// Applies `resource update ID NAME=VALUE ... op ... meta ...`. For a clone, the leading pairs are meta-attributes.
pub(super) fn update(id: &SpannedText, rest: &[SpannedText], state: &mut DraftBuilder) {
    let (values, parts) = split_at_keywords(rest, &["op", "meta"]);
    let kind = state
        .store
        .resource(id.text())
        .map(|resource| resource.tag());
    let set = match kind {
        Some("primitive") => "instance_attributes",
        Some("clone" | "master") => "meta_attributes",
        _ => return,
    };
    // pcs skips a word without `=`, such as the agent that was copied from `create`.
    let values: Vec<_> = values
        .iter()
        .filter(|word| word.text().contains('='))
        .cloned()
        .collect();
    state.update_nvset(id, set, id, &values);

    for (keyword, words) in parts {
        match keyword.text() {
            "meta" => state.update_nvset(id, "meta_attributes", keyword, words),
            _ => {
                if let [name, rest @ ..] = words {
                    update_operation(id, name, rest, state);
                }
            }
        }
    }
}

/// Replaces the operation with the same name and role completely, or adds it if there is none.
fn update_operation(
    id: &SpannedText,
    name: &SpannedText,
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let pairs = state.parse_pairs(rest);
    let Some(resource) = state
        .store
        .resource(id.text())
        .filter(|_| !pairs.is_empty())
    else {
        return;
    };

    let new = new_operation(resource, name, &pairs);
    let is_same = |known: &Element| {
        let mut names = ["name", "role"].into_iter();
        let text =
            |element: &Element, name| element.value(name).map(|value| value.text().to_owned());
        known.tag() == "op" && names.all(|name| text(known, name) == text(&new, name))
    };
    let all = resource.elements_mut().flat_map(Element::elements_mut);
    if let Some(known) = { all }.find(|known| is_same(known)) {
        *known = new;
        return;
    }
    resource.push_into("operations", new);
}

/// Applies `resource op add ID ACTION NAME=VALUE ...`.
pub(super) fn add_operation(
    id: &SpannedText,
    name: &SpannedText,
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let pairs = state.parse_pairs(rest);
    if let Some(resource) = state.store.resource(id.text()) {
        push_operation(resource, name, &pairs);
    }
}

/// Applies `resource op remove ID ACTION NAME=VALUE ...`.
pub(super) fn remove_operation(words: &[SpannedText], state: &mut DraftBuilder) {
    let [id, name, rest @ ..] = words else {
        return;
    };
    let pairs = state.parse_pairs(rest);
    let Some(resource) = state.store.resource(id.text()) else {
        return;
    };
    let is_match = |operation: &Element| {
        let has = |name: &str, value: &SpannedText| {
            let known = operation.value(name);
            known.is_some_and(|known| known.text() == value.text())
        };
        has("name", name) && pairs.iter().all(|(name, value)| has(name.text(), value))
    };
    for operations in resource.elements_mut() {
        operations.extract_if(|operation| operation.tag() == "op" && is_match(operation));
    }
}
