//! Groups, clones and bundles.

use super::call::{Call, parts};
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::pairs;
use crate::input::pcs::state::{self, Beside, Made};

/// An empty clone for a resource: `clone [ID] NAME=VALUE ... [meta NAME=VALUE ...]`.
pub(super) fn around(
    keyword: &Phrase,
    resource: &Phrase,
    words: &[Phrase],
    made: &mut Made,
) -> Element {
    let place = keyword.place();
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
            (pairs::implied(&id, resource.place()), options)
        }
    };
    let mut clone = Element::new(tag, place).with("id", id);
    let mut options = made.pairs(options);
    if keyword.text() == "promotable" {
        let pair = |text| pairs::implied(text, place);
        options.push((pair("promotable"), pair("true")));
    }
    state::set(&mut clone, "meta_attributes", place, &options);
    clone
}

/// `resource clone ID [CLONE] NAME=VALUE ...`, and in pcs 0.9 `resource master CLONE ID NAME=VALUE ...`
pub(super) fn clone(verb: &Phrase, id: &Phrase, rest: &[Phrase], made: &mut Made) {
    let (own, parts) = parts(rest, &["meta"]);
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
    if let Some(inner) = made.take_for_clone(resource.text()) {
        let mut clone = around(verb, resource, &words, made);
        made.name_instead(resource.text(), clone.probable_id());
        clone.push(inner);
        made.add(clone);
    }
}

/// `resource group add GROUP ID ... [--before ID | --after ID]`
pub(super) fn group(call: &Call, verb: &Phrase, id: &Phrase, members: &[Phrase], made: &mut Made) {
    let members = made.take_members(id.text(), members);
    made.put_into_group(verb, id, members, beside(call));
}

/// Where in a group an option of a command puts new members.
pub(super) fn beside(call: &Call) -> Option<Beside<'_>> {
    let before = call.value("--before").map(Beside::Before);
    before.or_else(|| call.value("--after").map(Beside::Behind))
}

/// `resource bundle create ID container docker NAME=VALUE ... network ... port-map ... storage-map ... meta ...`
pub(super) fn bundle(verb: &Phrase, id: &Phrase, rest: &[Phrase], made: &mut Made) {
    let bundle = Element::new("bundle", verb.place()).with("id", id.clone());
    let bundle = fill_bundle(bundle, rest, made);
    made.add(bundle);
}

/// `resource bundle update ID` with what `create` has; `port-map add NAME=VALUE ...`, `port-map remove ID ...`
pub(super) fn update_bundle(id: &Phrase, rest: &[Phrase], made: &mut Made) {
    if let Some(bundle) = made.take(id.text()) {
        let bundle = fill_bundle(bundle, rest, made);
        made.add(bundle);
    }
}

fn fill_bundle(mut bundle: Element, rest: &[Phrase], made: &mut Made) -> Element {
    const PARTS: [&str; 5] = ["container", "network", "port-map", "storage-map", "meta"];
    for (keyword, words) in parts(rest, &PARTS).1 {
        match keyword.text() {
            "container" => {
                let (tag, options) = match words {
                    [kind, options @ ..] if kind.text() == "podman" => ("podman", options),
                    [kind, options @ ..] if !kind.text().contains('=') => ("docker", options),
                    options => ("docker", options),
                };
                let known = bundle.take_out(|it| matches!(it.tag(), "docker" | "podman" | "rkt"));
                let container = known.into_iter().next();
                let mut container = container.unwrap_or_else(|| Element::new(tag, keyword.place()));
                made.give(&mut container, options);
                bundle.push(container);
            }
            "network" => {
                let known = bundle
                    .take_out(|it| it.tag() == "network")
                    .into_iter()
                    .next();
                let mut network = known.unwrap_or_else(|| Element::new("network", keyword.place()));
                made.give(&mut network, words);
                bundle.push(network);
            }
            "port-map" => map(
                &mut bundle,
                ("network", "port-mapping"),
                keyword,
                words,
                made,
            ),
            "storage-map" => map(
                &mut bundle,
                ("storage", "storage-mapping"),
                keyword,
                words,
                made,
            ),
            _ => {
                let pairs = made.pairs(words);
                state::set(&mut bundle, "meta_attributes", keyword.place(), &pairs);
            }
        }
    }
    bundle
}

/// Adds a mapping, or removes some.
fn map(
    bundle: &mut Element,
    (holder, tag): (&'static str, &'static str),
    keyword: &Phrase,
    words: &[Phrase],
    made: &mut Made,
) {
    let words = match words {
        [remove, ids @ ..] if matches!(remove.text(), "delete" | "remove") => {
            for holder in bundle.elements_mut().filter(|it| it.tag() == holder) {
                holder.take_out(|it| ids.iter().any(|id| it.probable_id() == id.text()));
            }
            return;
        }
        [add, words @ ..] if add.text() == "add" => words,
        words => words,
    };
    let mut mapping = Element::new(tag, keyword.place());
    made.give(&mut mapping, words);
    let port = ["port", "range"]
        .iter()
        .find_map(|name| mapping.value(name));
    let like = match port {
        Some(port) => format!("{}-port-map-{}", bundle.probable_id(), port.text()),
        None => format!("{}-{}", bundle.probable_id(), keyword.text()),
    };
    bundle.push_into(holder, mapping.with_id_like(like));
}
