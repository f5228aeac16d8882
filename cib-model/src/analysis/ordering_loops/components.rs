//! Strongly connected components.

use petgraph::algo::kosaraju_scc;
use petgraph::graph::{DiGraph, NodeIndex};

use super::graph::Vertex;

/// Returns the strongly connected components with more than one vertex.
///
/// They are in the order in which a depth-first search from vertex 0 finishes them. That order decides which loop is
/// reported if two share a constraint. The vertices of a component are in no particular order.
pub(super) fn strongly_connected_components(
    count: usize,
    edges: impl Fn(Vertex) -> Vec<Vertex>,
) -> Vec<Vec<Vertex>> {
    // `tarjan_scc` is recursive, so a long chain would overflow the stack. `kosaraju_scc` gives the same order if both
    // its edges and its result are reversed.
    let reversed_edges =
        (0..count).flat_map(|from| edges(from).into_iter().map(move |to| (to, from)));
    let graph = DiGraph::<(), (), Vertex>::from_edges(reversed_edges);
    kosaraju_scc(&graph)
        .into_iter()
        .rev()
        .filter(|component| component.len() > 1)
        .map(|component| component.into_iter().map(NodeIndex::index).collect())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn components_of(edges: &[(Vertex, Vertex)], count: usize) -> Vec<Vec<Vertex>> {
        let mut components = strongly_connected_components(count, |from| {
            let of = edges.iter().filter(|(start, _)| *start == from);
            of.map(|(_, to)| *to).collect()
        });
        for component in &mut components {
            component.sort_unstable();
        }
        components
    }

    #[test]
    fn finds_cycles_as_components() {
        assert_eq!(components_of(&[(0, 1), (1, 2), (2, 3)], 4), [[0; 0]; 0]);
        assert_eq!(
            components_of(&[(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 3)], 5),
            [vec![3, 4], vec![0, 1, 2]]
        );
        assert_eq!(
            components_of(&[(0, 1), (1, 0), (1, 2), (2, 1)], 3),
            [vec![0, 1, 2]]
        );
    }

    #[test]
    fn lists_components_in_search_order() {
        let cycles = [(1, 2), (2, 1), (3, 4), (4, 3), (5, 6), (6, 5)];
        assert_eq!(components_of(&cycles, 7), [[1, 2], [3, 4], [5, 6]]);
        let edges = [&cycles[..], &[(0, 5), (0, 1)]].concat();
        assert_eq!(components_of(&edges, 7), [[5, 6], [1, 2], [3, 4]]);
    }

    #[test]
    fn long_cycle_does_not_overflow_stack() {
        let count = 200_000;
        let found = strongly_connected_components(count, |from| vec![(from + 1) % count]);
        assert_eq!(found.len(), 1);
    }
}
