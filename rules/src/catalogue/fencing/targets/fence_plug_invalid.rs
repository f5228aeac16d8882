//! `fence-plug-invalid`: a fence agent gets an invalid plug, or none at all

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{FenceDevice, NodeKind, Targets};
use cib_model::facts::is_secret;
use cib_model::internal::{
    PlugDefect, PlugSource, StableSort as _, SwitchedMachine, ValueCheck, plug_defect,
    switched_machines, uses_reservations,
};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-plug-invalid",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence agent gets an invalid plug, or none at all",
    why: "Pacemaker passes the name of the node to the agent, unless `pcmk_host_map` or `plug` has another value. \
          Many agents need something else: `fence_aws` an instance id, `fence_pve` a VMID, `fence_openstack` a \
          UUID, `fence_apc` the number of an outlet, and `fence_mpath` a reservation key. \
          The monitor uses no plug and succeeds, but fencing \
          fails. This is a warning if a machine could have such a name.",
    remedy: "Map each node to its machine: `pcmk_host_map=\"node1:101;node2:102\"`. The `list` action of the agent \
          prints the valid plugs.",
    references: &[references::FENCING, references::FENCING_LIBRARY],
    bad: &[Example::new(
        "`fence_aws` without instance ids",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_aws">
    <instance_attributes id="f-params">
      <nvpair id="f-list" name="pcmk_host_list" value="«node1» node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An instance id for each node",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_aws">
    <instance_attributes id="f-params">
      <nvpair id="f-map" name="pcmk_host_map" value="node1:i-0a1b2c3d4e5f60711;node2:i-0a1b2c3d4e5f60712"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        if cx.has_broken_list(device) {
            continue;
        }

        let mut invalid = Vec::new();
        for machine in machines(cluster, device) {
            match plug_defect(cluster, device, machine.node) {
                Some(PlugDefect::Form(check)) => invalid.push((machine, check)),
                Some(PlugDefect::NotPassed(argument)) => {
                    cx.report(argument_finding(device, &argument));
                    break;
                }
                Some(PlugDefect::NotListed) | None => {}
            }
        }

        invalid.stable_sort_by_key(|(_, check)| !check.is_certain);
        cx.report_if(form_finding(cluster, device, &invalid));
    }
}

/// Returns the targets that are nodes. A device that names none is used for any node, and the first stands for all.
fn machines<'c>(cluster: &'c Cluster<'c>, device: &FenceDevice<'c>) -> Vec<SwitchedMachine<'c>> {
    let mut machines = switched_machines(cluster, device);
    let Some(nodes) = cluster.nodes() else {
        return machines;
    };

    if machines.is_empty()
        && !matches!(device.targets, Targets::Known(_))
        && let Some(node) = nodes.iter().find(|node| node.kind == NodeKind::Member)
    {
        let source = cluster
            .fixed_plug(device)
            .map_or(PlugSource::NodeName, PlugSource::Fixed);
        machines.push(SwitchedMachine {
            node: &node.name,
            node_span: device.span(),
            source,
        });
    }
    machines.retain(|machine| cluster.node(machine.node).is_some());
    machines
}

fn argument_finding(device: &FenceDevice<'_>, argument: &Setting<'_>) -> Finding {
    let message = format!(
        "{} cannot fence any node: its agent needs a plug, but `pcmk_host_argument` is {}",
        quote_value(device.id()),
        quote_value(argument.value.as_str())
    );
    Finding::for_device(device, argument.value.span(), message)
        .corrected_by_other_value(argument)
        .help("remove `pcmk_host_argument`")
}

/// Creates one finding for all invalid plugs of a device.
fn form_finding<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    invalid: &[(SwitchedMachine<'c>, &ValueCheck)],
) -> Option<Finding> {
    let ((machine, check), others) = invalid.split_first()?;
    let plug = machine.plug()?;
    let node = quote_value(machine.node);
    let name = quote_value(plug.name);
    let (verb, severity) = if check.is_certain {
        ("cannot", Severity::Error)
    } else {
        ("probably cannot", Severity::Warning)
    };
    let passed = match machine.source {
        PlugSource::NodeName => "the node name".to_owned(),
        PlugSource::Fixed(setting) if is_secret(setting.name) => format!("its `{}`", setting.name),
        _ => format!("plug {name}"),
    };
    let message = format!(
        "{} {verb} fence {node}: it passes {passed}, but its agent {}",
        quote_value(device.id()),
        check.problem
    );
    let help = match machine.source {
        PlugSource::Fixed(setting) if device.only_target().is_some() => {
            format!("set `{}` for {node} to {}", setting.name, check.help)
        }
        PlugSource::Fixed(setting) => {
            format!(
                "remove `{}`, and use `pcmk_host_map` to map each node to {}",
                setting.name, check.help
            )
        }
        _ => format!("use `pcmk_host_map` to map each node to {}", check.help),
    };
    let mut finding = Finding::for_device(device, plug.span, message)
        .severity(severity)
        .help(help);
    // An agent that does not find a key reports its node as off.
    if uses_reservations(device) {
        finding = finding.classified_as(CoreCheck::Fencing, FencingEffect::FalseSuccess);
    }

    for other in others.iter().filter_map(|(machine, _)| machine.plug()) {
        if other.span != plug.span {
            finding = finding.related(other.span, "also invalid");
        }
    }

    let list = cluster.first_parameter(device, &["pcmk_host_map", "pcmk_host_list"]);
    Some(match (machine.source, list) {
        (PlugSource::Fixed(setting), _) => finding.corrected_by_other_value(&setting),
        // The right plugs are not known, so a hidden map stands for them.
        (_, Some(list)) => finding
            .corrected_by(list.pair.name.as_ref()?.span(), "pcmk_host_map")
            .corrected_by_other_value(&list),
        (_, None) => finding.corrected_by_other_agent(device),
    })
}
