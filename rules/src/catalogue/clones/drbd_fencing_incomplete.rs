//! `drbd-fencing-incomplete`: DRBD does not keep Pacemaker from promoting outdated data

use cib_model::Cluster;
use cib_model::Span;
use cib_model::cluster::Manager;
use cib_model::host::{Statement, is_same_host};
use cib_model::input::{DrbdResource, FileId};

use crate::prelude::*;
use crate::shared::host::{drbd_resources, several_promoted};

pub(crate) const RULE: Rule = Rule {
    id: "drbd-fencing-incomplete",
    area: Area::Clones,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "DRBD does not keep Pacemaker from promoting outdated data",
    why: "When the replication link fails, Pacemaker does not know that the secondary is outdated, and can promote it. \
          To prevent this, DRBD needs either quorum among three or more hosts, or three settings: a `fencing` policy, a \
          `fence-peer` handler that bans the peer, and a handler that lifts the ban. DRBD 9 has its own handlers.",
    remedy: "Set `fencing resource-and-stonith`, and use `crm-fence-peer.9.sh` and `crm-unfence-peer.9.sh` as `fence-peer` \
          and `unfence-peer`. If the settings are in `global_common.conf`, pass that file too.",
    references: &[references::DRBD_GUIDE, references::DRBD_CONF],
    bad: &[Example::with_files(
        "Handlers without a policy",
        CIB,
        &[(
            "data.res",
            r#"resource data {
  «net { protocol C; }»
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";
    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
  }
}
"#,
        )],
    )],
    good: &[Example::with_files(
        "A policy and both handlers",
        CIB,
        &[(
            "data.res",
            r#"resource data {
  net { fencing resource-and-stonith; }
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";
    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
  }
}
"#,
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

const CIB: &str = r#"<resources>
  <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
    <instance_attributes id="drbd-parameters">
      <nvpair id="drbd-drbd_resource" name="drbd_resource" value="data"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

/// The location of a mistake, its description after the name of the resource, and the help.
type Mistake = ((FileId, Span), &'static str, &'static str);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut found = Vec::new();
    for (resource, manager) in drbd_resources(cx) {
        if manager.is_none() && cluster.knows_resources() {
            continue;
        }

        let mistakes = [
            policy(cluster, &weakest_connection(cluster, resource), manager),
            handlers(&resource),
            quorum(&resource),
        ];

        for (location, problem, help) in mistakes.into_iter().flatten() {
            let message = format!(
                "the DRBD resource {} {problem}",
                quote_value(resource.name())
            );
            found.push(Finding::on_host(resource.name(), location, message).help(help));
        }
    }
    cx.report_distinct(found);
}

fn at((file, option): (FileId, &Statement<'_>)) -> (FileId, Span) {
    (file, option.span())
}

/// Returns a connection between two cluster nodes that has no fencing policy, or else one that has a policy. A connection to
/// a host outside of the cluster needs none.
fn weakest_connection<'h, 'c>(
    cluster: &Cluster<'_>,
    resource: DrbdResource<'h, 'c>,
) -> DrbdResource<'h, 'c> {
    let nodes = cluster.nodes().unwrap_or_default();
    let is_inside = |connection: &Statement<'_>| {
        let mut hosts = connection.connected_hosts();
        let first = hosts.find(|host| nodes.iter().any(|it| is_same_host(host.text, &it.name)));
        hosts.any(|host| {
            Some(host.text) != first.map(|it| it.text)
                && nodes.iter().any(|it| is_same_host(host.text, &it.name))
        })
    };
    let weakest = resource.connections().min_by_key(|connection| {
        match connection
            .option("fencing")
            .map_or("dont-care", |it| it.1.text())
        {
            "dont-care" if connection.connection.is_some_and(is_inside) => 0,
            "dont-care" => 2,
            _ => 1,
        }
    });
    weakest.unwrap_or(resource)
}

fn policy<'c>(
    cluster: &Cluster<'c>,
    resource: &DrbdResource<'_, '_>,
    manager: Option<Manager<'_, 'c>>,
) -> Option<Mistake> {
    const HELP: &str = "set `fencing resource-and-stonith` in `net` (DRBD 8: in `disk`), with the handlers for Pacemaker";
    let written = resource.option("fencing");
    let handler = resource
        .option("fence-peer")
        .or_else(|| resource.option("outdate-peer"));
    let Some(policy) = written.filter(|it| it.1.text() != "dont-care") else {
        let is_partial = resource
            .connections()
            .any(|it| it.option("fencing").is_some());
        let net = resource
            .connection
            .filter(|_| is_partial)
            .or(resource.section.sections("net").next());
        let span = net.map_or(resource.section.span(), |it| it.extent);
        let location = written.map_or((resource.file, span), at);
        let quorum = resource.option("quorum").filter(|it| it.1.text() != "off");
        if let Some(quorum) = quorum {
            let votes: u8 = quorum.1.text().parse().ok()?;
            let problem =
                "has no fencing, and its quorum is not a majority: both sides of a split can write";
            let help = "set `quorum majority`, with three or more hosts";
            return (2 * usize::from(votes) <= hosts_with_disk(resource)).then_some((
                at(quorum),
                problem,
                help,
            ));
        }

        let problem = match handler {
            _ if is_partial && written.is_none() => "has a connection without a `fencing` policy: Pacemaker can promote outdated data",
            Some(_) => "has a `fence-peer` handler, but no `fencing` policy: DRBD never calls the handler",
            None => manager.and(Some("has neither fencing nor quorum in the given files: Pacemaker can promote outdated data"))?,
        };
        return Some((location, problem, HELP));
    };

    let freezes = policy.1.text() == "resource-and-stonith";
    let (problem, help) = if handler.is_none() {
        (
            "has a `fencing` policy, but no `fence-peer` handler: the peer is never fenced",
            "add `crm-fence-peer.9.sh` as `fence-peer`",
        )
    } else if freezes && cluster.fencing_enabled() == Some(false) {
        (
            "waits for node fencing, which is disabled: I/O can freeze when the peer is lost",
            "enable fencing in the cluster",
        )
    } else if !freezes && manager.is_some_and(|it| several_promoted(cluster, it.0).is_some()) {
        (
            "has two primaries, and both keep writing when the link fails: their data diverges",
            HELP,
        )
    } else {
        return None;
    };
    Some((at(policy), problem, help))
}

fn handlers(resource: &DrbdResource<'_, '_>) -> Option<Mistake> {
    let runs = |keyword, script| {
        resource
            .option(keyword)
            .filter(|it| it.1.text().contains(script))
    };
    if let Some(swapped) = runs("fence-peer", "crm-unfence-peer") {
        let problem = "calls the unfence script as `fence-peer`: the peer is never fenced";
        return Some((at(swapped), problem, "use `crm-fence-peer.9.sh` here"));
    }

    let fence = runs("fence-peer", "crm-fence-peer")?;
    let unfence = ["unfence-peer", "after-resync-target"]
        .into_iter()
        .find_map(|it| runs(it, "unfence-peer"));
    let Some(unfence) = unfence else {
        let problem = "bans a lost peer from promotion, but no handler lifts the ban: the next failover fails";
        return Some((
            at(fence),
            problem,
            "add `crm-unfence-peer.9.sh` as `unfence-peer`",
        ));
    };

    let both = [fence, unfence];
    let mut sections = [resource.section]
        .into_iter()
        .chain(resource.common.map(|it| it.1));
    let is_version_9 = sections.any(|it| it.needs_version_9().is_some())
        || both.iter().any(|it| it.1.text().contains("peer.9.sh"));
    let old = both
        .into_iter()
        .find(|it| is_version_9 && it.1.text().contains("fence-peer.sh"))?;
    let problem = "is for DRBD 9, but uses a handler of DRBD 8: the wrong nodes can stay banned";
    Some((
        at(old),
        problem,
        "use `crm-fence-peer.9.sh` and `crm-unfence-peer.9.sh`",
    ))
}

fn hosts_with_disk(resource: &DrbdResource<'_, '_>) -> usize {
    let hosts = resource.section.sections("on");
    hosts
        .filter(|it| it.find("disk").is_none_or(|it| it.text() != "none"))
        .count()
}

/// Finds a quorum that the loss of any host ends. A diskless host can break a tie.
fn quorum(resource: &DrbdResource<'_, '_>) -> Option<Mistake> {
    let quorum = resource.option("quorum")?;
    resource.section.hosts()?;
    let hosts = resource.section.sections("on").count();
    let votes = match quorum.1.text() {
        "majority" => hosts / 2 + 1,
        "all" => hosts,
        number => number.parse().ok()?,
    };
    let (problem, help) = if hosts == 2 {
        (
            "needs quorum, but has only two hosts: when one fails, the other cannot be primary",
            "add a diskless third host, or use fencing instead of quorum",
        )
    } else if hosts > 2 && hosts_with_disk(resource) == hosts {
        (
            "needs all its hosts for quorum: when one fails, no other can be primary",
            "set `quorum majority`",
        )
    } else {
        return None;
    };
    (votes >= hosts).then_some((at(quorum), problem, help))
}
