//! Merges follow-up violations into their causes, so that each mistake is reported once.

use std::collections::VecDeque;

use crate::schema::Datatype;
use crate::schema::datatype::trim_xml_whitespace;
use crate::schema::ids::Ids;
use crate::schema::violation::{Problem, RelatedRole, Violation};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;

/// Adds the id violations, merges follow-up violations and sorts by position. Dangling references are reported only if
/// `knows_all_ids` is set.
pub(super) fn finish<'a>(
    mut violations: Vec<Violation<'a>>,
    mut ids: Ids<'a>,
    knows_all_ids: bool,
) -> Vec<Violation<'a>> {
    violations.stable_sort_by_key(|violation| violation.span);
    violations.retain(|violation| !refers_to_invalid_id(violation, &ids));
    merge_misplaced_elements(&mut violations);
    merge_misplaced_attributes(&mut violations);
    violations.extend(ids.duplicates(&repeated_element_spans(&violations)));
    if knows_all_ids {
        let mut dangling = ids.dangling();
        merge_dangling_references(&mut violations, &mut dangling);
        violations.extend(dangling);
    }
    violations.stable_sort_by_key(|violation| violation.span);
    violations
}

/// Returns whether a reference is invalid only because the id that it refers to is invalid, which is reported instead.
fn refers_to_invalid_id(violation: &Violation<'_>, ids: &Ids<'_>) -> bool {
    match &violation.problem {
        Problem::InvalidValue {
            value,
            expected: Datatype::IdRef,
            ..
        } => ids.is_intended(value),
        _ => false,
    }
}

/// Merges a "missing element" violation into the "misplaced element" violation that causes it.
fn merge_misplaced_elements(violations: &mut Vec<Violation<'_>>) {
    let mut lacking: HashMap<&str, VecDeque<usize>> = HashMap::default();
    for (at, violation) in violations.iter().enumerate() {
        if let Problem::MissingElement { names, .. } = &violation.problem {
            for name in names {
                lacking.entry(name).or_default().push_back(at);
            }
        }
    }

    let mut folded = vec![false; violations.len()];
    for at in 0..violations.len() {
        let Some(Problem::MisplacedElement { name, .. }) =
            violations.get(at).map(|stray| &stray.problem)
        else {
            continue;
        };
        let Some(lacking) = lacking.get_mut(name) else {
            continue;
        };

        // A violation that lists several alternatives is queued under each name, so skip those already merged.
        let missed = std::iter::from_fn(|| lacking.pop_front())
            .find(|missed| folded.get(*missed) == Some(&false));
        let Some(missed) = missed else { continue };
        let span = violations.get(missed).map(|missed| missed.span);
        if let (Some(stray), Some(folded), Some(span)) =
            (violations.get_mut(at), folded.get_mut(missed), span)
        {
            stray.add_related(RelatedRole::Missed, span);
            *folded = true;
        }
    }

    let mut folded = folded.into_iter();
    violations.retain(|_| folded.next() != Some(true));
}

/// Merges a "missing attribute" violation into an adjacent "unknown attribute" violation with the same name.
fn merge_misplaced_attributes(violations: &mut Vec<Violation<'_>>) {
    let is_moved =
        |stray: &Violation<'_>, missed: &Violation<'_>| match (&stray.problem, &missed.problem) {
            (
                Problem::UnknownAttribute { name, .. },
                Problem::MissingAttributes { names, instead, .. },
            ) => names == &[*name] || instead.contains(&vec![*name]),
            _ => false,
        };

    let all = std::mem::take(violations);
    for mut violation in all {
        match violations.last_mut() {
            Some(before) if is_moved(before, &violation) => {
                before.add_related(RelatedRole::Missed, violation.span);
            }
            Some(before) if is_moved(&violation, before) => {
                violation.add_related(RelatedRole::Missed, before.span);
                *before = violation;
            }
            _ => violations.push(violation),
        }
    }
}

/// Merges dangling references into their likely cause: a missing `<resources>` section, or the only element without an
/// id.
fn merge_dangling_references<'a>(
    violations: &mut [Violation<'a>],
    dangling: &mut Vec<Violation<'a>>,
) {
    let section = violations.iter_mut().find(|violation| {
        matches!(&violation.problem, Problem::MissingElement { names, .. } if names.contains(&"resources"))
    });
    if let Some(section) = section {
        for reference in dangling.drain(..) {
            section.add_related(RelatedRole::Reference, reference.span);
            section.related.extend(reference.related);
        }
        return;
    }

    let mut nameless = violations
        .iter_mut()
        .filter(|violation| match &violation.problem {
            Problem::MissingAttributes { names, .. } => names.contains(&"id"),
            Problem::InvalidValue {
                value,
                expected: Datatype::Id,
                ..
            } => trim_xml_whitespace(value).is_empty(),
            _ => false,
        });
    let (Some(nameless), None) = (nameless.next(), nameless.next()) else {
        return;
    };

    if let [reference] = dangling.as_slice() {
        nameless.add_related(RelatedRole::Reference, reference.span);
        nameless.related.extend(&reference.related);
        dangling.clear();
    }
}

/// Returns the spans of the outermost repeated elements, sorted by position.
fn repeated_element_spans(violations: &[Violation<'_>]) -> Vec<Span> {
    let mut copies: Vec<Span> = violations
        .iter()
        .filter(|violation| matches!(violation.problem, Problem::RepeatedElement { .. }))
        .map(|copy| copy.element)
        .collect();
    copies.stable_sort();
    let mut end = 0;
    copies.retain(|copy| {
        let is_outer = copy.end() > end;
        end = end.max(copy.end());
        is_outer
    });
    copies
}
