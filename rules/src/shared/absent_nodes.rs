//! The one remedy for each kind of node that is not online: lost, missing in `corosync.conf`, or remote.

use cib_model::cluster::{ClusterNode, NodeKind};
use cib_model::input::Companions;
use cib_model::internal::{
    Quorum, QuorumAid, cannot_join, corosync_nodes, is_blocked_by_wait_for_all, is_in_membership,
    lacks_quorum, voting_members,
};
use cib_model::text::{prose_list, quote_value, shell_word};
use cib_model::{Cluster, Version};

use crate::context::Context;
use crate::finding::{Help, with_activation};
use crate::shared::corosync::relies_on_watchdog;
use crate::shared::quorum_advice::{two_node_advice, two_node_setting};

/// The first tested release whose controller forgets a removed node.
pub const FORGETS_NODES_SINCE: Version = Version::new(3, 0, 0);

/// Returns the advice for a node that is not online.
pub fn absent_node_advice(cluster: &Cluster<'_>, node: &str) -> Help {
    let name = quote_value(node);
    let kind = cluster.node(node).map(|node| node.kind);
    if matches!(kind, Some(NodeKind::Remote | NodeKind::Guest)) {
        let cleanup = format!(
            "run `crm_resource --cleanup --resource {}`",
            shell_word(node)
        );
        return Help::from(format!("start `pacemaker_remote` on {name}")).then(cleanup);
    }

    if cannot_join(cluster, node) {
        return leftover_node_advice(cluster, node);
    }

    let start = start_advice(cluster, &[node]);
    if let Some(otherwise) = wait_for_all_advice(cluster) {
        return start.join("; ", otherwise);
    }

    let removal = removal_from_corosync(cluster, node)
        .join("; finally, ", removal_from_pacemaker(cluster, node))
        .only_if("if it is gone for good, ");
    if expected_state(cluster, node) == Some("down") {
        return start.join("; ", removal);
    }
    let condition = if lacks_quorum(cluster) {
        ""
    } else {
        "if it stays down, "
    };
    let confirmation = confirmation_advice(cluster, node);
    start
        .join("; ", format!("{condition}{confirmation}"))
        .join("; after that, ", removal)
}

/// Returns the advice to bring missing cluster nodes back.
pub(crate) fn start_advice(cluster: &Cluster<'_>, nodes: &[&str]) -> Help {
    match split_warning(cluster, nodes) {
        Some(warning) => {
            Help::from(warning).join("; ", "if the cluster is stopped there, start it")
        }
        None => format!("start the cluster on {} first", list_nodes(nodes)).into(),
    }
}

/// Returns the first step of any advice about missing nodes, if this partition has no quorum.
///
/// Such a partition cannot tell a node that is off from one that serves on the other side of a network split.
pub fn split_warning(cluster: &Cluster<'_>, nodes: &[&str]) -> Option<String> {
    let consoles = match nodes {
        [] => return None,
        [_] => "its console",
        _ => "their consoles",
    };
    lacks_quorum(cluster).then(|| {
        format!(
            "{} may still be running the services: first check {consoles} and the network",
            list_nodes(nodes)
        )
    })
}

/// Puts the [`split_warning`] before the advice about a node, if it applies.
pub(crate) fn after_split_warning(
    cluster: &Cluster<'_>,
    node: &str,
    advice: impl Into<Help>,
) -> Help {
    match split_warning(cluster, &[node]) {
        Some(warning) => Help::from(warning).join("; ", advice),
        None => advice.into(),
    }
}

fn list_nodes(nodes: &[&str]) -> String {
    prose_list(nodes.iter().map(|node| quote_value(node)), "and")
}

/// Returns the advice to continue without the nodes that `wait_for_all` waits for, if that blocks the cluster. It has a
/// condition, so it is never offered as a command, and must follow the [`split_warning`].
pub fn wait_for_all_advice(cluster: &Cluster<'_>) -> Option<Help> {
    const CANCEL: &str =
        "cancel `wait_for_all` with `corosync-cmapctl -s quorum.cancel_wait_for_all u8 1`";
    if !is_blocked_by_wait_for_all(cluster) {
        return None;
    }

    let (online, missing): (Vec<_>, Vec<_>) = voting_members(cluster)?
        .into_iter()
        .partition(|node| is_in_membership(cluster, &node.name));
    let here = quote_value(&online.first()?.name);
    let names = list_members(&missing);
    if missing.is_empty() {
        return None;
    }
    // Working fencing is not enough: after a split, it would reset the node that runs the services.
    let cancel =
        format!("only if you find {names} off and unable to start, {CANCEL} on {here} only");

    // Pacemaker does not fence a node that it believes to be down.
    let is_unclean = |node: &ClusterNode<'_>| {
        cluster.fences_unseen() && expected_state(cluster, &node.name) != Some("down")
    };
    let lacks_fencing =
        |node: &ClusterNode<'_>| cluster.fencing_of(node).verdict.can_be_fenced() == Some(false);
    let unclean = missing.iter().copied().filter(|node| is_unclean(node));
    let (unfenceable, fenced): (Vec<_>, Vec<_>) = unclean.partition(|node| lacks_fencing(node));
    // Watchdog fencing only assumes that a node without quorum has reset itself.
    let mut steps = Help::conditional(
        if fenced.len() == missing.len() && !relies_on_watchdog(cluster) {
            format!("{cancel}: Pacemaker then fences {names}")
        } else {
            format!("{cancel} (otherwise resources can run twice, which can corrupt data)")
        },
    );

    // No service starts while Pacemaker waits for a fencing that cannot succeed.
    if !unfenceable.is_empty() && cluster.fencing_enabled() != Some(false) {
        steps = steps.then(format!("run {}", list_confirmations(&unfenceable)));
    }
    // The reboot may start the node after all, so the user has to look again.
    if !fenced.is_empty() {
        steps = steps.join("; ", format!(
            "only if you find {} off after a failed attempt (a reboot fails if the node cannot start), run {}",
            list_members(&fenced),
            list_confirmations(&fenced)
        ));
    }
    Some(steps)
}

fn list_members(nodes: &[&ClusterNode<'_>]) -> String {
    prose_list(nodes.iter().map(|node| quote_value(&node.name)), "and")
}

fn list_confirmations(nodes: &[&ClusterNode<'_>]) -> String {
    let command =
        |node: &&ClusterNode<'_>| format!("`stonith_admin --confirm {}`", shell_word(&node.name));
    prose_list(nodes.iter().map(command), "and")
}

/// Returns the advice for a node that is not online, and that `corosync.conf` lacks.
pub(crate) fn leftover_node_advice(cluster: &Cluster<'_>, node: &str) -> Help {
    let mut removal = removal_from_pacemaker(cluster, node);
    let quorum = Quorum::new(cluster, &Companions::default());
    if returns_after_removal(cluster, node)
        && quorum
            .single_failures()
            .any(|(_, may_act)| may_act == Some(false))
    {
        let votes = "correct and load the votes, because restarting a node now would cause a loss of quorum";
        removal = Help::first(votes).then(removal);
    }

    // Without the confirmation, a lost node can return as unclean at the next failure, and block the recovery.
    if expected_state(cluster, node) != Some("member") {
        return removal;
    }
    let advice = Help::from(confirmation_advice(cluster, node)).then(removal);
    after_split_warning(cluster, node, advice)
}

/// Returns `member` for a lost node, `down` for one that has left or was fenced, and `None` for one never seen.
fn expected_state<'c>(cluster: &Cluster<'c>, node: &str) -> Option<&'c str> {
    let mut statuses = cluster.node_statuses().into_iter();
    let status = statuses.find(|status| status.name.eq_ignore_ascii_case(node))?;
    Some(status.state.expected.as_ref()?.as_str())
}

/// Returns whether the running controllers remember a node, and add it to the CIB again.
fn returns_after_removal(cluster: &Cluster<'_>, node: &str) -> bool {
    expected_state(cluster, node).is_some() && cluster.version < FORGETS_NODES_SINCE
}

fn removal_from_pacemaker(cluster: &Cluster<'_>, node: &str) -> Help {
    let advice = format!(
        "remove the node with `crm_node --force --remove {}`",
        shell_word(node)
    );
    if returns_after_removal(cluster, node) {
        let restart = "restart the cluster software on each remaining node in turn, which interrupts the services there";
        let reason = "without the restarts, the node reappears and blocks all services the next time the cluster starts";
        return Help::from(restart).join(", and then ", format!("{advice} ({reason})"));
    }
    advice.into()
}

/// Returns the advice to tell Pacemaker that a node is off. It has a condition, so it is never offered as a command.
pub fn confirmation_advice(cluster: &Cluster<'_>, node: &str) -> String {
    let name = quote_value(node);
    // With quorum, the user may power the node off. Without, it may be the one that serves.
    let condition = if lacks_quorum(cluster) {
        format!("only if you find {name} off,")
    } else {
        format!("make sure that {name} is off, and only then")
    };
    format!(
        "{condition} run `stonith_admin --confirm {}` (if it is still on, its resources run twice, which can corrupt data)",
        shell_word(node)
    )
}

/// Returns whether Pacemaker has no device for a node, and no watchdog instead.
pub(crate) fn lacks_device(cluster: &Cluster<'_>, node: &str) -> bool {
    cluster.has_device_for(node) == Some(false) && !cluster.has_watchdog()
}

/// Returns whether fencing is disabled, or a cluster node other than this one has no device. The verdicts are not known here.
fn lacks_fencing_without(cluster: &Cluster<'_>, node: &str) -> bool {
    let members = voting_members(cluster).unwrap_or_default();
    cluster.fencing_enabled() == Some(false)
        || members
            .iter()
            .any(|other| !other.is_named(node) && lacks_device(cluster, &other.name))
}

/// Returns the advice for a name that the CIB refers to, if `corosync.conf` has it for a node that has not joined yet.
pub(crate) fn new_node_advice(cx: &Context<'_>, name: &str) -> Option<String> {
    let mut listed = corosync_nodes(cx.companions).into_iter();
    let mut nodes = cx.cluster.nodes()?.iter();
    let is_new = listed.any(|(_, entry)| entry.value.eq_ignore_ascii_case(name))
        && !nodes.any(|node| node.is_namesake(name));
    is_new.then(|| {
        format!(
            "keep this if you are adding {}, which is in corosync.conf but has not joined; if that node was removed, remove it from both files",
            quote_value(name)
        )
    })
}

/// Returns the advice to remove one voter from `corosync.conf`, with the votes that the other nodes then need.
fn removal_from_corosync(cluster: &Cluster<'_>, node: &str) -> Help {
    let quorum = Quorum::new(cluster, &Companions::default());
    let for_two_nodes = two_node_advice(cluster);
    let mut steps = vec!["remove it from `nodelist`"];
    let mut settings = Vec::new();
    if quorum.has_fixed_expected_votes() {
        steps.push("remove `expected_votes`");
    }
    match (quorum.voting_nodes(), quorum.aid()) {
        (2, Some(QuorumAid::TwoNode)) => {
            steps.push("remove `two_node`");
            settings.push("quorum.two_node");
        }
        (3, aid @ (None | Some(QuorumAid::TieBreaker))) => {
            if aid.is_some() {
                steps.push("remove `auto_tie_breaker`");
                settings.push("quorum.auto_tie_breaker");
            }
            if !relies_on_watchdog(cluster) && lacks_fencing_without(cluster, node) {
                steps.insert(0, "first make fencing work for the other two nodes");
            }
            steps.push(&for_two_nodes);
            settings.push(two_node_setting(cluster));
        }
        _ => {}
    }
    with_activation(steps.join(", and "), cluster, &settings)
}
