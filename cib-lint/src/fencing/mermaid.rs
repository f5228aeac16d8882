//! The fencing report as a Mermaid diagram, which code hosts render in Markdown.

use std::fmt::Write as _;

use super::FencingReport;
use super::graph::Graph;
use super::labels::{self, NOT_FENCED};
use crate::picture::quoting::mermaid_label as label;

/// Returns the report as a Mermaid flowchart.
pub fn mermaid(report: &FencingReport) -> String {
    let graph = Graph::new(report);
    let mut text = String::from("flowchart LR\n");
    for (at, node) in graph.nodes.iter().enumerate() {
        let name = labels::name(&node.name);
        let _ = if node.coverage.is_gap() {
            let lines = label(&[&name, NOT_FENCED, node.describe_coverage()]);
            writeln!(text, "  n{at}{{{{{lines}}}}}:::gap")
        } else {
            writeln!(
                text,
                "  n{at}[{}]",
                label(&[&name, node.describe_coverage()])
            )
        };
    }

    for (at, device) in graph.devices.iter().enumerate() {
        let lines = label(&[&labels::name(&device.device.name), &device.caption()]);
        let class = device.fault().map_or("", |_| ":::fault");
        let _ = writeln!(text, "  d{at}({lines}){class}");
    }

    for (at, endpoint) in graph.endpoints.iter().enumerate() {
        let lines = label(&[&endpoint.endpoint.describe()]);
        let _ = writeln!(text, "  e{at}[({lines})]");
    }

    for edge in &graph.edges {
        let way = graph
            .nodes
            .get(edge.node)
            .and_then(|node| node.ways.get(edge.way));
        let caption = way.and_then(super::Way::label);
        let caption =
            caption.map_or_else(String::new, |caption| format!("|{}|", label(&[&caption])));
        let line = match (edge.usable, edge.way) {
            (Some(false), _) => "--x",
            (None, _) => "-.-",
            (_, 0) => "---",
            _ => "-.-",
        };
        let _ = writeln!(text, "  n{} {line}{caption} d{}", edge.node, edge.device);
    }

    for (at, device) in graph.devices.iter().enumerate() {
        if let Some(endpoint) = device.endpoint {
            let _ = writeln!(text, "  d{at} --- e{endpoint}");
        }
    }

    text.push_str("  classDef gap fill:#c4202b,stroke:#7d0f17,stroke-width:4px,color:#ffffff\n");
    text.push_str("  classDef fault stroke:#c4202b,stroke-dasharray:5 4\n");
    text
}
