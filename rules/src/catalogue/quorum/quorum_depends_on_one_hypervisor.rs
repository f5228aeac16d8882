//! `quorum-depends-on-one-hypervisor`: the cluster loses quorum when one hypervisor fails

use cib_model::cluster::{Hypervisor, NodeKind};
use cib_model::host::is_same_host;
use cib_model::text::prose_list;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::distribution_advice;

pub(crate) const RULE: Rule = Rule {
    id: "quorum-depends-on-one-hypervisor",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster loses quorum when one hypervisor fails",
    why: "The nodes on a hypervisor fail together, and so does a quorum device on that host. If they have too many \
          votes, the nodes on the other hosts lose quorum and stop all resources. A second fencing level does not \
          help, because a partition without quorum fences no node. The fence devices show which host runs each \
          node.",
    remedy: "Distribute the nodes so that no hypervisor has half of the votes or more. With two hosts, give both the \
          same number of nodes, and run a quorum device on a third.",
    references: &[references::VOTEQUORUM, references::QDEVICE],
    bad: &[Example::new(
        "Two of three nodes on one host",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources>
    <primitive id="f1" class="stonith" type="external/libvirt">
      <instance_attributes id="f1-params">
        <nvpair id="f1-hostlist" name="hostlist" value="node1,node2"/>
        <nvpair id="f1-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://«host1»/system"/>
      </instance_attributes>
    </primitive>
    <primitive id="f2" class="stonith" type="external/libvirt">
      <instance_attributes id="f2-params">
        <nvpair id="f2-hostlist" name="hostlist" value="node3"/>
        <nvpair id="f2-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://host2/system"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "One node on each host",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources>
    <primitive id="f1" class="stonith" type="external/libvirt">
      <instance_attributes id="f1-params">
        <nvpair id="f1-hostlist" name="hostlist" value="node1"/>
        <nvpair id="f1-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://host1/system"/>
      </instance_attributes>
    </primitive>
    <primitive id="f2" class="stonith" type="external/libvirt">
      <instance_attributes id="f2-params">
        <nvpair id="f2-hostlist" name="hostlist" value="node2"/>
        <nvpair id="f2-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://host2/system"/>
      </instance_attributes>
    </primitive>
    <primitive id="f3" class="stonith" type="external/libvirt">
      <instance_attributes id="f3-params">
        <nvpair id="f3-hostlist" name="hostlist" value="node3"/>
        <nvpair id="f3-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://host3/system"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    needs_working_devices: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

/// The number of nodes that a message names.
const MAX_NAMED: usize = 4;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(members) = cluster.members() else {
        return;
    };

    for host in cluster.hypervisors() {
        let guests: Vec<_> = host
            .guests
            .iter()
            .filter(|guest| guest.kind == NodeKind::Member)
            .map(|guest| quote_value(&guest.name))
            .collect();
        // If all nodes fail, there is no partition that quorum could keep running.
        if guests.is_empty() || guests.len() == members.len() {
            continue;
        }

        let mut confs = corosync_confs(cx).into_iter();
        let arbiter = confs.find_map(|conf| {
            let entry = conf.quorum_device()?.net("host")?;
            is_same_host(entry.value, host.host).then_some((conf.file, entry.value_span))
        });
        // `quorum-depends-on-one-node` and `two-node-missing` report the loss of a single vote.
        if (guests.len() < 2 && arbiter.is_none())
            || cluster.has_quorum_without(&host) != Some(false)
            || !has_member_elsewhere(cx, &host)
        {
            continue;
        }

        cx.report(match arbiter {
            Some((file, span)) => finding(&host, guests, Some("the quorum device"))
                .related_in(file, span, "the quorum device runs here")
                .help("run `corosync-qnetd` on a machine that hosts no cluster node, and point `host` at it")
                .edits_settings(&["quorum.device.net.host"]),
None => finding(&host, guests, None).help(distribution_advice(members.len())),
        });
    }
}

/// Returns whether a cluster node is fenced in another way than through this host. One without a working device may run there too.
fn has_member_elsewhere(cx: &Context<'_>, host: &Hypervisor<'_>) -> bool {
    let cluster = cx.cluster;
    let guests: HashSet<_> = host.guests.iter().map(|guest| &*guest.name).collect();
    for member in cluster.members().unwrap_or_default() {
        if guests.contains(&*member.name) {
            continue;
        }

        let steps = cluster.fencing_steps(member).unwrap_or_default();
        for device in steps.iter().flat_map(|step| &step.devices) {
            let works = device.can_fence == Some(true)
                && device.is_usable() != Some(false)
                && !device.stops_nothing()
                && !device.connects_to(member, cx.companions);
            let is_elsewhere = device
                .endpoint
                .as_ref()
                .is_none_or(|endpoint| !is_same_host(&endpoint.host, host.host));
            if works && is_elsewhere {
                return true;
            }
        }
    }
    false
}

fn finding(host: &Hypervisor<'_>, mut voters: Vec<String>, arbiter: Option<&str>) -> Finding {
    if voters.len() > MAX_NAMED {
        voters = vec![format!("{} nodes", voters.len())];
    }
    voters.extend(arbiter.map(str::to_owned));
    let message = format!(
        "hypervisor {} hosts {}: if it fails, the other nodes lose quorum",
        quote_value(host.host),
        prose_list(voters.into_iter(), "and")
    );
    let affected = Affected {
        alone: None,
        degree: 0,
        object: Subject::new("host", host.host),
        aliases: host
            .guests
            .iter()
            .map(|guest| guest.name.to_string())
            .collect(),
    };
    Finding::new(Subject::new("cluster", ""), host.span, message).affects([affected])
}
