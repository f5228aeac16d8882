//! Folds units that are alike, and sorts the others into stacks.

use std::collections::BTreeSet;
use std::hash::Hash;

use cib_model::internal::{SortedGroups, StableSort as _};
use foldhash::HashMap;

use super::{Link, LinkKind, Stack, Unit};
use crate::text::phrases::short_comma_list;

/// The number of primitives up to which nothing is folded.
const MAX_UNFOLDED: usize = 40;

/// Returns for each key the index of the first equal one.
fn classes<K: Eq + Hash>(keys: impl Iterator<Item = K>) -> Vec<usize> {
    let mut first = HashMap::default();
    keys.enumerate()
        .map(|(at, key)| *first.entry(key).or_insert(at))
        .collect()
}

/// Keeps one of the units with the same agents and state, and the same relations to such units.
pub(super) fn fold(units: &mut Vec<Unit>, links: &mut Vec<Link>) {
    if units.iter().map(|unit| unit.rows.len()).sum::<usize>() <= MAX_UNFOLDED {
        return;
    }

    let mut class = classes(units.iter().map(|unit| {
        let rows = unit
            .rows
            .iter()
            .map(|row| (&row.agent, row.is_down, &row.condition));
        (&unit.shape, rows.collect::<Vec<_>>())
    }));

    // Each round tells apart the units whose neighbours differ.
    for _ in 0..MAX_UNFOLDED {
        let mut relations = vec![BTreeSet::new(); units.len()];
        for link in links.iter() {
            relations[link.dependent].insert((
                true,
                &link.label,
                link.is_mandatory,
                class[link.primary],
            ));
            relations[link.primary].insert((
                false,
                &link.label,
                link.is_mandatory,
                class[link.dependent],
            ));
        }

        let refined = classes(class.iter().zip(relations));
        if refined == class {
            break;
        }
        class = refined;
    }

    let mut folded = SortedGroups::default();
    for (at, unit) in units.iter().enumerate().filter(|(at, _)| class[*at] != *at) {
        folded.push(class[at], unit.id.clone());
    }

    for (at, ids) in folded {
        units[at].notes.push(format!(
            "{} more like this: {}",
            ids.len(),
            short_comma_list(&ids, 5)
        ));
    }

    for link in links.iter_mut() {
        link.primary = class[link.primary];
    }
    retain(units, links, |at| class[at] == at);
}

/// Keeps some units, and the links between them.
pub(super) fn retain(
    units: &mut Vec<Unit>,
    links: &mut Vec<Link>,
    is_kept: impl Fn(usize) -> bool,
) {
    let kept: Vec<_> = (0..units.len()).filter(|at| is_kept(*at)).collect();
    *units = kept.iter().map(|at| units[*at].clone()).collect();
    links.retain_mut(|link| {
        let (Ok(dependent), Ok(primary)) = (
            kept.binary_search(&link.dependent),
            kept.binary_search(&link.primary),
        ) else {
            return false;
        };
        (link.dependent, link.primary) = (dependent, primary);
        true
    });
}

/// Returns `start` and all that it leads to, each after those that it leads to, unless they are `seen` already.
pub(super) fn walk(edges: &[Vec<usize>], start: usize, seen: &mut [bool]) -> Vec<usize> {
    let mut order = Vec::new();
    let mut open = vec![(start, false)];
    while let Some((at, is_finished)) = open.pop() {
        if is_finished {
            order.push(at);
        } else if !std::mem::replace(&mut seen[at], true) {
            open.push((at, true));
            open.extend(edges[at].iter().rev().map(|next| (*next, false)));
        }
    }
    order
}

pub(super) fn arrange(units: &[Unit], links: Vec<Link>) -> Vec<Stack> {
    let mut neighbours = vec![Vec::new(); units.len()];
    let mut earlier = vec![Vec::new(); units.len()];
    for link in &links {
        neighbours[link.dependent].push(link.primary);
        neighbours[link.primary].push(link.dependent);
        if link.kind == LinkKind::Order {
            earlier[link.dependent].push(link.primary);
        }
    }

    let mut is_grouped = vec![false; units.len()];
    let mut is_placed = vec![false; units.len()];
    let mut stacks = Vec::new();
    let mut places = vec![(0, 0); units.len()];
    for start in 0..units.len() {
        let mut members = walk(&neighbours, start, &mut is_grouped);
        // What no order concerns, such as an address beside a database, comes last.
        members.stable_sort_by_key(|at| (earlier[*at].is_empty(), *at));

        let mut stack = Stack::default();
        for at in members
            .iter()
            .flat_map(|member| walk(&earlier, *member, &mut is_placed))
        {
            places[at] = (stacks.len(), stack.units.len());
            stack.units.push(units[at].clone());
        }

        if !members.is_empty() {
            stacks.push(stack);
        }
    }

    for link in links {
        let (stack, dependent) = places[link.dependent];
        stacks[stack].links.push(Link {
            dependent,
            primary: places[link.primary].1,
            ..link
        });
    }

    stacks.stable_sort_by_key(|stack| stack.links.is_empty());
    stacks
}
