//! The result of probing a running cluster from one of its nodes, as data and as text.

use std::io::{self, Write};

use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;
use serde::Serialize;

use crate::text::phrases::{count, line, name, short_list};
use crate::text::terminal::{Page, Style};

const MAX_NAMED_NODES: usize = 4;
/// The column in which the result of a node starts, unless a name is longer.
const MIN_COLUMN: usize = 8;

/// The result of a probe, with secrets masked. It is `probe` in the JSON of `fencing` and `status`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ProbeReport {
    /// The node that ran the probe.
    pub(crate) from: String,
    /// Each other node that a device must fence, and this node if its domain could be checked.
    pub(crate) nodes: Vec<ProbedNode>,
    /// The limits of this run.
    pub(crate) notes: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ProbedNode {
    pub(crate) name: String,
    pub(crate) result: Outcome,
    /// The devices, in the order of their levels.
    pub(crate) devices: Vec<ProbedDevice>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ProbedDevice {
    pub(crate) name: String,
    /// The index of the level, if the node has a topology.
    pub(crate) level: Option<u8>,
    pub(crate) result: Outcome,
    /// The state of the machine if the device passed, and else the cause.
    pub(crate) message: String,
    pub(crate) help: Option<String>,
}

/// The result of a probe for a node or a device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Outcome {
    Passed,
    Failed,
    NotChecked,
    /// Constraints keep the devices away from this node, so only a probe on another node can check them.
    Elsewhere,
}

impl Outcome {
    fn label(self) -> (&'static str, Style) {
        match self {
            Self::Passed => ("passed", Style::Good),
            Self::Failed => ("FAILED", Style::Bad),
            Self::NotChecked => ("not checked", Style::Doubtful),
            Self::Elsewhere => ("not from this node", Style::Normal),
        }
    }
}

impl ProbedNode {
    fn all_devices_answer(&self) -> bool {
        !self.devices.is_empty() && self.devices_with(Outcome::Passed).count() == self.devices.len()
    }

    fn devices_with(&self, result: Outcome) -> impl Iterator<Item = &ProbedDevice> {
        self.devices
            .iter()
            .filter(move |device| device.result == result)
    }
}

impl ProbeReport {
    /// Returns the names of the nodes with this result.
    pub(crate) fn nodes_with(&self, result: Outcome) -> Vec<String> {
        let nodes = self.nodes.iter().filter(|node| node.result == result);
        nodes.map(|node| node.name.clone()).collect()
    }

    /// Returns the number of devices that failed for at least one node.
    pub(crate) fn failed_devices(&self) -> usize {
        let devices = self
            .nodes
            .iter()
            .flat_map(|node| node.devices_with(Outcome::Failed));
        let mut names: Vec<_> = devices.map(|device| &device.name).collect();
        names.sort();
        names.dedup();
        names.len()
    }

    /// Returns whether the probe failed for a node, or for a device that has a working fallback.
    pub(crate) fn has_failure(&self) -> bool {
        self.failed_devices() > 0 || !self.nodes_with(Outcome::Failed).is_empty()
    }

    /// Returns one sentence for each failure, those without a working fallback first.
    pub(crate) fn failures(&self) -> Vec<String> {
        let mut nodes = Vec::from_iter(&self.nodes);
        nodes.stable_sort_by_key(|node| node.result != Outcome::Failed);
        let from = quote_value(&self.from);

        let mut sentences = Vec::new();
        for node in nodes {
            let target = quote_value(&node.name);
            let mut failed = node.devices_with(Outcome::Failed).peekable();
            if node.result == Outcome::Failed && node.all_devices_answer() {
                sentences.push(format!(
                    "the devices for {target} answer, but its fencing is broken"
                ));
            } else if node.result == Outcome::Failed && failed.peek().is_none() {
                sentences.push(format!("{from} has no device that can fence {target}"));
            }

            for device in failed {
                let id = quote_value(&device.name);
                let cause = line(&device.message);
                sentences.push(match node.result {
                    Outcome::Failed if node.name == self.from => {
                        format!("{id} would not fence {target}: {cause}")
                    }
                    Outcome::Failed => format!("{from} cannot fence {target} with {id}: {cause}"),
                    _ => format!("{id}, one of the devices for {target}, fails on {from}: {cause}"),
                });
            }
        }
        sentences
    }

    fn summary(&self) -> (String, Style) {
        let passed = self.nodes_with(Outcome::Passed).len();
        let total = count(self.nodes.len(), "node");
        let failed = self.nodes_with(Outcome::Failed);

        let mut parts = Vec::new();
        if !failed.is_empty() {
            parts.push(format!(
                "FAILED for {}",
                short_list(&failed, MAX_NAMED_NODES)
            ));
        } else if self.has_failure() {
            parts.push(format!(
                "FAILED for {}",
                count(self.failed_devices(), "device")
            ));
        }
        parts.push(format!("passed for {passed} of {total}"));

        let mut worst = self.has_failure().then_some(Style::Bad);
        for result in [Outcome::NotChecked, Outcome::Elsewhere] {
            let names = self.nodes_with(result);
            if !names.is_empty() {
                let (label, style) = result.label();
                parts.push(format!("{label}: {}", short_list(&names, MAX_NAMED_NODES)));
                worst.get_or_insert(style);
            }
        }

        (
            format!("The probe {}", parts.join("; ")),
            worst.unwrap_or(Style::Good),
        )
    }

    /// Writes the report for a terminal, below another report.
    pub(crate) fn write_text(
        &self,
        color: bool,
        width: usize,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let mut page = Page::new(color, width);
        page.blank_line();
        page.line(
            0,
            &format!("Probe from {}", name(&self.from)),
            Style::Strong,
        );
        page.blank_line();
        let longest = self
            .nodes
            .iter()
            .map(|node| name(&node.name).chars().count());
        let column = longest.max().map_or(0, |it| it + 2).max(MIN_COLUMN);

        for node in &self.nodes {
            let (label, style) = node.result.label();
            let label = match node.devices[..] {
                [] => format!("{label}: no device can fence this node"),
                _ if node.name == self.from => format!("{label} (the domain of this node)"),
                _ => label.to_owned(),
            };
            page.row(&name(&node.name), column, &label, style);

            for device in &node.devices {
                add_device(&mut page, device);
            }
        }

        page.blank_line();
        for note in &self.notes {
            page.item("note: ", 6, &line(note), Style::Doubtful);
        }

        let (summary, style) = self.summary();
        page.paragraph(&summary, style);
        page.write(out)
    }
}

fn add_device(page: &mut Page, device: &ProbedDevice) {
    let level = device.level.map(|level| format!("level {level}, "));
    let label = device.result.label().0;
    let id = name(&device.name);
    let message = line(&device.message);
    let text = format!("{}{id}: {label}: {message}", level.unwrap_or_default());
    page.item("  ", 4, &text, Style::Normal);
    if let Some(help) = &device.help {
        page.item("    help: ", 10, &line(help), Style::Normal);
    }
}
