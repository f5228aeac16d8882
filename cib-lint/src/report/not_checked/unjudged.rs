//! Creates `not_checked` entries for checks that a readable configuration has too little information for.

use std::collections::BTreeSet;

use cib_model::cib::Setting;
use cib_model::cluster::{Membership, NodeKind, NodeStatus, ResolvedPrimitive};
use cib_model::facts::{self, Platform};
use cib_model::input::{Companions, FileId, HostFiles, Translation};
use cib_model::internal::{
    Quorum, assumes_current_glib, assumption, depends_on_time_zone, fencing_members,
    hides_set_order, lacks_quorum, lacks_sbd_devices, status_line,
};
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_model::value::DateTime;
use cib_model::{Cluster, Parsed, SourceFile};

use super::{Cause, NotChecked, Topic};

/// The maximum number of names in a message. The rest is counted.
pub(super) const MAX_NAMES: usize = 3;

/// The way to get a CIB of which ACLs hide nothing.
pub(crate) const UNFILTERED_USER: &str =
    "run as root, or as a user whose roles read `/cib` and deny nothing";

/// Returns an entry if there are fence devices, but no list of nodes to compare their targets with.
pub(crate) fn nodes(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    if cluster.nodes().is_some() || cluster.fence_devices().is_empty() {
        return None;
    }
    let mut message =
        "whether every node can be fenced, because the nodes are not listed".to_owned();
    if let Some(members) = fencing_members(cluster) {
        let names = members.iter().map(|node| node.name.to_string()).collect();
        message = format!("{message} (assumed: {})", list(&names));
    }
    let help = "check the output of `cibadmin --query`";
    Some(entry(file, cluster, Cause::Nodes, message, help))
}

/// Returns an entry for what the checks assume because pcs does not print it.
pub(crate) fn assumed(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let message = assumption(cluster.parsed())?.to_owned();
    let help = "`cibadmin --query` shows all";
    Some(entry(file, cluster, Cause::Assumed, message, help))
}

/// Returns an entry for verdicts that apply only after the maintenance of the cluster.
pub(crate) fn maintenance(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    cluster.switched_on("maintenance-mode")?;
    let message = "the maintenance mode has ended: until then, no node is fenced".to_owned();
    let help = "check again afterwards";
    Some(entry(file, cluster, Cause::Assumed, message, help).about(Topic::Options))
}

/// Returns an entry for verdicts that apply only after the cluster has regained quorum.
pub(crate) fn lost_quorum(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let message = if cluster.node_statuses().is_empty() {
        "the present state, in which corosync has no quorum"
    } else {
        "the status section, in which the cluster has no quorum"
    };
    let help = "see why with `cib-lint status`";
    lacks_quorum(cluster)
        .then(|| entry(file, cluster, Cause::Status, message.to_owned(), help).about(Topic::Quorum))
}

/// Returns an entry for a pair whose verdicts rest on `two_node`.
pub(crate) fn two_node(
    file: &str,
    cluster: &Cluster<'_>,
    companions: &Companions<'_>,
) -> Option<NotChecked> {
    let aid = Quorum::new(cluster, companions).assumed_aid()?;
    let message = format!("either node has quorum alone, with {aid}");
    let help = "also pass corosync.conf";
    Some(entry(file, cluster, Cause::Assumed, message, help).about(Topic::Quorum))
}

/// Returns the entry for a simulation that counts the votes without `corosync.conf`.
pub(crate) fn equal_votes(cluster: &Cluster<'_>) -> NotChecked {
    let file = cluster.parsed().source.name();
    let message = "each node has one vote".to_owned();
    entry(
        file,
        cluster,
        Cause::Assumed,
        message,
        "also pass corosync.conf",
    )
    .about(Topic::Quorum)
}

/// Returns an entry if ACLs may have removed parts of the CIB.
pub(crate) fn filtered(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let message = "the parts of the CIB that ACLs may hide from this user";
    cluster.is_filtered().then(|| {
        entry(
            file,
            cluster,
            Cause::Excerpt,
            message.to_owned(),
            UNFILTERED_USER,
        )
        .about(Topic::Filtered)
    })
}

/// Returns an entry if a rule with a date has another result on nodes that do not use UTC.
pub(crate) fn time_zone(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let message =
        "the nodes use UTC; in another time zone, a rule with a date has another result now";
    let help = "give their local time to --now, without an offset";
    depends_on_time_zone(cluster)
        .then(|| entry(file, cluster, Cause::Assumed, message.to_owned(), help))
}

/// Returns an entry for the devices that work only if the fencer sends `plug` after `port`, on an unknown system.
pub(crate) fn plug_order(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let devices = cluster.fence_devices().iter();
    let names: BTreeSet<_> = devices
        .filter(|device| assumes_current_glib(cluster, device))
        .map(|device| device.id().to_owned())
        .collect();
    if names.is_empty() {
        return None;
    }

    let message = format!(
        "the nodes have GLib 2.60 or later, unlike Enterprise Linux 8: otherwise, the node name can override the `plug` of {}",
        list(&names)
    );
    let help = "use `cib-lint --platform`, or move the plug into `pcmk_host_map`";
    Some(entry(file, cluster, Cause::Assumed, message, help).about(Topic::Fencing))
}

/// Returns an entry for the `fence_sbd` devices that work only with a new agent, on an unknown system.
pub(crate) fn sbd_devices(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let devices = cluster.fence_devices().iter();
    let names: BTreeSet<_> = devices
        .filter(|device| lacks_sbd_devices(cluster, &device.resource).is_none())
        .map(|device| device.id().to_owned())
        .collect();
    if names.is_empty() {
        return None;
    }

    let message = format!(
        "`fence_sbd` reads `SBD_DEVICE`, as in fence-agents 4.17 and on SLES 16: otherwise, {} cannot fence without `devices`",
        list(&names)
    );
    let help = "set `devices`, or check with `cib-lint --installed-agents` on a node";
    Some(entry(file, cluster, Cause::Assumed, message, help).about(Topic::Fencing))
}

/// Returns an entry for the nodes whose fencing the configuration leaves open.
pub(crate) fn fencing(
    file: &str,
    cluster: &Cluster<'_>,
    names: &BTreeSet<String>,
    reason: &str,
    help: &str,
) -> Option<NotChecked> {
    // Without any resource, the file is not about fencing.
    if cluster.resources().is_empty() || names.is_empty() {
        return None;
    }
    let message = format!("whether {} can be fenced, because {reason}", list(names));
    Some(entry(file, cluster, Cause::Nodes, message, help).about(Topic::Fencing))
}

/// Returns an entry for the nodes that only `corosync.conf` has.
pub(crate) fn unseen_nodes(
    file: &str,
    cluster: &Cluster<'_>,
    companions: &Companions<'_>,
) -> Option<NotChecked> {
    let nodes = cluster.fencing_nodes().unwrap_or_default();
    let mut names = BTreeSet::new();
    for conf in &companions.corosync {
        for member in conf.members() {
            if let Some(name) = member.name()
                && !nodes.iter().any(|node| node.is_named(name.value))
            {
                names.insert(name.value.to_owned());
            }
        }
    }

    let message = format!(
        "the fencing of {}, which only corosync.conf lists",
        list(&names)
    );
    (!names.is_empty()).then(|| {
        entry(
            file,
            cluster,
            Cause::Nodes,
            message,
            "use the same nodes in both files",
        )
    })
}

/// Returns an entry if a script defines resources, but may be only a part of their configuration.
pub(crate) fn script(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let groups = [
        (cluster.knows_resources(), "resources"),
        (
            cluster.knows_resources() || cluster.knows_fence_devices(),
            "fence devices",
        ),
        (cluster.knows_options(), "options"),
        (cluster.knows_constraints(), "constraints"),
    ];
    let groups: Vec<_> = groups.iter().filter(|it| !it.0).map(|it| it.1).collect();
    (cluster.parsed().is_script && !cluster.resources().is_empty() && !groups.is_empty()).then(
        || {
            let message = format!(
                "whether {} are missing, because the rest of the cluster may be defined elsewhere",
                prose_list(groups.iter().copied(), "or")
            );
            let help = "check the output of `cibadmin --query`";
            entry(file, cluster, Cause::Excerpt, message, help).about(Topic::Remainder)
        },
    )
}

/// Returns an entry if a script or play that sets up a cluster leaves its fencing to a later step.
pub(crate) fn bare_setup(source: &SourceFile, parsed: &Parsed<'_>) -> Option<NotChecked> {
    parsed.cib.resources().next().is_none().then(|| NotChecked {
        help: Some("check the output of `cibadmin --query`".to_owned()),
        ..NotChecked::new(
            Cause::Excerpt,
            source.name(),
            "the fencing of the new cluster, for which the file defines no device",
        )
        .about(Topic::Fencing)
    })
}

/// Returns an entry for several orders or colocations without any resource, in which loops and conflicts are not found.
pub(crate) fn constraints(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    let lacks_resources = !cluster.knows_resources() && cluster.resources().is_empty();
    (lacks_resources && cluster.cib.orders().count() + cluster.cib.colocations().count() > 1).then(
        || {
            let message = "loops and conflicts between the constraints, because their resources \
                           are not defined";
            entry(
                file,
                cluster,
                Cause::Excerpt,
                message.to_owned(),
                "check the output of `cibadmin --query`",
            )
            .about(Topic::Constraints)
        },
    )
}

/// Returns an entry if the order within a set of resources is not known.
pub(crate) fn set_order(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    hides_set_order(cluster.parsed()).then(|| {
        let message =
            "the order of resources, because pcs 0.11.6 to 0.12.2 sort the members of a set";
        let help = "check the output of `cibadmin --query`";
        entry(file, cluster, Cause::Excerpt, message.to_owned(), help).about(Topic::Constraints)
    })
}

/// Returns an entry if a script sets cluster options or parameters of fence devices to values that are not known.
pub(crate) fn variables(file: &str, cluster: &Cluster<'_>) -> Option<NotChecked> {
    if !cluster.parsed().is_script {
        return None;
    }

    let mut settings: Vec<_> = facts::cluster_options()
        .iter()
        .filter_map(|option| cluster.option(option.name))
        .collect();

    for device in cluster.fence_devices() {
        settings.extend(
            device
                .parameters()
                .iter()
                .filter(|setting| !facts::is_secret(setting.name)),
        );
    }

    let names: BTreeSet<_> = settings
        .into_iter()
        .filter(Setting::is_hidden)
        .map(|setting| setting.name.to_owned())
        .collect();
    let message = format!("the value of {}, which a variable decides", list(&names));
    (!names.is_empty()).then(|| {
        entry(
            file,
            cluster,
            Cause::Excerpt,
            message,
            "check the output of `cibadmin --query`",
        )
        .about(Topic::Options)
    })
}

/// Returns an entry for the calls of a script that act on the running cluster.
pub(crate) fn operations(source: &SourceFile, translation: &Translation) -> Option<NotChecked> {
    // A new cluster has no services to disturb.
    if translation.sets_up_cluster() {
        return None;
    }

    let calls = translation.operations();
    let lines: BTreeSet<_> = calls
        .iter()
        .map(|span| source.position(span.start()).line)
        .collect();
    let noun = if lines.len() == 1 { "line" } else { "lines" };
    let message = format!(
        "the effect of {noun} {} on the running cluster",
        truncated_list(lines.iter().map(u32::to_string), MAX_NAMES)
    );
    (!lines.is_empty()).then(|| NotChecked {
        help: Some("simulate these commands, as a script, with `cib-lint diff`".to_owned()),
        ..NotChecked::new(Cause::Excerpt, source.name(), message).about(Topic::Operations)
    })
}

/// Returns an entry if a text quotes the output of `pcs status` or a similar command.
pub(crate) fn status_text(source: &SourceFile) -> Option<NotChecked> {
    let message = format!(
        "the status output around line {}",
        status_line(source.text())?
    );
    Some(NotChecked {
        help: Some("run `cib-lint status` on the output of `cibadmin --query`".to_owned()),
        ..NotChecked::new(Cause::Status, source.name(), message)
    })
}

/// Returns the entry for a CIB that was taken from a terminal session.
pub(crate) fn session(file: &str) -> NotChecked {
    NotChecked::new(Cause::Excerpt, file, "the terminal session around the XML")
        .about(Topic::QuotedFile)
}

/// Returns an entry for the agents that the target of an upgrade may or may not ship.
pub(crate) fn unlisted_agents(
    file: &str,
    cluster: &Cluster<'_>,
    platform: &Platform,
) -> Option<NotChecked> {
    let names = cib_model::internal::unlisted_agents(cluster, platform);
    let quoted = prose_list(names.iter().map(|name| quote_value(name)), "and");
    let message = format!("whether {} has {quoted}", platform.title);
    let help = "look for packages before the upgrade";
    (!names.is_empty())
        .then(|| entry(file, cluster, Cause::Agent, message, help).about(Topic::Upgrade))
}

/// Returns the entries for the templates and excerpts of related files, which were read from `sources`.
pub(crate) fn templates(
    sources: &[SourceFile],
    companions: &Companions<'_>,
    hosts: &HostFiles<'_>,
) -> Vec<NotChecked> {
    const COROSYNC: &str =
        "how the settings of corosync fit together, because some are left out or computed";
    const HOST: &str = "the settings of a template with conditions or loops are not checked";
    const QUOTED: &str = "the libvirt, DRBD or SBD settings in it are not checked";
    let excerpts = companions
        .corosync
        .iter()
        .filter(|conf| conf.is_excerpt())
        .map(|conf| (conf.file, Cause::Excerpt, Topic::Template, COROSYNC));
    let templates = hosts
        .templates
        .iter()
        .map(|file| (*file, Cause::Partial, Topic::Template, HOST));
    let quotes_host_file = |source: &SourceFile| {
        let mut markers = ["meta-disk ", "after-sb-0pri ", "SBD_DEVICE=", "auth_tcp"].iter();
        Translation::reads(source) && markers.any(|it| source.text().contains(it))
    };
    let quoting = sources
        .iter()
        .enumerate()
        .filter(|(_, source)| quotes_host_file(source));
    let quoting = quoting.map(|(at, _)| {
        (
            FileId::Companion(at),
            Cause::Partial,
            Topic::QuotedFile,
            QUOTED,
        )
    });
    let templates = templates.chain(quoting);
    let entries =
        excerpts
            .chain(templates)
            .filter_map(|(file, cause, topic, message)| match file {
                FileId::Companion(index) => Some(NotChecked {
                    help: Some("check the file from a node".to_owned()),
                    ..NotChecked::new(cause, sources.get(index)?.name(), message).about(topic)
                }),
                FileId::Cib => None,
            });
    let mut entries: Vec<_> = entries.collect();
    entries.dedup();
    entries
}

/// Returns an entry if resources of these agent classes use agents without known metadata.
pub(crate) fn agents(file: &str, cluster: &Cluster<'_>, classes: &[&str]) -> Option<NotChecked> {
    let primitives = cluster.primitives().iter();
    let unknown = primitives.filter(|primitive| {
        primitive.known_agent().is_none()
            && primitive.agent().is_some()
            && classes.contains(&primitive.class())
    });
    let names: BTreeSet<_> = unknown.map(ResolvedPrimitive::agent_name).collect();
    let noun = match names.len() {
        0 => return None,
        1 => "agent",
        _ => "agents",
    };
    let message = format!("the parameters of the unknown {noun} {}", list(&names));
    let help = "run `cib-lint --installed-agents` on a node, or use `--agents DIR`";
    Some(entry(file, cluster, Cause::Agent, message, help))
}

/// Returns an entry if the status section reports failed resources or lost nodes.
pub(crate) fn status(
    file: &str,
    cluster: &Cluster<'_>,
    now: Option<DateTime>,
) -> Option<NotChecked> {
    let histories = cluster.histories();
    let failed = histories.iter().filter(|history| {
        !cluster.failures_of(history, now).is_empty() && cluster.is_configured(history)
    });
    let nodes = cluster.node_statuses().into_iter();
    let lost = nodes.filter(|node| matches!(cluster.membership(node), Membership::Unclean(_)));
    let names: BTreeSet<_> = failed
        .map(|it| it.id)
        .chain(lost.map(|node| node.name))
        .map(str::to_owned)
        .collect();
    (!names.is_empty()).then(|| {
        let message = format!("the status section, with failures of {}", list(&names));
        let help = "see what is down and why with `cib-lint status`";
        entry(file, cluster, Cause::Status, message, help).about(Topic::Failures)
    })
}

/// Returns the cluster nodes and remote nodes that are offline while others run. The checks assume that they are back.
pub(crate) fn offline_nodes(cluster: &Cluster<'_>) -> BTreeSet<String> {
    let statuses = cluster.node_statuses();
    let mut names = BTreeSet::new();
    if !statuses.iter().any(NodeStatus::is_member) {
        return names;
    }
    for status in &statuses {
        let kind = cluster.node(status.name).map(|node| node.kind);
        if matches!(kind, Some(NodeKind::Member | NodeKind::Remote))
            && cluster.membership(status) == Membership::Offline
        {
            let mut name = status.name.to_owned();
            cluster.secrets().hide_in_value(&mut name);
            names.insert(name);
        }
    }
    names
}

/// Returns a clause about the part of a status section that the checks of the configuration disregard.
pub(crate) fn status_caveat(entries: &[NotChecked], offline: &BTreeSet<String>) -> Option<String> {
    let fact = if entries.iter().any(|entry| entry.topic == Topic::Failures) {
        "the status section has failures".to_owned()
    } else {
        match offline.len() {
            0 => return None,
            1 => format!("{} is offline", list(offline)),
            _ => format!("{} are offline", list(offline)),
        }
    };
    Some(format!("{fact} (see `cib-lint status`)"))
}

fn entry(
    file: &str,
    cluster: &Cluster<'_>,
    cause: Cause,
    mut message: String,
    help: &str,
) -> NotChecked {
    cluster.secrets().hide_in_message(&mut message);
    NotChecked {
        help: Some(help.to_owned()),
        ..NotChecked::new(cause, file, message)
    }
}

/// Formats "`a` and `b`", or "`a`, `b`, `c` and 2 more".
pub(crate) fn list(names: &BTreeSet<String>) -> String {
    let quoted = names.iter().map(|name| quote_value(name));
    if names.len() <= MAX_NAMES {
        return prose_list(quoted, "and");
    }
    truncated_list(quoted, MAX_NAMES)
}
