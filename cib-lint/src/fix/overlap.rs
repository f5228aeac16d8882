//! Selects fixes that do not overlap.

use std::collections::BTreeSet;

use cib_model::Span;
use cib_model::text::Edit;

use super::candidate::Candidate;

/// Splits fixes into those that can be applied together and those that must wait. Earlier fixes have priority.
pub(super) fn partition_disjoint(
    fixes: Vec<Candidate<'_>>,
) -> (Vec<Candidate<'_>>, Vec<Candidate<'_>>) {
    let mut taken = ClaimedSpans::default();
    fixes
        .into_iter()
        .partition(|candidate| taken.try_claim(&candidate.fix.edits))
}

#[derive(Default)]
struct ClaimedSpans {
    /// The spans that the selected fixes will change. They never overlap.
    spans: BTreeSet<Span>,
    /// The ids of the elements that they add.
    ids: BTreeSet<String>,
}

impl ClaimedSpans {
    fn try_claim(&mut self, edits: &[Edit]) -> bool {
        // Several fixes can add an element to one parent. Deferring them would take one round for each.
        let adds_sibling = |edit: &Edit| {
            edit.span.is_empty()
                && edit.text.trim_start().starts_with('<')
                && self.spans.contains(&edit.span)
        };
        // Two fixes that add the same set or pair must take turns: the second one then changes what the first has added.
        let ids = edits.iter().filter_map(|edit| first_id(&edit.text));
        let is_free = ids.clone().all(|id| !self.ids.contains(id))
            && edits
                .iter()
                .all(|edit| adds_sibling(edit) || !self.overlaps(edit.span));
        if is_free {
            self.spans.extend(edits.iter().map(|edit| edit.span));
            self.ids.extend(ids.map(str::to_owned));
        }
        is_free
    }

    fn overlaps(&self, span: Span) -> bool {
        let up_to = Span::new(span.end(), u32::MAX);
        let mut near = self.spans.range(..=up_to).rev();
        // The spans are disjoint, so the one that starts last also ends last.
        near.by_ref()
            .take_while(|taken| taken.end() >= span.start())
            .any(|taken| spans_overlap(*taken, span))
    }
}

fn first_id(xml: &str) -> Option<&str> {
    xml.split_once(" id=\"")?.1.split('"').next()
}

/// Returns whether two spans share a byte. An insertion also overlaps any span that it touches, because the order of
/// the two edits would be ambiguous.
fn spans_overlap(a: Span, b: Span) -> bool {
    if a.is_empty() || b.is_empty() {
        a.start() <= b.end() && b.start() <= a.end()
    } else {
        a.start() < b.end() && b.start() < a.end()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn try_claim(taken: &mut ClaimedSpans, places: &[(u32, u32)]) -> bool {
        let edit = |&(start, end): &(u32, u32)| Edit {
            span: Span::new(start, end),
            text: String::new(),
        };
        let edits: Vec<_> = places.iter().map(edit).collect();
        taken.try_claim(&edits)
    }

    #[test]
    fn defers_whole_fix_if_one_edit_overlaps() {
        let mut taken = ClaimedSpans::default();
        assert!(try_claim(&mut taken, &[(10, 20), (40, 50)]));
        assert!(!try_claim(&mut taken, &[(0, 5), (19, 21)]));
        assert!(!try_claim(&mut taken, &[(41, 42)]));
        assert!(!try_claim(&mut taken, &[(0, 100)]));
        assert!(try_claim(&mut taken, &[(0, 5), (20, 40)]), "side by side");
        assert!(!try_claim(&mut taken, &[(4, 6)]));
    }

    #[test]
    fn insertions_at_one_point_overlap() {
        let mut taken = ClaimedSpans::default();
        assert!(try_claim(&mut taken, &[(10, 10)]));
        for (start, end) in [(10, 10), (9, 11), (10, 11), (9, 10)] {
            assert!(!try_claim(&mut taken, &[(start, end)]), "{start}..{end}");
        }
        assert!(try_claim(&mut taken, &[(9, 9), (11, 12)]));
        assert!(!try_claim(&mut taken, &[(12, 12)]));
    }

    #[test]
    fn one_fix_may_insert_twice_at_one_point() {
        let mut taken = ClaimedSpans::default();
        assert!(try_claim(&mut taken, &[(10, 10), (10, 10)]));
        assert!(!try_claim(&mut taken, &[(10, 10)]));
    }
}
