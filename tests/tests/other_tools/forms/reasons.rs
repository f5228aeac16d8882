//! The reasons why a form can give another answer than the XML.

use std::collections::BTreeSet;

use cib_model::cluster::FenceDevice;
use cib_model::input::Translation;
use cib_model::{Cluster, SourceFile, parse};
use roxmltree::{Document, Node};

use super::comparison::Comparison;
use super::printers::Form;

/// Something that a form cannot show.
pub(super) struct Reason {
    pub(super) text: &'static str,
    applies: fn(&Comparison<'_>) -> bool,
    /// The rules whose findings may be lost, if not all.
    pub(super) loses_only: Option<&'static [&'static str]>,
    /// The form in which the examples differ.
    pub(super) form: Form,
    /// Clusters that differ for this reason alone: examples of rules, or files of the corpus.
    pub(super) examples: &'static [&'static str],
}

/// Returns the texts of all reasons that explain a difference. Nothing explains a false all-clear.
pub(super) fn explain(comparison: &Comparison<'_>) -> Vec<&'static str> {
    if comparison.has_false_all_clear() {
        return Vec::new();
    }
    let reasons = REASONS.iter().filter(|reason| {
        (reason.applies)(comparison)
            && reason
                .loses_only
                .is_none_or(|rules| loses_only(comparison, rules))
    });
    reasons.map(|reason| reason.text).collect()
}

pub(super) const REASONS: &[Reason] = &[
    Reason {
        text: "commands do not set what the cluster writes itself, such as `have-watchdog` or `cluster-infrastructure`",
        applies: |it| it.form.is_pcs_script() && has(it, is_telling_state),
        loses_only: None,
        form: Form::PcsCommands,
        examples: &["no-quorum-ignored: Two nodes on openais, which has no `two_node`"],
    },
    Reason {
        text: "pcs omits further sets, some rules, templates, and what `id-ref` refers to",
        applies: |it| it.form.is_pcs() && has(it, is_unprinted),
        loses_only: None,
        form: Form::PcsCommands,
        examples: &["inc8"],
    },
    Reason {
        text: "the host lists and bans name fewer or other nodes than the cluster has",
        applies: |it| {
            !it.form.has_nodes() && named_nodes(it.text) != lowercase(&it.cluster.members)
        },
        loses_only: None,
        form: Form::CrmCommandsWithoutNodes,
        examples: &["fencing-disabled: One node, which nobody could fence"],
    },
    Reason {
        text: "the form has no node attributes or utilization",
        applies: |it| (it.form.is_pcs() || !it.form.has_nodes()) && has(it, concerns_node_setting),
        loses_only: None,
        form: Form::PcsOutput,
        examples: &["fence-device-unusable: A rule that only the running cluster can decide"],
    },
    Reason {
        text: "a script without the set-up may leave devices, options and constraints to other files",
        applies: |it| {
            !it.form.has_nodes() && it.form != Form::XmlWithoutNodes && !has_unexpected_finding(it)
        },
        loses_only: None,
        form: Form::CrmCommandsWithoutNodes,
        examples: &["fence-delays-equal: The same delay for both nodes"],
    },
    Reason {
        text: "a set-up without any resource is only the first step",
        applies: |it| {
            it.form == Form::PcsCommands
                && it.new_findings().is_empty()
                && !it.cluster.xml.contains("<primitive")
        },
        loses_only: None,
        form: Form::PcsCommands,
        examples: &["fencing-level-unknown-target: A node that does not exist"],
    },
    Reason {
        text: "the form does not show which node is the DC, or `value-source`",
        applies: |it| {
            is_only_simulated(it)
                && (it.cluster.xml.contains("#is_dc") || it.cluster.xml.contains("value-source="))
        },
        loses_only: None,
        form: Form::CrmOutput,
        examples: &["attrs6"],
    },
    Reason {
        text: "pcs omits the sets of a location constraint, and sorts the members of other sets",
        applies: |it| {
            it.form.is_pcs()
                && it.new_findings().is_empty()
                && it.cluster.xml.contains("<resource_set")
        },
        loses_only: None,
        form: Form::PcsOutput,
        examples: &["tags-location"],
    },
    Reason {
        text: "the tool sorts the nodes and resources, whose order breaks ties in the scheduler",
        applies: |it| {
            it.form != Form::XmlWithoutNodes
                && is_only_simulated(it)
                && order(it.text) != order(&SourceFile::new("cib.xml", it.cluster.xml.as_str()))
        },
        loses_only: None,
        form: Form::CrmOutput,
        examples: &["quorum-depends-on-one-hypervisor: A second level does not help"],
    },
    Reason {
        text: "without any cluster option, the output of crm looks like an excerpt",
        applies: |it| {
            it.form == Form::CrmOutput
                && it.new_findings().is_empty()
                && !it.cluster.xml.contains("<cluster_property_set")
        },
        loses_only: None,
        form: Form::CrmOutput,
        examples: &["force-anon-clone-max"],
    },
    Reason {
        text: "pcs prints no command for a location with a role, or a colocation with `influence`",
        applies: |it| it.form.is_pcs_script() && is_only_simulated(it) && has(it, has_no_command),
        loses_only: None,
        form: Form::PcsCommands,
        examples: &["promoted-stop"],
    },
    Reason {
        text: "the rule needs a complete list of nodes",
        applies: |it| it.form == Form::XmlWithoutNodes && it.new_findings().is_empty(),
        // These count votes, simulate, report a name that is no node, or take a file without nodes for an excerpt.
        loses_only: Some(&[
            "fence-shared-hypervisor",
            "fence-success-premature",
            "fencing-level-unknown-target",
            "healthy-node-fenced",
            "quorum-depends-on-one-hypervisor",
        ]),
        form: Form::XmlWithoutNodes,
        examples: &[
            "container-is-remote-node",
            "fencing-level-unknown-target: A slip",
            "healthy-node-fenced: Only `node1` may connect to the remote node",
            "quorum-depends-on-one-hypervisor: Two of three nodes on one host",
        ],
    },
    Reason {
        text: "pcs prints this pattern without the quotes that the shell needs",
        applies: |it| {
            it.form.is_pcs_script() && it.cluster.name.ends_with("A pattern that cannot be read")
        },
        loses_only: None,
        form: Form::PcsCommands,
        examples: &["fencing-level-unknown-target: A pattern that cannot be read"],
    },
    Reason {
        text: "pcs sets the tie breaker itself when it enables SBD, which the commands leave out",
        applies: |it| {
            it.form == Form::PcsCommands
                && it.new_findings().is_empty()
                && it.cluster.xml.contains("watchdog-timeout")
        },
        loses_only: Some(&["watchdog-fencing-without-tie-breaker"]),
        form: Form::PcsCommands,
        examples: &["watchdog-device-refused: Another id"],
    },
    Reason {
        text: "the commands leave out the one that enables SBD, so the lint does not know whether its device works",
        applies: |it| {
            it.form == Form::PcsCommands
                && it.new_findings().is_empty()
                && it.only_leaves_verdicts_open()
                && has(it, |node| {
                    matches!(node.attribute("type"), Some("fence_sbd" | "external/sbd"))
                })
        },
        loses_only: Some(&[]),
        form: Form::PcsCommands,
        examples: &["fence-race: SBD with a delay"],
    },
    Reason {
        text: "pcs adds `provides=unfencing` to a new `fence_scsi` device",
        applies: |it| {
            it.form == Form::PcsCommands
                && it.new_findings().is_empty()
                && it.has_same_verdicts()
                && has(it, |node| node.attribute("type") == Some("fence_scsi"))
        },
        loses_only: Some(&["fence-device-never-unfences"]),
        form: Form::PcsCommands,
        examples: &["shared-disk-not-fenced: The second level"],
    },
    Reason {
        text: "crm hides a password, and so its placeholder. The lint says that it did not check hidden passwords",
        applies: |it| {
            it.form == Form::CrmOutput
                && it.new_findings().is_empty()
                && it
                    .cluster
                    .xml
                    .contains(r#"name="password" value="PASSWORD""#)
        },
        loses_only: Some(&["fence-parameter-rejected"]),
        form: Form::CrmOutput,
        examples: &["fence-parameter-rejected: The password of that command"],
    },
];

fn loses_only(comparison: &Comparison<'_>, rules: &[&str]) -> bool {
    let lost = comparison.lost_findings();
    lost.iter().all(|(rule, _)| rules.contains(rule))
}

/// Returns whether only the results of a simulation differ.
fn is_only_simulated(comparison: &Comparison<'_>) -> bool {
    comparison.has_same_verdicts()
        && comparison.new_findings().is_empty()
        && loses_only(comparison, &["healthy-node-fenced"])
}

fn has_unexpected_finding(comparison: &Comparison<'_>) -> bool {
    // A level with a device that the script lacks may work, and so cause a race.
    let may_race = comparison.cluster.xml.contains("<fencing-level");
    let new = comparison.new_findings();
    new.iter()
        .any(|(rule, _)| !may_race || *rule != "fence-race")
}

/// Returns whether any element of the cluster's XML passes the test.
fn has(comparison: &Comparison<'_>, test: fn(Node<'_, '_>) -> bool) -> bool {
    let document = Document::parse(&comparison.cluster.xml).unwrap();
    document.descendants().any(test)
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
