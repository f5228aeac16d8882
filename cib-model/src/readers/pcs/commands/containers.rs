//! Applies the pcs commands for groups, clones and bundles.

use crate::readers::calls::pcs_arguments::{Arguments, split_at_keywords};
use crate::readers::draft::{Element, SpannedText, values};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::pairs;
use crate::readers::store::GroupPosition;
use crate::readers::store::nvsets;
use crate::text::{SyntaxError, quote_value};

/// Creates an empty clone for a resource from `clone [ID] NAME=VALUE ... [meta NAME=VALUE ...]`.
pub(super) fn new_clone(
    keyword: &SpannedText,
    resource: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) -> Element {
    let span = keyword.span();
    let is_old = keyword.text() == "master";
    let (tag, ending) = if is_old {
        ("master", "master")
    } else {
        ("clone", "clone")
    };
    let (id, options) = match words {
        [id, options @ ..] if !id.text().contains('=') => (id.clone(), options),
        options => {
            let id = format!("{}-{ending}", resource.text());
            (pairs::implied(&id, resource.span()), options)
        }
    };
    let mut clone = Element::new(tag, span).with("id", id);
    let mut options = state.parse_pairs(options);
    if keyword.text() == "promotable" {
        let pair = |text| pairs::implied(text, span);
        options.push((pair("promotable"), pair("true")));
    }
    nvsets::update_nvset(&mut clone, "meta_attributes", span, &options);
    clone
}

/// Applies `resource clone ID [CLONE] NAME=VALUE ...`, or `resource master CLONE ID NAME=VALUE ...` of pcs 0.9.
pub(super) fn create_clone(
    verb: &SpannedText,
    id: &SpannedText,
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let (own, parts) = split_at_keywords(rest, &["meta"]);
    let mut words = own.to_vec();
    for (_, more) in parts {
        words.extend_from_slice(more);
    }

    let mut resource = id;
    if verb.text() == "master"
        && let Some(first) = own.first().filter(|first| !first.text().contains('='))
    {
        resource = first;
        words[0] = id.clone();
    }
    if let Some(inner) = state.store.take_for_clone(resource.text()) {
        let mut clone = new_clone(verb, resource, &words, state);
        state
            .store
            .redirect_constraints(resource.text(), clone.effective_id(), |tag| {
                !matches!(tag, "rsc_ticket" | "resource_ref")
            });
        clone.push(inner);
        state.store.add(clone);
    }
}

/// Applies `resource group add GROUP ID ... [--before ID | --after ID]`.
pub(super) fn add_group_members(
    call: &Arguments,
    verb: &SpannedText,
    id: &SpannedText,
    members: &[SpannedText],
    state: &mut DraftBuilder,
) {
    if !check_group(id, state) {
        return;
    }
    let members = state.store.take_members(id.text(), members);
    state
        .store
        .add_to_group(verb, id, members, group_position(call));
}

/// Returns whether resources can join a group with this id, and reports it if they cannot.
pub(super) fn check_group(id: &SpannedText, state: &mut DraftBuilder) -> bool {
    let is_other = state
        .store
        .find(id)
        .is_ok_and(|resource| resource.tag() != "group");
    if is_other && !values::is_unknown(id.text()) {
        let message = format!(
            "pcs rejects this command: {} is not a group",
            quote_value(id.text())
        );
        state.unread.push(SyntaxError::new(
            id.span(),
            message,
            "give the group an id that no other resource has",
        ));
    }
    !is_other
}

/// Returns the position in a group that `--before` or `--after` specifies.
pub(super) fn group_position(call: &Arguments) -> Option<GroupPosition<'_>> {
    let before = call.value("--before").map(GroupPosition::Before);
    before.or_else(|| call.value("--after").map(GroupPosition::After))
}

/// Applies `resource bundle create ID container docker NAME=VALUE ... network ... port-map ... storage-map ... meta
/// ...`.
pub(super) fn create_bundle(
    verb: &SpannedText,
    id: &SpannedText,
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let bundle = Element::new("bundle", verb.span()).with("id", id.clone());
    let bundle = fill_bundle(bundle, rest, state);
    state.store.add(bundle);
}

/// Applies `resource bundle update ID`, which takes the arguments of `create`, `port-map add ...` and `port-map remove
/// ID ...`.
pub(super) fn update_bundle(id: &SpannedText, rest: &[SpannedText], state: &mut DraftBuilder) {
    if let Some(bundle) = state.store.resource(id.text()).cloned() {
        let bundle = fill_bundle(bundle, rest, state);
        if let Some(known) = state.store.resource(id.text()) {
            *known = bundle;
        }
    }
}

fn fill_bundle(mut bundle: Element, rest: &[SpannedText], state: &mut DraftBuilder) -> Element {
    const PARTS: [&str; 5] = ["container", "network", "port-map", "storage-map", "meta"];
    for (keyword, words) in split_at_keywords(rest, &PARTS).1 {
        match keyword.text() {
            "container" => {
                let (tag, options) = match words {
                    [kind, options @ ..] if kind.text() == "podman" => ("podman", options),
                    [kind, options @ ..] if !kind.text().contains('=') => ("docker", options),
                    options => ("docker", options),
                };
                let known = bundle.extract_if(|it| matches!(it.tag(), "docker" | "podman" | "rkt"));
                let container = known.into_iter().next();
                let mut container = container.unwrap_or_else(|| Element::new(tag, keyword.span()));
                state.set_attributes(&mut container, options);
                // An empty value removes the option.
                container.attributes.retain(|it| !it.value.is_empty());
                bundle.push(container);
            }
            "network" => {
                let known = bundle
                    .extract_if(|it| it.tag() == "network")
                    .into_iter()
                    .next();
                let mut network = known.unwrap_or_else(|| Element::new("network", keyword.span()));
                state.set_attributes(&mut network, words);
                network.attributes.retain(|it| !it.value.is_empty());
                bundle.push(network);
            }
            "port-map" => update_mappings(
                &mut bundle,
                ("network", "port-mapping"),
                keyword,
                words,
                state,
            ),
            "storage-map" => update_mappings(
                &mut bundle,
                ("storage", "storage-mapping"),
                keyword,
                words,
                state,
            ),
            _ => {
                let pairs = state.parse_pairs(words);
                nvsets::update_nvset(&mut bundle, "meta_attributes", keyword.span(), &pairs);
            }
        }
    }
    bundle
}

/// Adds a port or storage mapping to a bundle, or removes mappings by id.
fn update_mappings(
    bundle: &mut Element,
    (parent, tag): (&'static str, &'static str),
    keyword: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let words = match words {
        [remove, ids @ ..] if matches!(remove.text(), "delete" | "remove") => {
            for parent in bundle.elements_mut().filter(|it| it.tag() == parent) {
                parent.extract_if(|it| ids.iter().any(|id| it.effective_id() == id.text()));
            }
            return;
        }
        [add, words @ ..] if add.text() == "add" => words,
        words => words,
    };
    let mut mapping = Element::new(tag, keyword.span());
    state.set_attributes(&mut mapping, words);
    let port = ["port", "range"]
        .iter()
        .find_map(|name| mapping.value(name));
    let like = match port {
        Some(port) => format!("{}-port-map-{}", bundle.effective_id(), port.text()),
        None => format!("{}-{}", bundle.effective_id(), keyword.text()),
    };
    bundle.push_into(parent, mapping.with_default_id(like));
}
