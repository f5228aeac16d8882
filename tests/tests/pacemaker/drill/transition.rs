//! Runs one transition with `crm_simulate`, and reads its result in the output format of each release.

use std::collections::BTreeMap;
use std::path::Path;

use cib_model::drill::InstanceRole;
use cib_model::value::Version;
use cib_tests::run::Invocation;
use roxmltree::{Document, Node};

use super::prepared::release;
use super::simulation::Entry;

/// An action such as `stop` or `fence`, with its primitive and node. Fencing has no primitive.
pub(super) type Action = (&'static str, String, String);

/// The result of one transition.
pub(super) struct Transition {
    pub(super) placement: Vec<Entry>,
    /// Whether it had real actions, rather than only pseudo-actions.
    pub(super) has_acted: bool,
    pub(super) actions: Vec<Action>,
}

/// Runs the transition that follows from `source` and the events in `arguments`, and saves the new CIB as `target`.
pub(super) fn run(source: &Path, target: &Path, arguments: &[String]) -> Option<Transition> {
    let simulate = Invocation::new("crm_simulate").args(["-S", "-x"]);
    let simulate = simulate.arg(source).arg("-O").arg(target).args(arguments);
    // 2.0 has no XML output, and that of 3.0.0 ends after the injected events.
    let has_xml = release() >= Version::new(2, 1, 0)
        && (release() < Version::new(3, 0, 0) || arguments.is_empty());
    if has_xml {
        from_xml(&output_of(simulate.arg("--output-as=xml"))?)
    } else {
        from_text(&output_of(simulate)?, target)
    }
}

/// Returns the placement that the status section of a CIB records.
pub(super) fn placement_in(file: &Path) -> Option<Vec<Entry>> {
    let monitor = Invocation::new("crm_mon").env("CIB_file", file);
    let output = output_of(monitor.args(["--inactive", "--output-as=xml"]))?;
    let result = Document::parse(&output).ok()?;
    let mut parts = result.root_element().children();
    Some(parse_placement(
        parts.find(|it| it.has_tag_name("resources"))?,
    ))
}

fn output_of(invocation: Invocation) -> Option<String> {
    let ran = invocation.run().ok()?;
    (ran.code == 0).then_some(ran.stdout)
}

fn from_xml(output: &str) -> Option<Transition> {
    let result = Document::parse(output).ok()?;
    let part = |name| result.descendants().find(|it| it.has_tag_name(name));
    let mut actions = part("transition")?.children();
    let done = actions
        .clone()
        .filter_map(|it| match it.attribute("target") {
            Some(node) if it.attribute("op") != Some("on") => action("fence", "", node),
            _ => action(
                it.attribute("op")?,
                it.attribute("resource")?,
                it.attribute("node")?,
            ),
        });
    Some(Transition {
        placement: parse_placement(part("revised_cluster_status")?),
        actions: done.collect(),
        has_acted: actions.any(|it| it.has_attribute("op")),
    })
}

fn from_text(output: &str, saved: &Path) -> Option<Transition> {
    let (mut has_acted, mut actions) = (false, Vec::new());
    for line in output.lines() {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["*", "Resource", "action:", resource, name, "on", node] => {
                has_acted = true;
                actions.extend(action(name, resource, node));
            }
            ["*", "Fencing", node, "(reboot)" | "(off)" | "(poweroff)"] => {
                has_acted = true;
                actions.extend(action("fence", "", node));
            }
            ["*", "Resource" | "Cluster", "action:", ..] | ["*", "Fencing", ..] => has_acted = true,
            _ => {}
        }
    }
    Some(Transition {
        placement: placement_in(saved)?,
        has_acted,
        actions,
    })
}

/// Returns an action, unless it leaves the placement as it is. A live migration counts as a stop and a start.
fn action(name: &str, instance: &str, node: &str) -> Option<Action> {
    let name = if name == "migrate_from" {
        "start"
    } else {
        name
    };
    let name = ["start", "stop", "promote", "demote", "fence"]
        .into_iter()
        .find(|it| *it == name)?;
    let resource = instance.split_once(':').map_or(instance, |(name, _)| name);
    Some((name, resource.to_owned(), node.to_owned()))
}

/// Parses the sorted placement, including stopped resources, from the status that the tools print.
fn parse_placement(status: Node<'_, '_>) -> Vec<Entry> {
    let mut entries: BTreeMap<&str, Vec<Entry>> = BTreeMap::new();
    for resource in status
        .descendants()
        .filter(|it| it.has_tag_name("resource"))
    {
        let id = resource.attribute("id").unwrap_or_default();
        let (name, number) = id.split_once(':').unwrap_or((id, ""));
        let of_primitive = entries.entry(name).or_default();
        let role = match resource.attribute("role") {
            Some("Promoted" | "Master") => InstanceRole::Promoted,
            Some("Unpromoted" | "Slave") => InstanceRole::Unpromoted,
            _ => InstanceRole::Started,
        };
        for node in resource.children().filter(|it| it.has_tag_name("node")) {
            let node = node.attribute("name").map(str::to_owned);
            of_primitive.push((name.to_owned(), number.parse().ok(), node, role));
        }
    }
    let mut placement = Vec::new();
    for (name, mut running) in entries {
        if running.is_empty() {
            running.push((name.to_owned(), None, None, InstanceRole::Stopped));
        }
        placement.extend(running);
    }
    placement.sort();
    placement
}
