//! The resources that somebody asks about, and those that have a say in where they go.

use std::collections::VecDeque;

use crate::drill::model::Plan;

/// Of so many resources it is kept what moved their scores: the nearest of those that constraints and groups connect.
const MOST_RELATED: usize = 1_000;

/// Whose scores are to be explained. Nobody's by default: then nothing is kept.
#[derive(Debug, Default)]
pub(in crate::drill) struct Watched {
    /// The primitives that somebody asks about.
    pub(in crate::drill) asked: Vec<usize>,
    /// These and the others whose reasons may explain them, in the order of their numbers.
    related: Vec<usize>,
}

impl Watched {
    pub(in crate::drill) fn new(plan: &Plan<'_>, asked: Vec<usize>) -> Self {
        let mut is_known = vec![false; plan.units.len()];
        let mut queue: VecDeque<usize> = asked.iter().copied().collect();
        let mut related = Vec::new();
        while let Some(unit) = queue.pop_front() {
            if std::mem::replace(&mut is_known[unit], true) {
                continue;
            }
            related.push(unit);
            if related.len() >= MOST_RELATED {
                break;
            }
            let of = &plan.units[unit];
            let primaries = of.placed_by.iter().map(|tie| plan.ties[*tie].primary);
            let dependents = of.places.iter().map(|tie| plan.ties[*tie].dependent);
            queue.extend(of.parent);
            queue.extend(primaries.chain(dependents));
            queue.extend(plan.children(unit));
        }
        related.sort_unstable();
        Self { asked, related }
    }

    /// Whether it is to be kept what moves the scores of a resource.
    pub(in crate::drill) fn has(&self, unit: usize) -> bool {
        self.related.binary_search(&unit).is_ok()
    }
}
