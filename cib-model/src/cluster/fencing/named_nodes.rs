//! Infers the nodes of a document that does not list them from its host lists and location constraints.
//!
//! The cluster may have more nodes, so the result never shows that all can be fenced.

use super::{FenceDevice, Target, Targets};
use crate::cib::gap::Gap;
use crate::cib::{Cib, Parsed, Setting};
use crate::cluster::{Cluster, ClusterNode, NodeKind, host_name};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::value::placeholder::{
    HIDDEN_TEXT, description_length, hidden_text, is_unknown, placeholder_length,
};

impl<'c> Cluster<'c> {
    /// Returns the nodes whose fencing is checked: those that the document lists, or else those that it names if there are
    /// at least two cluster nodes among them.
    pub fn fencing_nodes(&self) -> Option<&[ClusterNode<'c>]> {
        self.nodes.listed_or_named()
    }
}

/// Looks up one of the [`Cluster::fencing_nodes`], ignoring case.
pub fn fencing_node<'v, 'c>(cluster: &'v Cluster<'c>, name: &str) -> Option<&'v ClusterNode<'c>> {
    let named = || cluster.fencing_nodes()?.get(cluster.nodes.index_of(name)?);
    cluster.node(name).or_else(named)
}

/// Returns the cluster nodes among the [`Cluster::fencing_nodes`].
pub fn fencing_members<'v, 'c>(cluster: &'v Cluster<'c>) -> Option<Vec<&'v ClusterNode<'c>>> {
    let nodes = cluster.fencing_nodes()?.iter();
    Some(nodes.filter(|node| node.kind == NodeKind::Member).collect())
}

/// Returns the nodes that a document names, with repetitions. Also gives the devices the targets that are placeholders.
pub(in crate::cluster) fn find<'c>(
    parsed: &'c Parsed<'c>,
    devices: &mut [FenceDevice<'c>],
) -> Vec<ClusterNode<'c>> {
    let cib = &parsed.cib;
    if devices.is_empty() {
        return Vec::new();
    }

    let located: Vec<_> = cib
        .locations()
        .filter_map(|location| location.node.as_ref())
        .map(|node| (node.as_str(), node.span()))
        .collect();
    let located_names = located.iter().map(|(name, _)| *name).collect();

    for device in devices.iter_mut() {
        if let Some(targets) = placeholder_targets(device, &located_names) {
            device.targets = Targets::Known(targets);
        }
    }

    let targets = devices.iter().flat_map(FenceDevice::known_targets);
    let mut names: Vec<_> = targets.map(|target| (target.name, target.span)).collect();
    let target_names: HashSet<_> = names.iter().map(|(name, _)| *name).collect();
    // `$NODE` may be any of the other names.
    let has_placeholder = names
        .iter()
        .chain(&located)
        .any(|(name, _)| is_unknown(name));
    let mut others = located_names.iter().copied().chain(listed_names(cib));
    if parsed.has_gap(Gap::Alternative)
        || (has_placeholder && !others.all(|name| target_names.contains(name)))
    {
        return Vec::new();
    }

    names.extend(located);
    without_namesakes(names)
}

fn listed_names<'c>(cib: &'c Cib<'c>) -> impl Iterator<Item = &'c str> {
    cib.nodes()
        .filter_map(|node| Some(node.uname.as_ref()?.as_str()))
}

/// Leaves out `node1` after `node1.example.com` and the reverse: one of them is a mistake, and not another node.
fn without_namesakes(names: Vec<(&str, Span)>) -> Vec<ClusterNode<'_>> {
    let mut has_domain_by_host = HashMap::default();
    let mut nodes = Vec::new();
    for (name, span) in names {
        let has_domain = name.contains('.');
        if *has_domain_by_host
            .entry(host_name(name))
            .or_insert(has_domain)
            == has_domain
        {
            nodes.push(ClusterNode {
                name: name.into(),
                span,
                kind: NodeKind::Member,
            });
        }
    }
    nodes
}

/// Returns the targets of a device whose host list has placeholders, if each of them stands for one node.
fn placeholder_targets<'c>(
    device: &FenceDevice<'c>,
    located: &HashSet<&str>,
) -> Option<Vec<Target<'c>>> {
    let parameter = |name| device.resource.parameter(name);
    let check = parameter("pcmk_host_check");
    if device.targets != Targets::Unknown
        || check.is_some_and(|it| it.value.as_str() != "static-list")
    {
        return None;
    }

    let mut lists: Vec<_> = ["pcmk_host_map", "pcmk_host_list"]
        .into_iter()
        .filter_map(parameter)
        .collect();
    if lists.is_empty() {
        lists.push(parameter(device.known?.targets?.name)?);
    }

    let mut targets: Vec<Target<'c>> = Vec::new();
    let mut seen = HashSet::default();
    for list in lists {
        for (target, has_plug) in entries(list)? {
            // `$NODES` can be a list, but `$NODE1` is not.
            let last = target.name.chars().rfind(char::is_ascii_alphanumeric);
            let is_one_node = has_plug
                || !is_unknown(target.name)
                || located.contains(target.name)
                || seen.contains(target.name)
                || last.is_some_and(|last| last.is_ascii_digit());
            if !is_one_node {
                return None;
            }

            if seen.insert(target.name) {
                targets.push(target);
            }
        }
    }
    (!targets.is_empty()).then_some(targets)
}

/// Splits a list such as `$A:vm1;{{ b }}:vm2`. Returns each node, and whether it has a plug.
fn entries(list: Setting<'_>) -> Option<Vec<(Target<'_>, bool)>> {
    let text = list.value.with_placeholders();
    let mut at = match hidden_text(text) {
        _ if list.conditional => return None,
        Some(_) => HIDDEN_TEXT.len(),
        None if list.is_hidden() => return None,
        None => 0,
    };
    // With escapes, as in `<node>`, only the whole list has a span. The mask before it is not part of the input.
    let whole = list.value.span().part(&(at..usize::MAX));

    let mut entries = Vec::new();
    while at < text.len() {
        let end = end_of_word(text, at, " \t,;:=");
        let has_plug = text[end..].starts_with([':', '=']);
        if end > at {
            let target = Target {
                name: &text[at..end],
                plug: None,
                span: if list.value.is_verbatim() {
                    list.value.part(&(at..end))
                } else {
                    whole
                },
                parameter: list.name,
            };
            entries.push((target, has_plug));
        }
        // In a host map, commas separate the plugs of one node.
        let separators = if list.name == "pcmk_host_map" {
            " \t;"
        } else {
            " \t,;"
        };
        at = 1 + if has_plug {
            end_of_word(text, end, separators)
        } else {
            end
        };
    }
    Some(entries)
}

/// Returns the offset of the next separator that is not inside a placeholder.
fn end_of_word(text: &str, mut at: usize, separators: &str) -> usize {
    while let Some(next) = text[at..]
        .chars()
        .next()
        .filter(|c| !separators.contains(*c))
    {
        at += placeholder_length(&text[at..])
            .or_else(|| description_length(&text[at..]))
            .unwrap_or(next.len_utf8());
    }
    at
}
