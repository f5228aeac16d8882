//! The fencing report as an SVG picture: nodes on the left, fence devices in the middle, and endpoints on the right.
//! The file is self-contained, and follows the reader's light or dark theme.

mod footer;
mod layout;

use footer::Footer;
use layout::{Layout, Span};

use cib_model::internal::StableSort as _;

use super::graph::{DeviceBox, Edge, EndpointBox, Graph};
use super::labels::{self, NOT_FENCED};
use super::{Coverage, FencedNode, FencingReport, Way};
use crate::picture::{Canvas, STYLE, TextStyle};

const WIDTH: i64 = 1100;
const MARGIN: i64 = 36;
/// The left edge and width of each column.
const NODES: (i64, i64) = (MARGIN, 200);
const DEVICES: (i64, i64) = (440, 296);
const ENDPOINTS: (i64, i64) = (832, WIDTH - MARGIN - 832);
/// The y coordinate of the first row.
const TOP: i64 = 140;
/// The horizontal padding of the text in a box.
const PADDING: i64 = 14;

/// The maximum number of weak points in the tooltip of a node.
const MAX_WEAK_POINTS: usize = 5;

/// Returns the report as an SVG document.
pub fn svg(report: &FencingReport) -> String {
    let graph = Graph::new(report);
    let layout = Layout::new(&graph, TOP);
    let foot = Footer::new(report, &graph, WIDTH - 2 * MARGIN);
    let height = layout.bottom + foot.height() + MARGIN;
    let label = format!("{}. {}", labels::title(report), labels::summary(report));
    let mut canvas = Canvas::new(WIDTH, height, &label, STYLE);
    draw_header(&mut canvas, report, &graph);
    let picture = Picture {
        graph: &graph,
        layout: &layout,
        bend_x: bend_x(&graph),
    };
    picture.draw(&mut canvas);
    foot.draw(&mut canvas, MARGIN, layout.bottom);
    let mut text = canvas.finish();
    text.push('\n');
    text
}

/// Draws the title, the verdict and the column captions.
fn draw_header(canvas: &mut Canvas, report: &FencingReport, graph: &Graph<'_>) {
    let tally = report.tally();
    let release = format!("for Pacemaker {}", report.pacemaker);
    let max_width = WIDTH - 2 * MARGIN;
    canvas.text(
        TextStyle::TITLE,
        [MARGIN, 52],
        max_width - 330,
        &labels::title(report),
    );
    canvas.text(TextStyle::FAINT, [MARGIN, 76], max_width - 330, &release);
    let nodes = labels::count(tally.nodes, "node");
    let [right, y] = [WIDTH - MARGIN, 30];
    if tally.not_fenced > 0 {
        let text = format!("{} of {nodes} {NOT_FENCED}", tally.not_fenced);
        let width = TextStyle::GAP.width(&text) + 2 * PADDING + 20;
        canvas.path("gap", octagon(right - width, y, width, 32));
        let middle = right - width / 2;
        canvas.text(TextStyle::GAP.centred(), [middle, y + 20], width, &text);
    } else if tally.undecided > 0 {
        let text = format!("{} of {nodes} unknown", tally.undecided);
        canvas.text(TextStyle::RISK.right_aligned(), [right, y + 20], 240, &text);
    } else {
        let weak = report.nodes.iter().filter(|it| !it.weaknesses.is_empty());
        let (style, text) = match weak.count() {
            0 => (TextStyle::GOOD, format!("{nodes}, all can be fenced")),
            weak => (
                TextStyle::RISK,
                format!("{nodes} can be fenced, {weak} with weak points"),
            ),
        };
        canvas.text(style.right_aligned(), [right, y + 20], 320, &text);
    }

    for ((x, width), caption) in [
        (NODES, "NODE"),
        (DEVICES, "FENCED BY"),
        (ENDPOINTS, "THROUGH"),
    ] {
        if x != ENDPOINTS.0 || !graph.endpoints.is_empty() {
            canvas.text(TextStyle::CAPTION, [x, TOP - 18], width, caption);
        }
    }
}

/// Returns the path of a box with cut corners, the shape that marks an alarm.
fn octagon(x: i64, y: i64, width: i64, height: i64) -> String {
    let cut = 10;
    let right = x + width;
    let bottom = y + height;
    format!(
        "M{} {y}H{}L{right} {}V{}L{} {bottom}H{}L{x} {}V{}Z",
        x + cut,
        right - cut,
        y + cut,
        bottom - cut,
        right - cut,
        x + cut,
        bottom - cut,
        y + cut,
    )
}

/// Returns the path of a curve between two points that is horizontal at both ends.
fn curve([x1, y1]: [i64; 2], [x2, y2]: [i64; 2]) -> String {
    if y1 == y2 {
        return format!("M{x1} {y1}H{x2}");
    }
    let middle = i64::midpoint(x1, x2);
    format!("M{x1} {y1}C{middle} {y1} {middle} {y2} {x2} {y2}")
}

fn cross(x: i64, y: i64) -> String {
    format!("M{} {}l10 10m0 -10l-10 10", x - 5, y - 5)
}

/// Returns the left edge and the width of the rounded label at the start of a way.
fn label_bounds(label: &str) -> (i64, i64) {
    (NODES.0 + NODES.1 + 10, TextStyle::FAINT.width(label) + 14)
}

/// Returns the x coordinate where edges start to bend: right of all labels, so that no edge runs under another's label.
fn bend_x(graph: &Graph<'_>) -> i64 {
    let ways = graph.nodes.iter().flat_map(|node| &node.ways);
    let labels = ways.filter_map(Way::label);
    let ends = labels.map(|label| {
        let (x, width) = label_bounds(&label);
        x + width + 4
    });
    ends.max().unwrap_or(NODES.0 + NODES.1)
}

/// The graph area between header and footer.
struct Picture<'p> {
    graph: &'p Graph<'p>,
    layout: &'p Layout,
    bend_x: i64,
}

impl Picture<'_> {
    fn draw(&self, canvas: &mut Canvas) {
        // Draw edges below boxes, and usable edges below unusable ones.
        let mut edges: Vec<&Edge> = self.graph.edges.iter().collect();
        edges.stable_sort_by_key(|edge| edge.usable == Some(false));
        for edge in edges {
            self.edge(canvas, edge);
        }
        for (endpoint, span) in self.graph.endpoints.iter().zip(&self.layout.endpoints) {
            self.endpoint(canvas, endpoint, *span);
        }
        for (device, span) in self.graph.devices.iter().zip(&self.layout.devices) {
            draw_device(canvas, device, *span);
        }
        for (node, span) in self.graph.nodes.iter().zip(&self.layout.nodes) {
            draw_node(canvas, node, *span);
        }
    }

    fn edge(&self, canvas: &mut Canvas, edge: &Edge) {
        let ends = (
            self.layout.nodes.get(edge.node),
            self.layout.devices.get(edge.device),
            self.graph.nodes.get(edge.node),
        );
        let (Some(from), Some(to), Some(node)) = ends else {
            return;
        };

        let start = [NODES.0 + NODES.1, from.port(edge.way, node.ways.len())];
        let end = [DEVICES.0, to.middle()];
        let class = match (edge.usable, edge.way) {
            (Some(false), _) => "line dead",
            (None, _) => "line unsure",
            (_, 0) => "line",
            (_, 1) => "line second",
            _ => "line later",
        };
        let [from, y] = start;
        let bend = curve([self.bend_x, y], end);
        canvas.path(class, format_args!("M{from} {y}H{}{bend}", self.bend_x));
        if edge.usable == Some(false) {
            let x = i64::midpoint(self.bend_x, end[0]);
            canvas.path("mark wrong", cross(x, i64::midpoint(y, end[1])));
        }
    }

    /// Draws an endpoint, and the edges from its devices.
    fn endpoint(&self, canvas: &mut Canvas, endpoint: &EndpointBox<'_>, span: Span) {
        let count = endpoint.devices.len();
        let start = DEVICES.0 + DEVICES.1;
        let mut spans: Vec<&Span> = endpoint
            .devices
            .iter()
            .filter_map(|at| self.layout.devices.get(*at))
            .collect();
        spans.stable_sort_by_key(|span| span.top);

        for (at, device) in spans.into_iter().enumerate() {
            let y = device.middle();
            let end = if self.layout.endpoints_span_devices {
                y
            } else {
                span.port(at, count)
            };
            canvas.path("line", curve([start, y], [ENDPOINTS.0, end]));
        }

        let (x, width) = ENDPOINTS;
        let host = endpoint.endpoint.host.as_deref().unwrap_or_default();
        let nodes = self.graph.count_nodes_using(endpoint);
        let kind = endpoint.endpoint.kind_label();
        let nodes = labels::count(nodes, "node");
        let (class, style, role) = if endpoint.is_only_way {
            (
                "only",
                TextStyle::RISK,
                "all fencing depends on it".to_owned(),
            )
        } else {
            ("endpoint", TextStyle::FAINT, format!("{kind} · {nodes}"))
        };
        let title = format!("{}: {role}", endpoint.endpoint.describe());
        canvas.group(&title, |canvas| {
            canvas.rectangle(class, [x, span.top, width, span.height], 8);
            let max_width = width - 2 * PADDING;
            let [x, y] = [x + PADDING, span.middle()];
            canvas.text(TextStyle::NAME, [x, y - 4], max_width, &labels::name(host));
            canvas.text(style, [x, y + 14], max_width, &role);
        });
    }
}

fn draw_device(canvas: &mut Canvas, device: &DeviceBox<'_>, span: Span) {
    let (x, width) = DEVICES;
    let name = labels::name(&device.device.name);
    let agent = device.device.agent.as_deref().map(labels::name);
    let agent = agent.unwrap_or_default();
    let facts = device.caption();
    let (class, style) = match device.fault() {
        Some(_) => ("faulty", TextStyle::WRONG),
        None => ("box", TextStyle::FAINT),
    };
    canvas.group(&format!("{name} {agent}: {facts}"), |canvas| {
        canvas.rectangle(class, [x, span.top, width, span.height], 8);
        let left = x + PADDING;
        let right = x + width - PADDING;
        let max_width = width - 2 * PADDING;
        let y = span.middle();
        // The name has priority; the agent gets the remaining width.
        let taken = TextStyle::NAME.width(&name).min(max_width) + 12;
        canvas.text(TextStyle::NAME, [left, y - 4], max_width, &name);
        if max_width - taken > 40 {
            let agent_set = TextStyle::FAINT.right_aligned();
            canvas.text(agent_set, [right, y - 4], max_width - taken, &agent);
        }
        canvas.text(style, [left, y + 14], max_width, &facts);
    });
}

fn draw_node(canvas: &mut Canvas, node: &FencedNode, span: Span) {
    let name = labels::name(&node.name);
    let weak_points: Vec<String> = node
        .weaknesses
        .iter()
        .take(MAX_WEAK_POINTS)
        .map(|it| labels::unquoted_line(&it.text))
        .collect();
    let title = match &weak_points[..] {
        [] => format!("{name}: {}", node.describe_coverage()),
        weak_points => format!(
            "{name}: {}; weak points: {}",
            node.describe_coverage(),
            weak_points.join("; ")
        ),
    };
    canvas.group(&title, |canvas| {
        if node.coverage.is_gap() {
            return draw_unfenceable_node(canvas, node, &name, span);
        }

        let (x, width) = NODES;
        canvas.rectangle("box", [x, span.top, width, span.height], 8);
        let max_width = width - 2 * PADDING - 24;
        let y = span.middle();
        canvas.text(TextStyle::NAME, [x + PADDING, y - 4], max_width, &name);
        let (style, text) = status_line(node);
        canvas.text(style, [x + PADDING, y + 14], max_width + 24, &text);
        let mark = [x + width - PADDING - 12, y - 8];
        draw_status_icon(canvas, node, mark);
    });

    for (at, way) in node.ways.iter().enumerate() {
        let Some(label) = way.label() else { continue };
        let y = span.port(at, node.ways.len());
        let (x, width) = label_bounds(&label);
        canvas.rectangle("pill", [x, y - 9, width, 18], 9);
        canvas.text(
            TextStyle::FAINT.centred(),
            [x + width / 2, y + 4],
            width,
            &label,
        );
    }
}

/// Returns the status line below the name of a node that can be fenced, or may be.
fn status_line(node: &FencedNode) -> (TextStyle, String) {
    match (node.coverage, node.weaknesses.len()) {
        (Coverage::Undecided, _) => (TextStyle::RISK, "unknown".to_owned()),
        (Coverage::Covered, 0) => (TextStyle::FAINT, plug_caption(node)),
        (Coverage::ByWatchdog, 0) => (TextStyle::FAINT, "by its watchdog".to_owned()),
        (Coverage::WithItsHost, _) => (TextStyle::FAINT, "with its resource".to_owned()),
        (_, 1) if node.condition().is_some() => (TextStyle::RISK, "not verified".to_owned()),
        (_, count) => (TextStyle::RISK, labels::count(count, "weak point")),
    }
}

/// Returns "known as ..." if all agents know the node under the same other name, else "can be fenced".
fn plug_caption(node: &FencedNode) -> String {
    let devices = node.ways.iter().flat_map(|way| &way.devices);
    let mut plugs = devices.map(|device| device.plug.as_deref());
    let first = plugs.next().flatten();
    let first = first.filter(|first| *first != node.name);
    match first.filter(|first| plugs.all(|plug| plug == Some(first))) {
        Some(plug) => format!("known as {}", labels::name(plug)),
        None => "can be fenced".to_owned(),
    }
}

/// Draws the status icon of a node: a tick, a warning sign or a question mark.
fn draw_status_icon(canvas: &mut Canvas, node: &FencedNode, [x, y]: [i64; 2]) {
    if node.coverage == Coverage::Undecided {
        canvas.text(TextStyle::RISK, [x + 3, y + 4], 20, "?");
    } else if node.weaknesses.is_empty() {
        canvas.path("mark good", format_args!("M{x} {y}l4 5l8 -10"));
    } else {
        let left = x - 1;
        let top = y - 7;
        canvas.path(
            "mark risk",
            format_args!("M{} {top}l7 12h-14zm0 4v4m0 2v.1", left + 7),
        );
    }
}

/// Draws a node that cannot be fenced, marked by shape, colour and text. Without devices, it gets a dead-end edge.
fn draw_unfenceable_node(canvas: &mut Canvas, node: &FencedNode, name: &str, span: Span) {
    let (x, width) = NODES;
    let x = x - 8;
    let width = width + 8;
    let y = span.middle();
    if node.is_without_device() {
        let end = DEVICES.0 - 34;
        canvas.path("line dead second", format_args!("M{} {y}H{end}", x + width));
        canvas.path("mark wrong", cross(end + 12, y));
        canvas.text(
            TextStyle::WRONG,
            [DEVICES.0, y + 4],
            DEVICES.1,
            node.describe_coverage(),
        );
    }
    canvas.path("gap", octagon(x, span.top, width, span.height));
    let max_width = width - 2 * PADDING - 16;
    canvas.text(
        TextStyle::GAP_NAME,
        [x + 8 + PADDING, y - 4],
        max_width,
        name,
    );
    canvas.text(
        TextStyle::GAP,
        [x + 8 + PADDING, y + 14],
        max_width,
        NOT_FENCED,
    );
}
