//! `fence-target-unknown`: a fence device's target is not a cluster node

mod bans;

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{ClusterNode, FenceDevice, Target};
use cib_model::facts::{FenceAgent, Through};
use cib_model::internal::suggest_name;

use crate::host_lists::evidence::WrongTarget;
use crate::host_lists::intent::{node_of_domain, unlisted_nodes};
use crate::host_lists::syntax::{Mistake, Syntax};
use crate::host_lists::syntax_of;
use crate::node_names::same_host;
use crate::prelude::*;
use crate::shared::absent_nodes::new_node_advice;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "fence-target-unknown",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device's target is not a cluster node",
    why: "Pacemaker never fences a node of this name, so the entry has no effect. Often, it remains from a \
          node that was removed. Otherwise a node has no fencing: \
          its name is misspelt, node and domain are swapped (`vm1:node1`), or the list \
          names its BMC or hypervisor instead.",
    remedy: "Remove the entry, or the whole device, if its node has left the cluster. Otherwise write the name of \
          the node, and keep the name of its domain: `node1:vm1`. Never give a leftover device to another \
          node: it still stops the old machine.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`node2.example.com` instead of `node2`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 «node2.example.com»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Both targets are cluster nodes",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(nodes) = cluster.nodes() else {
        cx.report_if(bans::targets_differ(cx));
        return;
    };

    report_reversed_pairs(cx);
    if cluster.devices_name_only_nodes() {
        return;
    }

    let mut suggestions = SuggestionBudget::new();
    for device in cluster.fence_devices() {
        if let Some(wrong) = cx.wrong_target(device).filter(|wrong| wrong.is_endpoint) {
            cx.report(endpoint_finding(device, &wrong));
        }
        let targets = device.known_targets().iter();
        let unknown: Vec<_> = targets
            .filter(|it| cluster.node(it.name).is_none())
            .collect();
        if unknown.is_empty() || cx.has_broken_list(device) {
            continue;
        }

        let mut intended = |target: &&Target<'_>| {
            suggestions.find(|| intended_node(cluster, nodes, device, target.name))
        };
        let meant: Vec<_> = unknown.iter().map(&mut intended).collect();
        let change = correct_dns_domains(cluster, device, &unknown, &meant);

        for (target, meant) in unknown.iter().zip(meant) {
            let message = format!(
                "{} is set up to fence {}, which is not a cluster node",
                quote_value(device.id()),
                quote_value(target.name)
            );
            if let Some(advice) = new_node_advice(cx, target.name) {
                cx.report(Finding::for_device(device, target.span, message).help(advice));
                continue;
            }

            let is_leftover = unknown.len() == device.known_targets().len();
            if meant.is_none()
                && let Some(finding) = suggestions
                    .find(|| domain_finding(cluster, device, target, &message, is_leftover))
            {
                cx.report(finding);
                continue;
            }
            let help = help(cluster, device, target, meant, is_leftover);
            let finding = Finding::for_device(device, target.span, message).help(help);
            let finding = meant
                .iter()
                .fold(finding, |it, node| it.corrected_by(target.span, *node));
            cx.report(finding.fix_by_all(change.clone()));
        }
    }
}

/// Creates the finding for a list that probably has the domain of a node without a device. There is no command: the node is
/// inferred. `names_no_node` tells that all targets of the device are unknown.
fn domain_finding<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &Target<'c>,
    message: &str,
    names_no_node: bool,
) -> Option<Finding> {
    let guess = node_of_domain(cluster, device, target.name);
    let unlisted = unlisted_nodes(cluster, device);
    if target.plug.is_some() || unlisted.is_empty() {
        return None;
    }

    let node = guess.unwrap_or("NODE");
    let list = target.parameter;
    let [name, meant] = [target.name, node].map(quote_value);
    let rename = format!("replace {name} with {meant} in `{list}`");
    let edit = match syntax_of(device, list) {
        _ if !selects_machine(cluster, device, target) => rename,
        Some(syntax @ Syntax::Domains) => format!(
            "use {} in `{list}`",
            quote_value(&syntax.pair(node, target.name))
        ),
        _ if device.resource.is_of_cluster_glue() => rename,
        _ => format!(
            "{rename}, and add {} to `pcmk_host_map`",
            quote_value(&format!("{node}:{}", target.name))
        ),
    };
    let owner = if guess.is_some() { &meant } else { "a node" };
    let object = if names_no_node {
        "fence device"
    } else {
        "target"
    };
    let help = format!(
        "if {name} is the domain of {owner}, {edit}; if it has left the cluster, remove the {object}"
    );
    let finding = Finding::for_device(device, target.span, message).help(help);
    Some(match (guess, device.parameter(list)) {
        (Some(node), _) => finding.corrected_by(target.span, node),
        (None, Some(setting)) if names_no_node => finding.corrected_by_other_value(&setting),
        _ => finding,
    })
}

/// Creates the finding for a list that names the BMC or hypervisor. There is no command: the node is inferred.
fn endpoint_finding<'c>(device: &FenceDevice<'c>, wrong: &WrongTarget<'c>) -> Finding {
    let id = quote_value(device.id());
    let list = wrong.target.parameter;
    let message = format!(
        "{id} lists the host it connects to ({}) in `{list}` instead of a node, so it cannot fence anything",
        quote_value(wrong.target.name)
    );
    let finding = Finding::for_device(device, wrong.target.span, message).plural(
        "fence devices list the host they connect to instead of a node, so they cannot fence anything",
    );
    if let Some(meant) = wrong.meant {
        let help = format!(
            "list the node that {id} controls in `{list}`; {} {}",
            wrong.describe_witnesses(),
            quote_value(meant)
        );
        return finding.help(help).corrected_by(wrong.target.span, meant);
    }

    let finding = finding.help(format!("list the nodes that {id} controls in `{list}`"));
    match device.parameter(list) {
        Some(setting) => finding.corrected_by_other_value(&setting),
        None => finding,
    }
}

/// Reports `vm1:node1`. There is no command: `node1` could also be the domain of a node that was renamed.
fn report_reversed_pairs(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for list in cx
        .malformed_lists()
        .filter(|list| list.mistake == Mistake::Reversed)
    {
        let (domain, node) = list.part().split_once([':', '=']).unwrap_or_default();
        let pair = quote_value(&list.syntax.pair(node, domain));
        let range = list.range.start..list.range.start + domain.len();
        let domain = quote_value(domain);
        let node = quote_value(node);
        let message = format!(
            "{} has a reversed pair in `{}`: {node} is the cluster node, not {domain}",
            quote_value(list.device.id()),
            list.setting.name
        );
        let help = format!(
            "if {domain} is the domain or plug of {node}, put the node first in each pair: {pair}"
        );
        cx.report(list.finding_at(cluster, &range, message).help(help));
    }
}

/// Returns the node that a name is another spelling of, unless that node already has a device of this kind.
fn intended_node<'n>(
    cluster: &Cluster<'_>,
    nodes: &'n [ClusterNode<'_>],
    device: &FenceDevice<'_>,
    name: &str,
) -> Option<&'n str> {
    let similar = || suggest_name(name, nodes.iter().map(|node| &*node.name));
    let node = same_host(nodes, name)
        .or_else(similar)
        .or_else(|| unfenced_lookalike(cluster, nodes, name))?;
    let mut alike = cluster
        .fence_devices()
        .iter()
        .filter(|it| it.agent() == device.agent());
    alike
        .all(|other| other.target(node).is_none())
        .then_some(node)
}

/// Returns the only node without a fence device that differs from `name` in one letter before its number: `qa-db1`
/// for `qs-db1`. Other names with such a difference, as `db-a` and `db-b`, are those of different nodes.
fn unfenced_lookalike<'n>(
    cluster: &Cluster<'_>,
    nodes: &'n [ClusterNode<'_>],
    name: &str,
) -> Option<&'n str> {
    let number = name.rfind(|c: char| c.is_ascii_digit())?;
    let is_lookalike = |node: &&ClusterNode<'_>| {
        let pairs = node.name.bytes().zip(name.bytes()).enumerate();
        let different: Vec<_> = pairs.filter(|(_, (one, other))| one != other).collect();
        let is_one_letter = matches!(different[..], [(at, (one, other))]
            if at < number && one.is_ascii_alphabetic() && other.is_ascii_alphabetic());
        node.name.len() == name.len()
            && is_one_letter
            && cluster.has_device_for(&node.name) == Some(false)
    };
    let mut lookalikes = nodes.iter().filter(is_lookalike);
    match (lookalikes.next(), lookalikes.next()) {
        (Some(only), None) => Some(&only.name),
        _ => None,
    }
}

/// Returns whether the name of the target also selects the machine that the device stops.
fn selects_machine<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &Target<'_>,
) -> bool {
    target.plug.is_none()
        && !device.known.is_some_and(FenceAgent::is_onboard)
        && cluster.fixed_plug(device).is_none()
}

fn help<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &Target<'_>,
    meant: Option<&str>,
    is_leftover: bool,
) -> String {
    let name = quote_value(target.name);
    let object = if is_leftover {
        "fence device"
    } else {
        "target"
    };
    let (advice, joint) = match meant {
        Some(meant) => (format!("did you mean {}?", quote_value(meant)), " If"),
        None => (
            format!(
                "remove the {object} if {name} has left the cluster, otherwise correct the name"
            ),
            "; if",
        ),
    };
    let Some(agent) = device
        .known
        .filter(|_| selects_machine(cluster, device, target))
    else {
        return advice;
    };

    let machine = match agent.through {
        _ if agent.libvirt => "name in libvirt",
        Some(Through::Hypervisor | Through::Manager | Through::Cloud) => "machine",
        Some(Through::Switch) => "outlet",
        _ => return advice,
    };
    let parameter = match agent.targets {
        Some(list) => list.name,
        None if device.resource.is_of_cluster_glue() => return advice,
        None => "pcmk_host_map",
    };
    let Some(syntax) = syntax_of(device, parameter) else {
        return advice;
    };

    let pair = quote_value(&syntax.pair(meant.unwrap_or("NODE"), target.name));
    let help = format!("{advice}{joint} {name} is its {machine}, put {pair} in `{parameter}`");
    if parameter == target.parameter {
        return help;
    }
    format!("{help} and the node name in `{}`", target.parameter)
}

/// Returns the change that corrects all unknown targets of a device, if they differ from nodes only in the DNS domain
/// and the device then stops the same machines.
fn correct_dns_domains<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    unknown: &[&Target<'c>],
    meant: &[Option<&str>],
) -> Option<Change> {
    let parameter = unknown.first()?.parameter;
    let settings = device.parameters().iter();
    let mut lists =
        settings.filter(|it| it.name == parameter || syntax_of(device, it.name).is_some());
    let list = lists
        .next()
        .filter(|list| list.value.is_verbatim() && lists.next().is_none())?;

    let mut text = list.value.as_str().to_owned();
    for (at, target) in unknown.iter().enumerate().rev() {
        let node = same_host(cluster.nodes()?, meant[at].and(Some(target.name))?)?;
        if selects_machine(cluster, device, target) || meant[..at].contains(&Some(node)) {
            return None;
        }

        let node = match syntax_of(device, parameter) {
            Some(Syntax::Domains | Syntax::Machines) => node.to_ascii_lowercase(),
            _ => node.to_owned(),
        };
        let start = target.span.start().checked_sub(list.value.span().start())? as usize;
        text.replace_range(start..start + target.name.len(), &node);
    }

    let parameters = ChangeTarget::Parameters(device.id().to_owned());
    Some(Change::set(parameters, parameter, text))
}
