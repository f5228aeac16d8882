//! The one remedy for each kind of node that is not online: lost, missing in `corosync.conf`, or remote.

use cib_model::cluster::NodeKind;
use cib_model::input::Companions;
use cib_model::internal::{Quorum, QuorumAid, cannot_join};
use cib_model::text::{quote_value, shell_word};
use cib_model::{Cluster, Version};

use crate::finding::Activation;
use crate::shared::quorum_advice::{two_node_advice, two_node_setting};

/// The first tested release whose controller forgets a removed node.
const FORGETS_NODES_SINCE: Version = Version::new(3, 0, 0);

/// Returns the advice for a node that is not online.
pub fn absent_node_advice(cluster: &Cluster<'_>, node: &str) -> String {
    let name = quote_value(node);
    let kind = cluster.node(node).map(|node| node.kind);
    if matches!(kind, Some(NodeKind::Remote | NodeKind::Guest)) {
        return format!(
            "start `pacemaker_remote` on {name}, and then run `crm_resource --cleanup --resource {}`",
            shell_word(node)
        );
    }

    if cannot_join(cluster, node) {
        return leftover_node_advice(cluster, node);
    }

    let otherwise = match expected_state(cluster, node) {
        Some("down") => "if it is gone for good,".to_owned(),
        _ => format!(
            "if it stays down, {}; if it is gone for good, then also",
            confirmation_advice(node)
        ),
    };
    format!(
        "start the cluster on {name} first; {otherwise} {}; finally, {}",
        removal_from_corosync(cluster),
        removal_from_pacemaker(cluster, node)
    )
}

/// Returns the advice for a node that is not online, and that `corosync.conf` lacks.
pub(crate) fn leftover_node_advice(cluster: &Cluster<'_>, node: &str) -> String {
    let removal = removal_from_pacemaker(cluster, node);
    // Without the confirmation, a lost node can return as unclean at the next failure, and block the recovery.
    match expected_state(cluster, node) {
        Some("member") => format!("{}; then {removal}", confirmation_advice(node)),
        _ => removal,
    }
}

/// Returns `member` for a lost node, `down` for one that has left or was fenced, and `None` for one never seen.
fn expected_state<'c>(cluster: &Cluster<'c>, node: &str) -> Option<&'c str> {
    let mut statuses = cluster.node_statuses().into_iter();
    let status = statuses.find(|status| status.name.eq_ignore_ascii_case(node))?;
    Some(status.state.expected.as_ref()?.as_str())
}

fn removal_from_pacemaker(cluster: &Cluster<'_>, node: &str) -> String {
    let advice = format!(
        "remove the node with `crm_node --force --remove {}`",
        shell_word(node)
    );
    if expected_state(cluster, node).is_some() && cluster.version < FORGETS_NODES_SINCE {
        return format!("{advice}, and again if Pacemaker lists it later");
    }
    advice
}

/// Returns the advice to tell Pacemaker that a node is off. It has a condition, so it is never offered as a command.
pub fn confirmation_advice(node: &str) -> String {
    format!(
        "make sure that {} is off, and only then run `stonith_admin --confirm {}` (if it is still on, its resources run twice, which can corrupt data)",
        quote_value(node),
        shell_word(node)
    )
}

/// Returns the advice to remove one voter from `corosync.conf`, with the votes that the other nodes then need.
fn removal_from_corosync(cluster: &Cluster<'_>) -> String {
    let quorum = Quorum::new(cluster, &Companions::default());
    let mut steps = vec!["remove it from `nodelist`"];
    let mut settings = Vec::new();
    if quorum.has_fixed_expected_votes() {
        steps.push("remove `expected_votes`");
    }
    match (quorum.voting_nodes(), quorum.aid()) {
        (2, Some(QuorumAid::TwoNode)) => steps.push("remove `two_node`"),
        (3, aid @ (None | Some(QuorumAid::TieBreaker))) => {
            if aid.is_some() {
                steps.push("remove `auto_tie_breaker`");
                settings.push("quorum.auto_tie_breaker");
            }
            steps.push(two_node_advice(cluster));
            settings.push(two_node_setting(cluster));
        }
        _ => {}
    }
    Activation::of(&settings).complete(&steps.join(", and "))
}
