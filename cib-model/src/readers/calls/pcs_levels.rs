//! Lists the subcommands of pcs that the readers do not parse, so that an unknown one is not taken for a harmless one.
//!
//! Sources: `pcs/cluster.py`, `pcs/quorum.py` and `pcs/stonith.py` of pcs 0.9.169, and `pcs/cli/routing/` of 0.10.19 and 0.12.3.

use super::Effect;
use crate::readers::draft::values::is_listed;
use crate::text::suggest;

/// The words that lead to a level, and its subcommands in any release.
const LEVELS: [(&[&str], &str); 15] = [
    (
        &["cluster"],
        "auth authkey certkey cib cib-push cib-upgrade config corosync destroy disable edit enable kill link localnode \
         node pcsd-status quorum reload remote-node remove_nodes_from_cib rename report setup standby start status stop \
         sync token token-nodes uidgid unstandby verify",
    ),
    (&["cluster", "authkey"], "corosync"),
    (&["cluster", "config"], "show update uuid"),
    (&["cluster", "config", "uuid"], "generate"),
    (&["cluster", "link"], "add delete remove update"),
    (
        &["cluster", "node"],
        "add add-guest add-outside add-remote clear delete delete-guest delete-remote remove remove-guest remove-remote \
         rename-cib rename-corosync",
    ),
    (&["cluster", "reload"], "corosync"),
    (
        &["quorum"],
        "config device expected-votes status unblock update",
    ),
    (
        &["quorum", "device"],
        "add check_local_qnetd_certs delete heuristics remove setup_local_qnetd_certs status update",
    ),
    (&["quorum", "device", "heuristics"], "delete remove"),
    (&["stonith", "failcount"], "reset show"),
    (&["stonith", "history"], "cleanup show update"),
    (
        &["stonith", "sbd"],
        "config device disable enable local_config_in_json status watchdog",
    ),
    (&["stonith", "sbd", "device"], "message setup"),
    (&["stonith", "sbd", "watchdog"], "list list_json test"),
];

/// Returns [`Effect::Unknown`] if no release of pcs has the subcommand in these operands.
pub(super) fn unknown_subcommand(words: &[&str]) -> Option<Effect> {
    for (path, subcommands) in LEVELS {
        if let Some([word, ..]) = words.strip_prefix(path)
            && *word != "help"
            && !is_listed(subcommands, word)
        {
            return Some(Effect::Unknown {
                has_known_subcommand: true,
                suggestion: suggest(word, subcommands.split_whitespace()),
            });
        }
    }
    None
}
