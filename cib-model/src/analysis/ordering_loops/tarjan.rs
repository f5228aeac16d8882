//! Strongly connected components.

use super::graph::Vertex;

/// Returns the strongly connected components with more than one vertex, using Tarjan's algorithm.
///
/// The search is iterative, because the input determines the depth of the graph.
pub(super) fn strongly_connected_components(
    count: usize,
    edges: impl Fn(Vertex) -> Vec<Vertex>,
) -> Vec<Vec<Vertex>> {
    let mut search = Search {
        states: vec![State::default(); count],
        stack: Vec::new(),
        next: 0,
        components: Vec::new(),
    };
    for root in 0..count {
        if search.state(root).index.is_none() {
            search.visit(root, &edges);
        }
    }
    search.components
}

#[derive(Debug, Clone, Copy, Default)]
struct State {
    /// The order in which the search discovered the vertex.
    index: Option<usize>,
    /// The lowest discovery index known to be in the same component (the low-link).
    low: usize,
    is_on_stack: bool,
}

/// A frame of the depth-first search: a vertex with its remaining edges.
struct Frame {
    vertex: Vertex,
    edges: std::vec::IntoIter<Vertex>,
}

struct Search {
    states: Vec<State>,
    stack: Vec<Vertex>,
    next: usize,
    components: Vec<Vec<Vertex>>,
}

impl Search {
    fn state(&self, of: Vertex) -> State {
        self.states.get(of).copied().unwrap_or_default()
    }

    fn update_low_link(&mut self, of: Vertex, to: usize) {
        if let Some(state) = self.states.get_mut(of) {
            state.low = state.low.min(to);
        }
    }

    fn enter(&mut self, vertex: Vertex, edges: Vec<Vertex>) -> Frame {
        if let Some(state) = self.states.get_mut(vertex) {
            *state = State {
                index: Some(self.next),
                low: self.next,
                is_on_stack: true,
            };
        }
        self.next += 1;
        self.stack.push(vertex);
        Frame {
            vertex,
            edges: edges.into_iter(),
        }
    }

    fn visit(&mut self, root: Vertex, edges: &impl Fn(Vertex) -> Vec<Vertex>) {
        let mut path = vec![self.enter(root, edges(root))];
        while let Some(frame) = path.last_mut() {
            let vertex = frame.vertex;
            let Some(to) = frame.edges.next() else {
                path.pop();
                if let Some(before) = path.last() {
                    self.update_low_link(before.vertex, self.state(vertex).low);
                }
                self.pop_component(vertex);
                continue;
            };

            match self.state(to) {
                State { index: None, .. } => path.push(self.enter(to, edges(to))),
                State {
                    index: Some(index),
                    is_on_stack: true,
                    ..
                } => self.update_low_link(vertex, index),
                State { .. } => {}
            }
        }
    }

    /// Pops a component from the stack if this vertex is its root.
    fn pop_component(&mut self, vertex: Vertex) {
        let state = self.state(vertex);
        if state.index != Some(state.low) {
            return;
        }
        let Some(start) = self.stack.iter().rposition(|stack| *stack == vertex) else {
            return;
        };
        let component = self.stack.split_off(start);
        for member in &component {
            if let Some(state) = self.states.get_mut(*member) {
                state.is_on_stack = false;
            }
        }
        if component.len() > 1 {
            self.components.push(component);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sorted_components(edges: &[(Vertex, Vertex)], count: usize) -> Vec<Vec<Vertex>> {
        let mut components = strongly_connected_components(count, |from| {
            let of = edges.iter().filter(|(start, _)| *start == from);
            of.map(|(_, to)| *to).collect()
        });
        for component in &mut components {
            component.sort_unstable();
        }
        components.sort();
        components
    }

    #[test]
    fn finds_cycles_as_components() {
        assert_eq!(sorted_components(&[(0, 1), (1, 2), (2, 3)], 4), [[0; 0]; 0]);
        assert_eq!(
            sorted_components(&[(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 3)], 5),
            [vec![0, 1, 2], vec![3, 4]]
        );
        assert_eq!(
            sorted_components(&[(0, 1), (1, 0), (1, 2), (2, 1)], 3),
            [vec![0, 1, 2]]
        );
    }

    #[test]
    fn long_cycle_does_not_overflow_stack() {
        let count = 200_000;
        let found = strongly_connected_components(count, |from| vec![(from + 1) % count]);
        assert_eq!(found.len(), 1);
    }
}
