//! The reasons why a form can give another answer than the XML.

use std::collections::BTreeSet;

use cib_model::input::Translation;
use cib_model::{Cluster, FenceDevice, SourceFile, parse};
use cib_tests::differences::Known;
use roxmltree::{Document, Node};

use super::comparison::Comparison;
use super::printers::Form;

/// The forms that say of a broken node that it can be fenced. No kind of cluster excuses that.
pub(super) const FALSE_ALL_CLEARS: &[Known] = &[];

/// Returns what the form cannot show of this cluster, if that explains the difference.
pub(super) fn explain(comparison: &Comparison<'_>) -> Option<&'static str> {
    let xml = &comparison.cluster.xml;
    let document = Document::parse(xml).unwrap();
    let has = |test: fn(Node<'_, '_>) -> bool| document.descendants().any(test);
    let form = comparison.form;
    let is_pcs_script = matches!(form, Form::PcsCommands | Form::PcsCommandsWithoutNodes);
    let is_pcs = is_pcs_script || form == Form::PcsOutput;
    let is_part = !form.has_nodes() && form != Form::XmlWithoutNodes;
    let has_new_findings = !comparison.new_findings().is_empty();
    // A level with a device that the script lacks may work, and so cause a race.
    let has_unexpected_finding = comparison
        .new_findings()
        .iter()
        .any(|(rule, _)| *rule != "fence-race")
        || (has_new_findings && !xml.contains("<fencing-level"));
    let changes_answer = comparison.has_false_all_clear() || has_new_findings;
    let is_only_simulated = comparison.has_same_verdicts()
        && !has_new_findings
        && comparison
            .lost_findings()
            .iter()
            .all(|(rule, _)| *rule == "healthy-node-fenced");
    let names_other_nodes =
        || named_nodes(comparison.text) != lowercase(&comparison.cluster.members);
    // Commands really create a cluster without these settings. The other forms only lack them, and give no all-clear.
    let lacks_node_settings = (is_pcs || !form.has_nodes()) && !comparison.has_false_all_clear();
    let reasons = [
        (
            is_pcs_script && has(is_telling_state),
            "commands do not set what the cluster writes itself, such as `have-watchdog` or the distribution",
        ),
        (
            is_pcs && has(is_unprinted),
            "pcs omits further sets, some rules, templates, and what `id-ref` refers to",
        ),
        (
            !form.has_nodes() && !comparison.has_false_all_clear() && names_other_nodes(),
            "the host lists and bans name fewer or other nodes than the cluster has",
        ),
        (
            (is_pcs_script || lacks_node_settings) && has(concerns_node_setting),
            "the form has no node attributes or utilization",
        ),
        (
            is_part && !comparison.has_false_all_clear() && !has_unexpected_finding,
            "a script without the set-up may leave devices, options and constraints to other files",
        ),
        (
            form == Form::PcsCommands && !changes_answer && !xml.contains("<primitive"),
            "a set-up without any resource is only the first step",
        ),
        (
            is_only_simulated && (xml.contains("#is_dc") || xml.contains("value-source=")),
            "the form does not show which node is the DC, or `value-source`",
        ),
        (
            is_pcs && !changes_answer && xml.contains("<resource_set"),
            "pcs omits the sets of a location constraint, and sorts the members of other sets",
        ),
        (
            is_only_simulated
                && order(comparison.text) != order(&SourceFile::new("cib.xml", xml.as_str())),
            "the tool sorts the nodes and resources, whose order breaks ties in the scheduler",
        ),
        (
            form == Form::CrmOutput && !changes_answer && !xml.contains("<cluster_property_set"),
            "without any cluster option, the output of crm looks like an excerpt",
        ),
        (
            is_pcs_script && is_only_simulated && has(has_no_command),
            "pcs prints no command for a location with a role, or a colocation with `influence`",
        ),
        (
            form == Form::XmlWithoutNodes
                && !changes_answer
                && loses_only(comparison, &NEED_ALL_NODES),
            "the rule needs a complete list of nodes",
        ),
        (
            is_pcs_script
                && comparison
                    .cluster
                    .name
                    .ends_with("A pattern that cannot be read"),
            "pcs prints this pattern without the quotes that the shell needs",
        ),
        (
            form == Form::PcsCommands
                && !changes_answer
                && loses_only(comparison, &["watchdog-fencing-without-tie-breaker"])
                && xml.contains("watchdog-timeout"),
            "pcs sets the tie breaker itself when it enables SBD, which the commands leave out",
        ),
    ];
    let (_, reason) = reasons.into_iter().find(|(applies, _)| *applies)?;
    Some(reason)
}

/// The rules that count votes, simulate, report a name that is no node, or take a file without nodes for an excerpt.
const NEED_ALL_NODES: [&str; 5] = [
    "fence-shared-hypervisor",
    "fence-success-premature",
    "fencing-level-unknown-target",
    "healthy-node-fenced",
    "quorum-depends-on-one-hypervisor",
];

fn loses_only(comparison: &Comparison<'_>, rules: &[&str]) -> bool {
    let lost = comparison.lost_findings();
    lost.iter().all(|(rule, _)| rules.contains(rule))
}

/// Returns whether this is an option that the cluster writes, with a value that checks depend on.
fn is_telling_state(node: Node<'_, '_>) -> bool {
    let value = node.attribute("value").unwrap_or_default();
    match node.attribute("name") {
        Some("have-watchdog") => value == "true",
        Some("dc-version") => value.contains(".el") || value.contains("+20"),
        Some("cluster-infrastructure") => value != "corosync",
        _ => false,
    }
}

fn has_no_command(node: Node<'_, '_>) -> bool {
    (node.has_tag_name("rsc_location") && node.has_attribute("role"))
        || node.has_attribute("influence")
}

/// Returns whether an element sets or reads a node attribute or utilization.
fn concerns_node_setting(node: Node<'_, '_>) -> bool {
    let is_read = [
        "attribute",
        "score-attribute",
        "node-attribute",
        "target-attribute",
    ]
    .iter()
    .filter_map(|name| node.attribute(*name))
    .any(|name| !name.starts_with('#'));
    let is_set = node.has_tag_name("nvpair") && node.ancestors().any(|it| it.has_tag_name("nodes"));
    is_read || is_set || node.attribute("name") == Some("placement-strategy")
}

/// Returns whether pcs omits this part of a resource or of the cluster options.
pub(crate) fn is_unprinted(node: Node<'_, '_>) -> bool {
    let tag = node.tag_name().name();
    let is_set = matches!(
        tag,
        "instance_attributes" | "meta_attributes" | "utilization" | "cluster_property_set"
    );
    let parent = node.parent().map_or("", |parent| parent.tag_name().name());
    let is_further = node.prev_siblings().skip(1).any(|it| it.has_tag_name(tag));
    let has_rule = node.children().any(|it| it.has_tag_name("rule"));
    // The output does not show that no other set has the main options.
    let is_unusual =
        tag == "cluster_property_set" && node.attribute("id") != Some("cib-bootstrap-options");
    (is_set
        && !parent.ends_with("_defaults")
        && parent != "node"
        && (is_further || has_rule || is_unusual))
        || node.has_attribute("id-ref")
        || tag == "template"
}

/// Returns whether a second mistake is a reason to withhold this rule's findings about a cluster.
pub(super) fn is_in_doubt(rule: &str, xml: &str) -> bool {
    match rule {
        // The unreadable statement may be the missing constraint, or change the result of the simulation.
        "fence-device-without-ban" | "healthy-node-fenced" => true,
        "fence-device-unusable" => xml.contains(r#"name="symmetric-cluster" value="false""#),
        // In a guide, quotation marks around a host list are those of the command line.
        "fence-parameter-quoted" | "node-without-fencing" => xml.contains("value=\"&quot;"),
        _ => false,
    }
}

fn lowercase(names: &[String]) -> BTreeSet<String> {
    names.iter().map(|name| name.to_ascii_lowercase()).collect()
}

fn with_cluster<T>(text: &SourceFile, read: impl FnOnce(&Cluster<'_>) -> T) -> T {
    let translation = Translation::of(text);
    let parsed = translation
        .as_ref()
        .map_or_else(|| parse(text), Translation::parse);
    read(&Cluster::new(&parsed.unwrap(), None))
}

/// Returns the nodes that the host lists and location constraints name, if there is a fence device and more than one node.
fn named_nodes(text: &SourceFile) -> BTreeSet<String> {
    // pcs prints no command for an empty cluster.
    if !Translation::reads(text) && parse(text).is_err() {
        return BTreeSet::new();
    }
    with_cluster(text, |cluster| {
        let targets = cluster
            .fence_devices()
            .iter()
            .flat_map(FenceDevice::known_targets);
        let mut names: Vec<_> = targets.map(|target| target.name.to_owned()).collect();
        let located = cluster
            .cib
            .locations()
            .filter_map(|location| location.node.as_ref());
        names.extend(located.map(|node| node.as_str().to_owned()));
        names.retain(|name| cluster.node(name).is_none());
        let names = lowercase(&names);
        if names.len() < 2 || cluster.fence_devices().is_empty() {
            return BTreeSet::new();
        }
        names
    })
}

/// Returns the names of the nodes and the ids of the resources, in document order.
fn order(text: &SourceFile) -> Vec<String> {
    with_cluster(text, |cluster| {
        let nodes = cluster
            .known_nodes()
            .iter()
            .map(|node| node.name.to_string());
        let resources = cluster
            .resources()
            .iter()
            .map(|resource| resource.id().to_owned());
        nodes.chain(resources).collect()
    })
}
