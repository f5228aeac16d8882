//! Reports the combinations of variables that the role or pcs refuses.
//!
//! Sources: `tasks/shell_pcs/prepare_vars.yml` of the role, and `pcs/lib/corosync/constants.py` of pcs 0.11.5.

use super::command::value_named;
use super::diagnostics::Diagnostics;
use super::nodes::{Member, Nodes};
use super::scopes::Scope;
use crate::readers::draft::values::is_listed;
use crate::readers::yaml::Node;
use crate::text::quote_value;

const QUORUM_OPTIONS: &str =
    "auto_tie_breaker last_man_standing last_man_standing_window wait_for_all";
const TOTEM_OPTIONS: &str = "block_unlisted_ips consensus downcheck fail_recv_const heartbeat_failures_allowed hold join \
    max_messages max_network_delay merge miss_count_const send_join seqno_unchanged_const token token_coefficient \
    token_retransmit token_retransmits_before_loss_const window_size";

pub(super) fn report(scope: &Scope, nodes: &Nodes<'_>, diagnostics: &mut Diagnostics) {
    let options = |variable| scope.get(variable).map_or(&[][..], |it| it.list("options"));
    for (variable, known) in [("quorum", QUORUM_OPTIONS), ("totem", TOTEM_OPTIONS)] {
        let names = options(variable).iter().filter_map(|it| it.get("name"));
        for name in names.filter(|it| !it.is_unknown() && !is_listed(known, it.as_str())) {
            let problem = format!(
                "pcs has no {variable} option {}",
                quote_value(name.as_str())
            );
            let help = format!(
                "remove it, or write one of `{}`",
                known.replace(' ', "`, `")
            );
            diagnostics.fail(name.span, &problem, help);
        }
    }

    let has_sbd = scope
        .get("sbd_enabled")
        .is_some_and(|it| it.is_truthy() && !it.is_unknown());
    if !has_sbd || !nodes.are_complete {
        return;
    }

    let disks = |node: &Member<'_>| match node.get("sbd_devices") {
        Some(devices) if devices.is_unknown() => None,
        devices => Some(devices.map_or(0, |it| it.items().len())),
    };
    let first = nodes.members.first().and_then(disks);
    let differs = |node: &&Member<'_>| {
        first
            .zip(disks(node))
            .is_some_and(|(first, own)| first != own)
    };
    if let Some(node) = nodes.members.iter().find(differs) {
        let problem = "this node has another number of SBD disks than the first";
        diagnostics.fail(
            node.name.span,
            problem,
            "list the same disks in `sbd_devices` of each node",
        );
    }
    let has_arbiter = scope
        .get("quorum")
        .is_some_and(|it| it.get("device").is_some());
    if first == Some(0)
        && nodes.members.len().is_multiple_of(2)
        && !has_arbiter
        && let Some(off) =
            value_named(options("quorum"), "auto_tie_breaker").filter(|it| Node::as_str(it) == "0")
    {
        let problem = "SBD without a disk needs `auto_tie_breaker` for an even number of nodes";
        diagnostics.fail(off.span, problem, "remove the option");
    }
}
