//! Help texts for unusable input files, and for changes that a format cannot express.

use crate::diagnostic::error::problem::Problem;
use crate::diagnostic::text::quoted_list;

pub(super) fn help(problem: &Problem) -> Option<String> {
    let help = match problem {
        Problem::OtherFile { help, .. } => help,
        Problem::Xml(_) | Problem::Corosync(_) => {
            "correct the file first: `cib-lint FILE` shows all mistakes"
        }
        Problem::NotWhole(_) => {
            "save the complete configuration: `cibadmin --query > FILE`, without `--scope`"
        }
        Problem::Masked => {
            "save the configuration on a node as root: `cibadmin --query > FILE`; reports hide secrets"
        }
        Problem::Namespace => "remove `xmlns` from `cib`",
        Problem::SectionTwice(_) => "keep one such section, inside `configuration`",
        Problem::Text => "remove the text: `cibadmin` can crash on it, and Pacemaker ignores it",
        Problem::Version { name, value, .. } => version_help(name, value),
        Problem::NotCorosync => {
            "name the file that corosync reads, usually /etc/corosync/corosync.conf"
        }
        Problem::GuestNode(_) => "remove the guest node from the specification",
        Problem::NoWords { .. } => {
            "use the format `patch`, `xml` or `configuration`: they can express every change"
        }
        Problem::NoDevices => {
            "write a specification of the guests in libvirt with `cib-gen spec --discover URI`"
        }
        other => return help_with_names(other),
    };
    Some(help.to_owned())
}

fn help_with_names(problem: &Problem) -> Option<String> {
    Some(match problem {
        Problem::Unread { help, .. } => help.clone(),
        Problem::Invalid { others, .. } => {
            let others = match others {
                0 => String::new(),
                others => format!(" ({others} more)"),
            };
            format!(
                "correct the base first, the cluster would reject the result: `cib-lint FILE` shows the mistake{others}"
            )
        }
        Problem::NoSuchNode { known, .. } => format!(
            "if the node is new, let it join the cluster, and run cib-gen again; otherwise use one of its nodes: {}",
            quoted_list(known)
        ),
        Problem::NotInNodelist { known, .. } => {
            format!("use one of its nodes: {}", quoted_list(known))
        }
        Problem::NotSaid { id, .. } => format!(
            "correct `{id}` in the configuration, or write the specification by hand: docs/cib-gen/specification.md shows one"
        ),
        _ => return None,
    })
}

/// Returns help for an invalid CIB version number. Only a configuration change resets `num_updates` to 0.
fn version_help(name: &str, value: &str) -> &'static str {
    if name == "num_updates" && value.parse::<u64>().is_ok() {
        "change the configuration of the cluster, which resets `num_updates` to 0, and save it again with `cibadmin --query`"
    } else {
        "save the configuration of the cluster again with `cibadmin --query`"
    }
}
