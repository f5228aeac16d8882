//! Help texts for unusable input files, and for changes that a format cannot express.

use cib_model::text::suggest;

use crate::diagnostic::error::problem::Problem;
use crate::diagnostic::text::quoted_list;

pub(super) fn help(problem: &Problem) -> Option<String> {
    let help = match problem {
        Problem::OtherFile { help, .. } => help,
        Problem::Xml(_) | Problem::Corosync(_) => {
            "fix the file first: `cib-lint FILE` shows all errors"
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
            "pass the file that corosync reads, usually /etc/corosync/corosync.conf"
        }
        Problem::AmbiguousCharacter => {
            "use `--format patch`, or `--format xml` with `--output`, which keeps the encoding"
        }
        Problem::GuestNode(_) => "remove the guest node from the guests to fence",
        Problem::NoWords { .. } => {
            "use the format `patch`, `xml` or `configuration`: they can express every change"
        }
        Problem::NoDevices => {
            "create a specification from the libvirt domains with `cib-gen spec --discover URI`, or from the cluster nodes with `cib-gen spec --base FILE --uri URI`"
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
                others => format!(" (and {others} more)"),
            };
            format!(
                "fix the base first, or the cluster would reject the result: `cib-lint FILE` shows the error{others}"
            )
        }
        Problem::NoSuchNode { name, known } => unknown_node_help(
            name,
            known,
            "add it to `nodelist` in corosync.conf, which cib-gen reads with `--live` or `--corosync FILE`",
        ),
        Problem::NotInNodelist { name, known } => {
            unknown_node_help(name, known, "add it to `nodelist`")
        }
        Problem::ReversedGuest { node, domain } => {
            format!("put the node first: `{node}:{domain}`")
        }
        Problem::NotSaid { id, .. } => format!(
            "follow cib-lint's advice to fix `{id}` in the configuration, or write the specification by hand (see docs/cib-gen/specification.md)"
        ),
        _ => return None,
    })
}

/// Names the most likely reason why a guest is none of the `known` nodes. `if_new` is the step for a new node.
fn unknown_node_help(name: &str, known: &[String], if_new: &str) -> String {
    let host = |name: &str| {
        name.split('.')
            .next()
            .unwrap_or_default()
            .to_ascii_lowercase()
    };
    let letters = |name: &str| host(name).replace(|c: char| !c.is_alphabetic(), "");
    let number = |name: &str| {
        host(name)
            .replace(|c: char| !c.is_ascii_digit(), "")
            .parse::<u64>()
            .ok()
    };
    // `node3` is similar to `node1`, but another machine.
    let numbered_alike = known
        .iter()
        .map(String::as_str)
        .filter(|node| number(node) == number(name));

    // `web1.example.com`, `ct-web1`, `web1-vm`
    let is_part = |node: &&str| {
        format!("-{}-", host(name).replace('_', "-"))
            .contains(&format!("-{}-", host(node).replace('_', "-")))
    };
    if let Some(node) = numbered_alike
        .clone()
        .filter(is_part)
        .max_by_key(|node| node.len())
    {
        return format!("the node is `{node}`; if its domain is `{name}`, use `{node}:{name}`");
    }

    let nodes = quoted_list(known);
    match suggest(name, numbered_alike).filter(|_| name.len() > 2) {
        Some(node) => format!("did you mean `{node}`? The nodes are {nodes}"),
        None if known.iter().any(|node| letters(node) == letters(name)) => {
            format!("if the node is new, {if_new}; otherwise use an existing node: {nodes}")
        }
        None => format!(
            "if `{name}` is a domain, use `NODE:{name}`, where NODE is one of {nodes}; if the node is new, {if_new}"
        ),
    }
}

/// Returns help for an invalid CIB version number. Only a configuration change resets `num_updates` to 0.
fn version_help(name: &str, value: &str) -> &'static str {
    if name == "num_updates" && value.parse::<u64>().is_ok() {
        "change the cluster configuration to reset `num_updates` to 0; then save it again with `cibadmin --query`"
    } else {
        "save the cluster configuration again with `cibadmin --query`"
    }
}
