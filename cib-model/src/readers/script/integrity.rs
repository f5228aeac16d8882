//! Refuses a change that makes the configuration inconsistent, as the tools and Pacemaker do.

use std::collections::BTreeSet;

use crate::cib::parse::REFERENCE_ELEMENTS;
use crate::readers::draft::element::Child;
use crate::readers::draft::{Element, writer};
use crate::readers::store::refusal::{Outcome, USE_A_COPY, refuse};
use crate::readers::store::tree::{self, REFERENCES};
use crate::text::hash::HashSet;
use crate::text::{Span, quote_value};
use crate::value::is_ncname;

/// An inconsistency, with the id of the object.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Problem<'e> {
    RepeatedId(&'e str),
    InvalidId(&'e str),
    Dangling(&'e str),
    Shared(&'e str),
    EmptyGroup(&'e str),
    RepeatedOperation(&'e str),
}

/// Reports the first problem that `new` has and `old` has not.
pub(super) fn check(old: &Element, new: &Element, span: Span) -> Outcome {
    let old = problems(old);
    let new = problems(new);
    let Some(problem) = new.difference(&old).next() else {
        return Ok(());
    };

    let (before, id, after, help) = match *problem {
        Problem::RepeatedId(id) => (
            "the id ",
            id,
            " exists already",
            "choose another id, or update the existing object",
        ),
        Problem::InvalidId(id) => (
            "the id ",
            id,
            " is invalid",
            "start the id with a letter, and use only letters, digits, `-`, `_` and `.`",
        ),
        Problem::Dangling(id) => (
            "the configuration would refer to ",
            id,
            ", which does not exist",
            "correct the name, or change the order of the commands",
        ),
        Problem::Shared(id) => (
            "it changes ",
            id,
            ", which is shared through `id-ref`",
            USE_A_COPY,
        ),
        Problem::EmptyGroup(id) => (
            "the group ",
            id,
            " would be empty",
            "delete the group instead",
        ),
        Problem::RepeatedOperation(id) => (
            "",
            id,
            " already has this operation with this interval",
            "update the existing operation",
        ),
    };
    let id = quote_value(id.split('=').next().unwrap_or_default());
    refuse(span, &format!("{before}{id}{after}"), help)
}

fn problems(configuration: &Element) -> BTreeSet<Problem<'_>> {
    let all = tree::walk(configuration);
    let mut problems = BTreeSet::new();
    let children = all.iter().flat_map(|it| &it.children);
    let mut ids: HashSet<String> = HashSet::default();
    for child in children {
        if let Child::Xml(xml) = child {
            ids.extend(writer::ids_in(xml.text()));
        }
    }

    // The ids of nodes and ACL targets are plain text in the schema.
    let defining = all.iter().filter(|element| {
        !REFERENCE_ELEMENTS.contains(&element.tag())
            && !matches!(element.tag(), "node" | "acl_target")
    });

    for id in defining.filter_map(|it| it.text("id")) {
        if !ids.insert(id.to_owned()) {
            problems.insert(Problem::RepeatedId(id));
        }
        if !is_ncname(id) {
            problems.insert(Problem::InvalidId(id));
        }
    }

    for element in all {
        let dangling = references(element)
            .into_iter()
            .filter(|id| !ids.contains(*id));
        problems.extend(dangling.map(Problem::Dangling));
        let shared = element.text("id-ref").filter(|_| !element.is_empty());
        problems.extend(shared.map(Problem::Shared));
        if element.tag() == "group" && tree::members(element).next().is_none() {
            problems.insert(Problem::EmptyGroup(element.effective_id()));
        }
        let mut known = HashSet::default();
        let mut operations = tree::section(element, "operations");
        if !operations.all(|operation| {
            let interval = operation
                .text("interval")
                .map(|it| it.trim_end_matches('s'));
            known.insert((operation.text("name"), interval))
        }) {
            problems.insert(Problem::RepeatedOperation(element.effective_id()));
        }
    }
    problems
}

/// Returns the ids that an element refers to.
fn references(element: &Element) -> Vec<&str> {
    let names = REFERENCES
        .into_iter()
        .chain(["id-ref", "template", "reference"]);
    let mut ids: Vec<_> = names.filter_map(|name| element.text(name)).collect();
    if REFERENCE_ELEMENTS.contains(&element.tag()) {
        ids.extend(element.text("id"));
    }
    // The fencer provides the device `watchdog` itself.
    let devices = element
        .text("devices")
        .into_iter()
        .flat_map(|it| it.split(','));
    ids.extend(devices.filter(|it| *it != "watchdog"));
    ids
}
