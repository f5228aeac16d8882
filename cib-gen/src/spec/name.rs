//! Validates that node and domain names pass unchanged through Pacemaker, cluster-glue, a shell script and `virsh`.
//!
//! `external/libvirt` splits `hostlist` into shell words, and the fencer parses the agent's output like
//! `pcmk_host_list` (`lib/fencing/st_client.c`, `stonith__parse_targets`).

use cib_model::cluster::host_list_entries;

use crate::diagnostic::error::Problem;

/// The maximum length of a host name (RFC 1035), and of the file name that libvirt derives from a domain name.
const LONGEST: usize = 255;

const SEVERAL_NAMES: &str = "this is a list, not one name";
const ONE_FOR_EACH: &str =
    r#"list each guest separately: `["a", "b"]` in a specification, and `a b` on the command line"#;
const PLACEHOLDER: &str = "it is a placeholder";
const PADDED: &str = "the name starts or ends with a space";
const WITHOUT_SPACES: &str = "remove the space, as in `NODE:DOMAIN`";

/// Splits `node:domain` into the node and the optional domain.
pub(crate) fn split_node_and_domain(guest: &str) -> (&str, Option<&str>) {
    match guest.split_once(':') {
        Some((node, domain)) => (node, Some(domain)),
        None => (guest, None),
    }
}

/// Checks both names of a guest. A slip in writing `NODE:DOMAIN` is more likely than a name that really has such a character.
pub(super) fn check_guest(node: &str, domain: &str) -> Result<(), Problem> {
    let is_list = |name: &str| name.trim().contains([',', ';', ' ']);
    let (what, name, reason, help) = if node.contains('=') || node.contains("->") {
        (
            "node",
            node,
            "only a colon separates a node from its domain",
            "use `NODE:DOMAIN`",
        )
    } else if node == "NODE" {
        (
            "node",
            node,
            PLACEHOLDER,
            "replace it with the name that `crm_node --list` prints",
        )
    } else if domain == "DOMAIN" {
        (
            "domain",
            domain,
            PLACEHOLDER,
            "replace it with the name that `virsh list --all` prints",
        )
    } else if is_list(node) {
        ("node", node, SEVERAL_NAMES, ONE_FOR_EACH)
    } else if domain.contains([',', ';']) || (is_list(domain) && domain.contains(':')) {
        ("domain", domain, SEVERAL_NAMES, ONE_FOR_EACH)
    } else if node.trim() != node {
        ("node", node, PADDED, WITHOUT_SPACES)
    } else if domain.trim() != domain {
        ("domain", domain, PADDED, WITHOUT_SPACES)
    } else {
        return check_node(node).and_then(|()| check_domain(domain));
    };
    Err(name_problem(what, name, reason, help))
}

/// Checks that the fencer and the agent can find the node name in a host list.
pub(crate) fn check_node(name: &str) -> Result<(), Problem> {
    let entries = host_list_entries(name);
    let read_back = matches!(entries.as_slice(), [entry] if entry.host == name);
    let (reason, help) = if let Some(reason) = invalid_name_reason(name) {
        (
            reason,
            "use the name that `crm_node --list` prints; if it is the same, rename the node",
        )
    } else if ["on", "off"]
        .iter()
        .any(|word| name.eq_ignore_ascii_case(word))
    {
        (
            "the fencer reads this word as a state, not as a node",
            "rename the node",
        )
    } else if !read_back {
        (
            "the fencer skips lines with the words `invalid` and `variable`",
            "rename the node",
        )
    } else {
        return Ok(());
    };
    Err(name_problem("node", name, reason, help))
}

/// Checks that the agent can pass the domain to `virsh`, and that it is not a numeric id, which changes at each start.
pub(super) fn check_domain(name: &str) -> Result<(), Problem> {
    let (reason, help) = if name.is_empty() {
        let help = "add the domain after the colon, or remove the colon";
        ("the name is empty", help)
    } else if let Some(reason) = invalid_name_reason(name) {
        (reason, "refer to the domain by its UUID")
    } else if name.bytes().all(|byte| byte.is_ascii_digit()) {
        (
            "virsh reads a number as a domain ID, which changes on every start",
            "use `node:domain`, with the domain's name or UUID",
        )
    } else {
        return Ok(());
    };
    Err(name_problem("domain", name, reason, help))
}

fn invalid_name_reason(name: &str) -> Option<&'static str> {
    let fits = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-');
    if name.is_empty() {
        Some("the name is empty")
    } else if name.chars().any(char::is_whitespace) {
        Some("`hostlist` separates names by spaces")
    } else if name.contains(',') {
        Some("`hostlist` separates names by commas")
    } else if name.contains(':') {
        Some("a colon separates node and domain in `hostlist`")
    } else if name.contains(';') {
        Some("Pacemaker separates names by semicolons")
    } else if name.contains('=') {
        Some("Pacemaker separates names and plugs by equals signs")
    } else if !name.chars().all(fits) {
        Some("a name can contain only letters without accents, digits, `_`, `.` and `-`")
    } else if name.len() > LONGEST {
        Some("a name can have at most 255 characters")
    } else if name.starts_with('-') {
        Some("programs read a word that starts with `-` as an option")
    } else {
        None
    }
}

fn name_problem(
    what: &'static str,
    name: &str,
    reason: &'static str,
    help: &'static str,
) -> Problem {
    Problem::Name {
        what,
        name: name.to_owned(),
        reason,
        help,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejects_node_names_invalid_in_host_lists() {
        let bad = [
            "",
            "a b",
            "a,b",
            "a:b",
            "a;b",
            "a=b",
            "é",
            "a*",
            "-a",
            "on",
            "OFF",
            "my-variable",
            "invalid",
        ];

        for name in bad {
            assert!(check_node(name).is_err(), "{name}");
        }

        assert!(check_node(&"n".repeat(256)).is_err());
        assert_eq!(check_node(&"n".repeat(255)), Ok(()));
        for name in ["a", "node-1.example.org", "_x", "1", "once"] {
            assert_eq!(check_node(name), Ok(()), "{name}");
        }
    }

    #[test]
    fn domain_must_be_name_or_uuid() {
        for name in ["", "12", "a b", "a:b", "a$b", "-x"] {
            assert!(check_domain(name).is_err(), "{name}");
        }
        for name in ["vm-1", "on", "9d1bd1a5-3a3c-4b5e-8f0e-6a1f3c9d2b10", "Ünï"] {
            assert_eq!(check_domain(name).is_ok(), name.is_ascii(), "{name}");
        }
    }
}
