//! `fence-domain-of-another-node`: a fence device may power off the wrong node

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, FencedDomain, NodeKind, Plug, host_name};
use cib_model::facts::TargetSyntax;
use cib_model::internal::{PlugSource, fencing_node, switched_machines};

use crate::host_lists::evidence::{
    WrongTarget, machine_name, may_switch_host, namesake_of_domain, node_names,
};
use crate::host_lists::intent::copy_help;
use crate::node_names::NodeNames;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-domain-of-another-node",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device may power off the wrong node",
    why: "The agent stops the domain, plug or BMC that it is given, and reports success. If this is \
          the machine of another node, a healthy node goes down. The failed node keeps running, and its resources \
          start a second time elsewhere. A machine is taken to belong to the node that it is named after, as \
          `vm-node2` or `node2-ipmi.example.com`. Names can mislead, so this is a warning unless the definitions of \
          the domains confirm it.",
    remedy: "Check which machine the device switches, and give each node its own. If the id, address and ban of a \
          device agree, correct its host list and keep the ban: with the bans swapped, each node switches itself off.",
    references: &[references::FENCING, references::EXTERNAL_LIBVIRT],
    bad: &[
        Example::new(
            "The domain has the name of the other node",
            r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:«node2»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
        ),
        Example::with_files(
            "`node2` is mapped to the domain of `node1`",
            r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node2:«node1»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
            &[
                (
                    "node1.xml",
                    "<domain type=\"lxc\"><name>node1</name></domain>\n",
                ),
                (
                    "node2.xml",
                    "<domain type=\"lxc\"><name>node2</name></domain>\n",
                ),
            ],
        ),
    ],
    good: &[Example::with_files(
        "`node2` is mapped to its own domain",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node2:node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "node2.xml",
            "<domain type=\"lxc\"><name>node2</name></domain>\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    check_domains(cx);
    let names = node_names(cx.cluster);
    for device in cx.cluster.fence_devices() {
        if let Some(wrong) = cx.wrong_target(device) {
            cx.report_if(host_list_finding(cx.cluster, device, &wrong));
        } else if !cx.has_broken_list(device) {
            check_machines(cx, device, &names);
        }
    }
}

/// Creates the finding for a device whose other parts agree on another node than its host list.
fn host_list_finding<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    wrong: &WrongTarget<'_>,
) -> Option<Finding> {
    let meant = wrong.meant.filter(|_| !wrong.is_endpoint)?;
    let id = quote_value(device.id());
    let node = quote_value(wrong.target.name);
    let other = quote_value(meant);
    let message = format!(
        "{id} is set to fence {node}, but {} {other}: it probably powers off the wrong machine",
        wrong.describe_witnesses()
    );
    let help = format!(
        "check that {id} controls {other}; if so, replace {node} with {other} in `{}` and keep the constraints",
        wrong.target.parameter
    );
    let help = copy_help(cluster, device).unwrap_or(help);
    let finding =
        Finding::for_device(device, wrong.target.span, message).severity(Severity::Warning);
    Some(finding.help(help).corrected_by(wrong.target.span, meant))
}

/// Reports the BMCs and plugs that are named after another node, for agents that do not use libvirt.
fn check_machines<'c>(cx: &mut Context<'c>, device: &FenceDevice<'c>, names: &NodeNames<'c>) {
    let cluster = cx.cluster;
    let Some(agent) = device
        .known
        .filter(|agent| !agent.libvirt && !agent.heuristic && !agent.testing && !agent.storage)
    else {
        return;
    };

    let machines = switched_machines(cluster, device);
    for machine in &machines {
        let is_node = cluster.nodes().is_none() || cluster.node(machine.node).is_some();
        let mut labels = Vec::from_iter(machine_name(cluster, device, machine));
        // `external/ipmi` names the node of its BMC in `hostname`, which `pcmk_host_list` overrides.
        if let Some(own) = agent.targets.filter(|own| own.syntax == TargetSyntax::Host)
            && let Some(setting) = device.parameter(own.name)
            && machines.len() == 1
        {
            labels.push((
                Plug {
                    node: machine.node,
                    name: setting.value.as_str(),
                    span: setting.value.span(),
                },
                "host name",
            ));
        }

        for (plug, kind) in labels {
            // One machine for several targets is another mistake.
            let is_shared = machines.len() > 1
                && (kind == "address" || matches!(machine.source, PlugSource::Fixed(_)));
            if is_node
                && !is_shared
                && plug.name != machine.node
                && let Some(other) = plug
                    .name
                    .split(',')
                    .find_map(|name| names.other_in(name, machine.node))
                && !may_switch_host(cluster, device, machine.node)
            {
                cx.report(machine_finding(device, &plug, kind, other));
                break;
            }
        }
    }
}

fn machine_finding(device: &FenceDevice<'_>, plug: &Plug<'_>, kind: &str, other: &str) -> Finding {
    let node = quote_value(plug.node);
    let name = quote_value(plug.name);
    let other = quote_value(other);
    let message = format!(
        "{} fences {node} using {kind} {name}, which is named after node {other}",
        quote_value(device.id())
    );
    let help = format!(
        "check which machine {name} belongs to; if it is {other}, use the {kind} for {node} instead"
    );
    Finding::for_device(device, plug.span, message)
        .severity(Severity::Warning)
        .help(help)
}

fn check_domains(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut machines = cx.intact_domains();
    machines.retain(|machine| cluster.node(machine.node).is_some() || cluster.nodes().is_none());
    let guests = NodeNames::new(machines.iter().map(|machine| machine.node));
    let guest_names: foldhash::HashSet<_> = machines.iter().map(|machine| machine.node).collect();
    let pairs: foldhash::HashSet<_> = machines
        .iter()
        .map(|machine| (machine.node, machine.domain))
        .collect();

    for machine in &machines {
        let Some(other) = namesake_of_domain(cluster, &guests, machine.node, machine.domain) else {
            continue;
        };
        let exact = fencing_node(cluster, machine.domain).map(|node| &*node.name);

        cx.report_if(if cx.companions.domains.is_empty() {
            // `node1:node2` leaves no doubt if `node2` is a guest too. A remote or unlisted node can be another name for it.
            let is_member = cluster.nodes().is_some()
                && cluster
                    .node(machine.node)
                    .is_some_and(|node| node.kind == NodeKind::Member);
            // So does `node2.example.com:node1`, if that is also the domain of `node1.example.com`.
            let is_taken = host_name(other) == host_name(machine.domain)
                && pairs.contains(&(other, machine.domain));
            let is_evident =
                is_member && (is_taken || exact.is_some_and(|name| guest_names.contains(name)));
            let finding = finding_from_names(machine, other);
            Some(if is_evident {
                finding.certain()
            } else {
                finding
            })
        } else {
            finding(cx, machine, other)
        });
    }
}

/// Creates the finding if the given files define the domain, and another one that is named in the same way after the
/// target.
fn finding(cx: &Context<'_>, machine: &FencedDomain<'_, '_>, other: &str) -> Option<Finding> {
    let stopped = cx.companions.domains_called(machine.domain).next()?;
    let expected = machine.domain.to_ascii_lowercase();
    let expected = expected.replacen(&*host_name(other), &host_name(machine.node), 1);
    let own = cx.companions.domains.iter().find(|domain| {
        let name = domain.name().unwrap_or_default();
        domain.file != stopped.file
            && (name.eq_ignore_ascii_case(machine.node) || name.eq_ignore_ascii_case(&expected))
    })?;
    let message = format!(
        "{} powers off another node's domain, {}, instead of {}",
        quote_value(machine.device.id()),
        quote_value(machine.domain),
        quote_value(own.name()?)
    );
    let finding = Finding::for_device(machine.device, machine.span, message);
    let place =
        |domain: &cib_model::libvirt::Domain<'_>| domain.name.as_ref().map(|name| name.span);
    Some(
        finding
            .related_in(
                own.file,
                place(own)?,
                format!("the domain of {}", quote_value(machine.node)),
            )
            .related_in(
                stopped.file,
                place(stopped)?,
                "this domain is powered off instead",
            )
            .help(format!(
                "map {} to its own domain, {}",
                quote_value(machine.node),
                quote_value(own.name()?)
            )),
    )
}

/// Creates the finding from the names alone. Without domain definitions it is less certain, and so a warning.
fn finding_from_names(machine: &FencedDomain<'_, '_>, other: &str) -> Finding {
    let node = quote_value(machine.node);
    let domain = quote_value(machine.domain);
    let message = format!(
        "{} fences {node} by powering off domain {domain}, which is named after node {}",
        quote_value(machine.device.id()),
        quote_value(other)
    );
    Finding::for_device(machine.device, machine.span, message)
        .severity(Severity::Warning)
        .help(format!("map {node} to the domain it runs in"))
}
