//! Computes the positions of the boxes: nodes on the left, devices in the middle, endpoints on the right.

use std::cmp::Ordering;

use cib_model::internal::StableSort as _;

use crate::fencing::graph::Graph;
use crate::picture::to_i64;

/// The height of a box with two lines of text.
pub(super) const BOX_HEIGHT: i64 = 46;
/// The vertical gap between two rows.
const GAP: i64 = 14;
/// The vertical gap between two device boxes of the same node.
const INNER_GAP: i64 = 8;
/// The distance between two edges that leave the same node.
const NODE_PORT_SPACING: i64 = 22;
/// The height that each incoming edge needs on an endpoint box.
const ENDPOINT_PORT_SPACING: i64 = 16;

/// The vertical position and height of a box.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Span {
    pub(super) top: i64,
    pub(super) height: i64,
}

impl Span {
    pub(super) fn middle(self) -> i64 {
        self.top + self.height / 2
    }

    pub(super) fn bottom(self) -> i64 {
        self.top + self.height
    }

    /// Returns the y coordinate of edge `at` out of `of` edges on the side of this box.
    pub(super) fn port(self, at: usize, of: usize) -> i64 {
        let at = to_i64(at);
        let of = to_i64(of);
        self.top + self.height * (2 * at + 1) / (2 * of.max(1))
    }
}

/// The positions of all boxes.
#[derive(Debug)]
pub(super) struct Layout {
    pub(super) nodes: Vec<Span>,
    pub(super) devices: Vec<Span>,
    pub(super) endpoints: Vec<Span>,
    /// Whether every endpoint box spans all of its devices, so that the edges are straight.
    pub(super) endpoints_span_devices: bool,
    pub(super) bottom: i64,
}

impl Layout {
    pub(super) fn new(graph: &Graph<'_>, top: i64) -> Self {
        let mut layout = Self {
            nodes: vec![Span::default(); graph.nodes.len()],
            devices: vec![Span::default(); graph.devices.len()],
            endpoints: vec![Span::default(); graph.endpoints.len()],
            endpoints_span_devices: false,
            bottom: top,
        };
        layout.place_nodes(graph, top);
        layout.place_shared_devices(graph, top);
        layout.place_endpoints(graph, top);
        let all = [&layout.nodes, &layout.devices, &layout.endpoints];
        let bottoms = all.into_iter().flatten().map(|span| span.bottom());
        layout.bottom = bottoms.max().unwrap_or(top).max(top);
        layout
    }

    /// Places the nodes, each next to the devices that fence only that node.
    fn place_nodes(&mut self, graph: &Graph<'_>, top: i64) {
        let mut own = vec![Vec::new(); graph.nodes.len()];
        for (at, device) in graph.devices.iter().enumerate() {
            if let [node] = device.nodes[..]
                && let Some(own) = own.get_mut(node)
            {
                own.push(at);
            }
        }

        let mut top = top;
        for node in rows(graph) {
            let Some(own) = own.get(node) else { continue };
            let ways = graph.nodes.get(node).map_or(0, |node| node.ways.len());
            let height = BOX_HEIGHT.max(NODE_PORT_SPACING * to_i64(ways));
            let devices = (BOX_HEIGHT + INNER_GAP) * to_i64(own.len()) - INNER_GAP;
            let slot = height.max(devices);
            set_span(&mut self.nodes, node, top + (slot - height) / 2, height);

            let mut beside = top + (slot - devices) / 2;
            for device in own {
                set_span(&mut self.devices, *device, beside, BOX_HEIGHT);
                beside += BOX_HEIGHT + INNER_GAP;
            }
            top += slot + GAP;
        }
    }

    /// Places the shared devices: centred on their targets, but below all devices with a single target.
    fn place_shared_devices(&mut self, graph: &Graph<'_>, top: i64) {
        let devices = || graph.devices.iter().enumerate();
        let shared = devices().filter(|(_, device)| device.nodes.len() != 1);
        // A node without devices uses the device column for its explanation.
        let empty = graph
            .nodes
            .iter()
            .zip(&self.nodes)
            .filter(|(node, _)| node.is_without_device());
        let own = devices()
            .zip(&self.devices)
            .filter(|((_, device), _)| device.nodes.len() == 1);
        let taken = empty.map(|(_, span)| span).chain(own.map(|(_, span)| span));
        let beneath = taken.map(|span| span.bottom() + GAP).max();
        let wanted = shared.map(|(at, device)| {
            let nodes = device.nodes.iter().filter_map(|node| self.nodes.get(*node));
            let sum: i64 = nodes.map(|span| span.middle()).sum();
            let mean = sum / to_i64(device.nodes.len()).max(1);
            PreferredPosition {
                at,
                middle: mean,
                height: BOX_HEIGHT,
            }
        });

        let wanted: Vec<PreferredPosition> = wanted.collect();
        for (at, span) in resolve_overlaps(wanted, beneath.unwrap_or(top)) {
            set_span(&mut self.devices, at, span.top, span.height);
        }
    }

    /// Places the endpoints. Each spans all of its devices, unless two would overlap: then each is only as high as its
    /// edges need.
    fn place_endpoints(&mut self, graph: &Graph<'_>, top: i64) {
        let reach = |devices: &[usize]| {
            let spans = || devices.iter().filter_map(|at| self.devices.get(*at));
            let top = spans().map(|span| span.top).min().unwrap_or(top);
            let bottom = spans()
                .map(|span| span.bottom())
                .max()
                .unwrap_or(top + BOX_HEIGHT);
            Span {
                top,
                height: bottom - top,
            }
        };
        let endpoints = graph.endpoints.iter();
        let beside: Vec<Span> = endpoints.map(|endpoint| reach(&endpoint.devices)).collect();
        let mut sorted = beside.clone();
        sorted.stable_sort_by_key(|span| span.top);
        let mut pairs = sorted.windows(2);
        self.endpoints_span_devices =
            pairs.all(|pair| matches!(pair, [a, b] if a.bottom() < b.top));
        let wanted = graph.endpoints.iter().zip(beside).enumerate();
        let wanted = wanted.map(|(at, (endpoint, beside))| PreferredPosition {
            at,
            middle: beside.middle(),
            height: if self.endpoints_span_devices {
                beside.height
            } else {
                BOX_HEIGHT.max(ENDPOINT_PORT_SPACING * to_i64(endpoint.devices.len()))
            },
        });

        for (at, span) in resolve_overlaps(wanted.collect(), top) {
            set_span(&mut self.endpoints, at, span.top, span.height);
        }
    }
}

/// Returns the node indexes in drawing order: unfenceable nodes first, then by endpoint, to reduce crossing edges.
fn rows(graph: &Graph<'_>) -> Vec<usize> {
    let mut endpoints = vec![usize::MAX; graph.nodes.len()];
    // Iterate in reverse, so that the first edge of each node wins.
    for edge in graph.edges.iter().rev() {
        let device = graph.devices.get(edge.device);
        if let Some(first) = endpoints.get_mut(edge.node)
            && let Some(endpoint) = device.and_then(|device| device.endpoint)
        {
            *first = endpoint;
        }
    }
    let mut rows: Vec<usize> = (0..graph.nodes.len()).collect();
    let is_covered = |node: usize| {
        let node = graph.nodes.get(node);
        node.is_some_and(|node| !node.coverage.is_gap())
    };
    rows.stable_sort_by_key(|node| (is_covered(*node), endpoints.get(*node)));
    rows
}

fn set_span(spans: &mut [Span], at: usize, top: i64, height: i64) {
    if let Some(span) = spans.get_mut(at) {
        *span = Span { top, height };
    }
}

/// A box and its preferred vertical centre.
struct PreferredPosition {
    at: usize,
    middle: i64,
    height: i64,
}

/// Moves overlapping boxes apart, keeping them as close as possible to their preferred positions. Uses isotonic
/// regression, which pools adjacent boxes that overlap.
fn resolve_overlaps(mut wanted: Vec<PreferredPosition>, top: i64) -> Vec<(usize, Span)> {
    wanted.stable_sort_by(|a, b| match a.middle.cmp(&b.middle) {
        Ordering::Equal => a.at.cmp(&b.at),
        order => order,
    });

    // After subtracting the height of all earlier boxes, the positions must not decrease.
    let mut above = 0;
    let mut pools: Vec<(i64, i64, usize)> = Vec::new();
    for one in &wanted {
        let mut pool = (one.middle - one.height / 2 - above, 1, 1);
        above += one.height + GAP;
        while let Some(last) = pools.pop_if(|last| last.0 * pool.1 > pool.0 * last.1) {
            pool = (last.0 + pool.0, last.1 + pool.1, last.2 + pool.2);
        }
        pools.push(pool);
    }

    let shifts = pools
        .into_iter()
        .flat_map(|(sum, count, boxes)| std::iter::repeat_n(sum / count, boxes));
    let mut above = 0;
    let mut placed = Vec::new();
    for (one, shift) in wanted.iter().zip(shifts) {
        let span = Span {
            top: shift.max(top) + above,
            height: one.height,
        };
        above += one.height + GAP;
        placed.push((one.at, span));
    }
    placed
}

#[cfg(test)]
mod tests {
    use std::fmt::Write as _;

    use crate::linter::Config;
    use crate::linter::project::Project;
    use cib_model::SourceFile;

    use super::*;
    use crate::fencing::FencingReport;

    fn resolved_centres(middles: &[i64]) -> Vec<i64> {
        let wanted = middles
            .iter()
            .enumerate()
            .map(|(at, middle)| PreferredPosition {
                at,
                middle: *middle,
                height: 46,
            });
        let mut spans = resolve_overlaps(wanted.collect(), 0);
        spans.stable_sort_by_key(|(at, _)| *at);
        spans.iter().map(|(_, span)| span.middle()).collect()
    }

    #[test]
    fn keeps_boxes_that_do_not_overlap() {
        assert_eq!(resolved_centres(&[100, 200, 300]), [100, 200, 300]);
        assert_eq!(resolved_centres(&[300, 100]), [300, 100]);
    }

    #[test]
    fn moves_overlapping_boxes_apart_evenly() {
        assert_eq!(resolved_centres(&[200, 200]), [170, 230]);
        assert_eq!(resolved_centres(&[200, 210, 500]), [175, 235, 500]);
    }

    #[test]
    fn places_no_box_above_the_top() {
        assert_eq!(resolved_centres(&[0, 0]), [23, 83]);
    }

    /// Generates a CIB with a mix of dedicated and shared devices and a few endpoints, depending on `seed`.
    fn generate_cib(seed: usize) -> String {
        let count = 2 + seed % 13;
        let mut nodes = String::new();
        let mut devices = String::new();
        for at in 0..count {
            let _ = write!(nodes, r#"<node id="{at}" uname="n{at}"/>"#);
            let targets = match (at * 7 + seed) % 5 {
                0 => continue,
                1 | 2 => format!("n{at}"),
                3 => format!("n{at} n{}", (at + seed) % count),
                _ => format!("n{at} n{} n{}", (at * 3) % count, (at + 5) % count),
            };
            let host = (at * seed) % 4;
            let _ = write!(
                devices,
                r#"<primitive id="f{at}" class="stonith" type="fence_apc"><instance_attributes id="i{at}">
                <nvpair id="t{at}" name="pcmk_host_list" value="{targets}"/>
                <nvpair id="e{at}" name="ip" value="pdu{host}"/></instance_attributes></primitive>"#
            );
        }

        format!(
            "<cib><configuration><nodes>{nodes}</nodes><resources>{devices}</resources></configuration></cib>"
        )
    }

    #[test]
    fn no_two_boxes_of_a_column_overlap() {
        for seed in 0..300 {
            let source = SourceFile::new("cib.xml", generate_cib(seed));
            let report = Project::load(&[source], &Config::default(), FencingReport::of_project);
            let report = report.unwrap().unwrap();

            let layout = Layout::new(&Graph::new(&report), 140);
            for column in [&layout.nodes, &layout.devices, &layout.endpoints] {
                let mut column = column.clone();
                column.stable_sort_by_key(|span| span.top);
                assert!(
                    column
                        .iter()
                        .all(|span| span.top >= 140 && span.height >= BOX_HEIGHT)
                );
                assert!(column.iter().all(|span| span.bottom() <= layout.bottom));
                let mut pairs = column.windows(2);
                assert!(
                    pairs.all(|pair| pair[0].bottom() < pair[1].top),
                    "{seed}: {column:?}"
                );
            }
        }
    }
}
