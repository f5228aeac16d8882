//! `no-fence-device`: fencing is enabled, but there is no fence device

use cib_model::change::Change;
use cib_model::internal::{effective_option_name, repeated_watchdog_timeout, voting_members};

use crate::prelude::*;
use crate::shared::sbd_advice::enabling_advice;
use crate::shared::single_node::is_single_node;
use crate::shared::watchdog::watchdog_option;

pub(crate) const RULE: Rule = Rule {
    id: "no-fence-device",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Fencing is enabled, but there is no fence device",
    why: "Pacemaker starts no resources in such a cluster, and never fences a failed node. Nodes \
          with SBD need no fence device if `stonith-watchdog-timeout` is set.",
    remedy: "Add a fence device for every node, or use watchdog fencing with SBD. If the nodes are libvirt \
          virtual machines or containers, cib-gen writes the devices for you: see `cib-gen --help`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "No primitive of class `stonith`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="«true»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A fence device",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let configuration = cluster.cib.configuration.as_ref();
    let Some(resources) = configuration.and_then(|configuration| configuration.resources.as_ref())
    else {
        return;
    };

    // Diskless SBD fences without a device.
    let needed = cluster.fencing_enabled() == Some(true) && !cluster.has_watchdog_fencing();
    if !needed || !cluster.knows_fence_devices() || !cluster.fence_devices().is_empty() {
        return;
    }

    // The model knows each option by its newest name, so this also finds `stonith-enabled`.
    let option = cluster.option("fencing-enabled");
    let place = option.map_or(resources.place.tag, |option| option.value.span());

    // While SBD runs, Pacemaker starts resources even if it does not use the watchdog for fencing.
    let effect = if cluster.has_watchdog() {
        "resources will start, but no node can be fenced"
    } else {
        "no resource will start"
    };
    let mut finding = Finding::new(
        Subject::new("cluster", ""),
        place,
        format!("fencing is enabled, but there is no fence device: {effect}"),
    )
    .help(help(cx));
    // The command is for a BMC, which a cluster with SBD does not need.
    if !cluster.has_watchdog()
        && let Some(node) = cluster
            .members()
            .and(voting_members(cluster))
            .unwrap_or_default()
            .first()
    {
        finding = finding.change(Change::FenceDevice {
            node: node.name.to_string(),
        });
    }
    if let Some(unread) = cluster.unread_option("fencing-enabled") {
        let words = format!("Pacemaker {} ignores this name", cluster.version);
        finding = finding.related(unread.value.span(), words);
    }
    cx.report(finding);
}

fn help(cx: &Context<'_>) -> Help {
    let cluster = cx.cluster;
    if cluster.has_watchdog() && repeated_watchdog_timeout(cluster).is_some() {
        format!(
            "set {} only once: if it is repeated, the fencer ignores it and does not use the watchdog",
            watchdog_option(cluster)
        ).into()
    } else if cluster.has_watchdog() {
        sbd_help(cx)
    } else if is_single_node(cx) {
        format!(
            "add a fence device, or set `{}` to `false` until a second node joins",
            effective_option_name(cluster, "fencing-enabled")
        )
        .into()
    } else {
        "add a fence device (a `stonith` primitive) for every node".into()
    }
}

/// Returns the help for a cluster in which sbd runs, but does not fence.
fn sbd_help(cx: &Context<'_>) -> Help {
    let configs = &cx.hosts.sbd;
    let with_disk = configs
        .iter()
        .filter(|config| !config.devices().is_empty())
        .count();
    match with_disk {
        0 if !configs.is_empty() => enabling_advice(cx),
        1.. if with_disk == configs.len() => {
            "add a `fence_sbd` device for the disks in `SBD_DEVICE`".into()
        }
        _ => enabling_advice(cx)
            .introduced_by("if SBD has a disk, add an SBD fence device; otherwise,"),
    }
}
