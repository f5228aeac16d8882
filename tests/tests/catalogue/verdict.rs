//! No report says that a node can be fenced beside a finding that says otherwise.
//!
//! Every bad example of every fencing rule is checked, so a new rule must either affect the verdict or be listed here.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_lint::Severity;
use cib_lint::fencing::{Coverage, FencedNode, of_files};
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::{ALL, Area, Category, Example};
use cib_tests::cases::{self, unmark, whole_document};

use crate::examples::linter;

/// The rules whose warnings and errors do not deny that the nodes can be fenced.
const COMPATIBLE: &[&str] = &[
    // About the time or the order of fencing.
    "fence-delay-above-limit",
    "fence-delay-unreadable",
    "fence-delays-equal",
    "fence-race",
    "priority-fencing-delay-without-priority",
    "reboot-timeout-ignored",
    "timeout-chain-broken",
    "watchdog-timeout-with-sbd-disk",
    // Fencing fails only after a second failure or mistake.
    "fence-device-depends-on-resource",
    "fence-device-prefers-target",
    "fence-device-without-ban",
    "fence-device-without-monitor",
    "fence-method-cycle",
    "fence-shared-hypervisor",
    "hypervisor-uri-alias",
    "libvirt-off-unverified",
    "missing-counts-as-off",
    // About a value that Pacemaker or the agent ignores. The verdict ignores it too.
    "fence-device-with-rules",
    "fence-parameter-ignored",
    "fence-parameter-misspelt",
    "fence-parameter-repeated",
    "fencing-level-never-tried",
    "fencing-level-replaced",
    "fencing-level-unknown-target",
    "host-list-cut",
    "host-list-unread",
    "hostlist-extra-colon",
    "hypervisor-uri-parameter-ignored",
    // Not about stopping a failed node.
    "domain-defined-twice",
    "fence-device-never-unfences",
    "fencing-level-starts-copies",
    "healthy-node-fenced",
    "requires-unfencing-on-fence-device",
];

/// Parts of such messages in other rules: an action that the cluster does not request, an entry for a node that has
/// left, and a worst-case time.
const COMPATIBLE_MESSAGES: [&str; 3] = ["instead of `off`", "`node9`", "may wait"];

/// Returns the files of an example, with the nodes and required parameters that it leaves out.
fn completed(example: &Example) -> Vec<SourceFile> {
    let mut sources = Vec::new();
    for (name, marked) in example.texts() {
        let mut text = unmark(marked).0;
        if marked == example.xml {
            let nodes = r#"<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>"#;
            text = with_required_parameters(&whole_document(&text).0.replace("<nodes/>", nodes));
        }
        sources.push(SourceFile::new(name, text));
    }
    sources
}

/// Adds a hidden value for each missing parameter, without which no device would work anyway.
fn with_required_parameters(text: &str) -> String {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let mut text = text.to_owned();
    for device in cluster.fence_devices().iter().rev() {
        let sets = &device.resource.primitive.instance_attributes;
        let Some(set) = sets.first() else {
            continue;
        };
        for names in cluster.missing_parameters(&device.resource) {
            let (id, name) = (device.id(), names[0]);
            let added = format!(
                r#"<instance_attributes id="{id}-{name}-set"><nvpair id="{id}-{name}-added" name="{name}" value="****"/></instance_attributes>"#
            );
            text.insert_str(set.place.whole.end() as usize, &added);
        }
    }
    text
}

/// Returns whether a node has exactly one device, and so no fallback.
fn has_one_device(node: &FencedNode) -> bool {
    node.ways.iter().flat_map(|way| &way.devices).count() == 1
}

#[test]
fn no_finding_contradicts_can_be_fenced() {
    let (mut checked, mut contradictions) = (0, Vec::new());
    for rule in ALL {
        let is_harmful = matches!(
            rule.category,
            Category::Safety | Category::Availability | Category::Correctness
        );
        if !matches!(rule.area, Area::Fencing | Area::FencingTopology)
            || !is_harmful
            || COMPATIBLE.contains(&rule.id)
        {
            continue;
        }
        for example in cases::bad(rule)
            .iter()
            .filter(|example| example.xml.contains("stonith"))
        {
            let sources = completed(example);
            let report = linter(&[rule], example).lint_cluster(&sources);
            let finding = report
                .findings()
                .find(|finding| finding.severity > Severity::Info);
            let fencing = of_files(&sources, example.pacemaker)
                .into_iter()
                .flatten()
                .next();
            let (Some(finding), Some(fencing)) = (finding, fencing) else {
                continue;
            };
            if COMPATIBLE_MESSAGES
                .iter()
                .any(|part| finding.message.contains(part))
            {
                continue;
            }
            // Many examples have a device for only one of the nodes.
            let is_concerned = |node: &&FencedNode| {
                has_one_device(node)
                    || (node.coverage != Coverage::Covered
                        && (!node.ways.is_empty() || finding.message.contains(&node.name)))
            };
            let nodes: Vec<_> = fencing.nodes.iter().filter(is_concerned).collect();
            checked += usize::from(!nodes.is_empty());
            if !nodes.is_empty() && nodes.iter().all(|node| node.coverage == Coverage::Covered) {
                contradictions.push(format!(
                    "{} ({}): {}",
                    rule.id, finding.subject, finding.message
                ));
            }
        }
    }
    assert!(contradictions.is_empty(), "{}", contradictions.join("\n"));
    assert!(checked >= 100, "{checked}");
}
