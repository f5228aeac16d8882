//! Translates the error messages of programs into a cause and a remedy.
//!
//! The messages are those of virsh 9.0, OpenSSH 9.2, fence-agents 4.12 and fence-virt 4.12.

use cib_model::facts;
use cib_model::libvirt::LibvirtUri;
use cib_model::text::{prose_list, quote_value};

use super::check::Check;
use super::command::{Query, Reply};
use super::obstacle::Obstacle;
use crate::text::phrases;

/// A known error message of a program, with its explanation.
struct KnownError {
    /// The substring that identifies the message.
    words: &'static str,
    /// The explanation. The URI or agent is appended in parentheses.
    says: &'static str,
    /// The suggested fix.
    help: &'static str,
}

const REFUSED: &str = "Connection refused";
/// The message of `virsh` if no libvirt daemon runs.
pub(super) const LIBVIRT_IS_DOWN: &str = "Failed to connect socket";
/// The message of `fence_virsh` for any error of `virsh`.
pub(super) const NO_SUCH_DOMAIN: &str = "existing name/UUID";
/// The message of `fence_redfish` for any HTTP error, such as 401 or 404.
pub(super) const NO_POWER_STATE: &str = "Unable to get PowerState";
const TIMED_OUT: &str = "Connection timed out";
/// `fence_virtd` ignores a request that is signed with another key, and does not answer while libvirt is down.
const VIRTD_IS_SILENT: &str = "compare the key file of this node with that of `fence_virtd`; check that `fence_virtd` runs, \
    that libvirt runs on the hypervisor, and that the firewalls allow the request and the connection back to the node";
const CHECK_REDFISH: &str =
    "check the user and the password, and that `systems_uri` names a system of this BMC";
const UNRESOLVED: &str = "this node cannot resolve the host name";
const AVOID_DNS: &str =
    "add the host to /etc/hosts, or use its IP address: fencing must not depend on a name server";
const NOTHING_LISTENS: &str = "nothing listens on this port";

/// The [`KNOWN_ERRORS`] that a missing key file causes. ssh skips such a file, and the login then fails.
const FAILED_LOGINS: [&str; 5] = [
    "Permission denied",
    "authentication failed",
    "client socket is closed",
    "Unable to connect/login",
    "Identity file",
];

/// The known error messages. The first match wins.
const KNOWN_ERRORS: &[KnownError] = &[
    KnownError {
        words: "No module named 'pacemaker",
        says: "Pacemaker runs this agent through `fence_legacy`, which lacks a Python module",
        help: "on every node, install the package `python3-pacemaker`",
    },
    KnownError {
        words: "No such file or directory: 'stonith'",
        says: "`stonith` is not installed on this node",
        help: "on every node, install the package `cluster-glue`",
    },
    KnownError {
        words: "REMOTE HOST IDENTIFICATION HAS CHANGED",
        says: "the SSH host key of the hypervisor has changed",
        help: "find out why; if the new key is genuine, replace the old one in root's `known_hosts` on every node",
    },
    KnownError {
        words: "Host key verification failed",
        says: "root's ssh does not know the host key",
        help: "as root on this node, connect once with ssh to the same host and port, compare the fingerprint, and answer yes",
    },
    KnownError {
        words: "-sock': Permission denied",
        says: "the user may not use libvirt on the host",
        help: "add the user to the group `libvirt` there, or log in as root",
    },
    KnownError {
        words: "Permission denied",
        says: "SSH login without a password is refused",
        help: "add root's public key of this node to `authorized_keys` there; the key must have no passphrase, because the cluster has no ssh-agent",
    },
    KnownError {
        words: "Cannot read CA certificate",
        says: "the TLS certificates are missing on this node",
        help: "copy them to /etc/pki/CA and /etc/pki/libvirt, or use `+ssh`",
    },
    KnownError {
        words: "ertificate",
        says: "a TLS certificate is missing or rejected",
        help: "check that the certificates of this node and of the host are valid, and that each side trusts the other",
    },
    KnownError {
        words: "no connection driver available",
        says: "libvirt on the hypervisor does not support this driver",
        help: "correct the driver in the URI, or install the driver on the hypervisor",
    },
    KnownError {
        words: "Could not resolve host",
        says: UNRESOLVED,
        help: AVOID_DNS,
    },
    KnownError {
        words: "Unable to resolve address",
        says: UNRESOLVED,
        help: AVOID_DNS,
    },
    KnownError {
        words: "Name or service not known",
        says: UNRESOLVED,
        help: AVOID_DNS,
    },
    KnownError {
        words: "Temporary failure in name resolution",
        says: UNRESOLVED,
        help: AVOID_DNS,
    },
    KnownError {
        words: "No route to host",
        says: "this node cannot reach the host",
        help: "check the network between this node and the host, and the firewall of the host",
    },
    KnownError {
        words: "Network is unreachable",
        says: "this node has no route to the host",
        help: "check the address, and `ip route` on this node",
    },
    KnownError {
        words: "not found: Input/output error",
        says: "the host lacks a program that libvirt starts over ssh",
        help: "install `nc`, or libvirt 6.8 or later with `virt-ssh-helper`, on the hypervisor",
    },
    KnownError {
        words: LIBVIRT_IS_DOWN,
        says: "libvirt is not running on the host",
        help: "start `libvirtd` there, or the daemon of the driver, such as `virtqemud`",
    },
    KnownError {
        words: "authentication failed",
        says: "libvirt requires a login that this node does not have",
        help: "use `+ssh` with a key, or create a SASL login for the node",
    },
    KnownError {
        words: "Failed to start SASL",
        says: "libvirt requires a login that this node does not have",
        help: "use `+ssh` with a key, or create a SASL login for the node",
    },
    // virsh reports only this if ssh exits before virsh has read its error message.
    KnownError {
        words: "client socket is closed",
        says: "the connection ends before libvirt answers",
        help: "check that `sshd` runs there; as root on this node, `ssh -o BatchMode=yes` to the same host, user and port shows the reason",
    },
    KnownError {
        words: "Unable to connect/login",
        says: "the agent cannot connect or log in",
        help: "check the address, the user, and the password or key; for a login over SSH, `ssh -o BatchMode=yes` as root on this node shows the reason",
    },
    KnownError {
        words: "password script or identity file",
        says: "neither a key nor a password is set",
        help: "set the parameter `identity_file` or `password` of the device",
    },
    KnownError {
        words: "Identity file",
        says: "this node does not have the `identity_file`",
        help: "copy the key to every node, readable only by root",
    },
    KnownError {
        words: NO_SUCH_DOMAIN,
        says: "`virsh` on the hypervisor does not find the domain, or libvirt is not running there",
        help: "check that libvirt runs, and the name of the domain; the agent runs `virsh` without a URI, so `uri_default` in /etc/libvirt/libvirt.conf of the hypervisor may be missing",
    },
    KnownError {
        words: "Invalid key file",
        says: "this node does not have the key of `fence_virtd`",
        help: "copy the key of `fence_virtd` from the hypervisor to the same path on every node",
    },
    KnownError {
        words: "Timed out waiting for response",
        says: "`fence_virtd` does not answer",
        help: VIRTD_IS_SILENT,
    },
    KnownError {
        words: "Invalid response to challenge",
        says: "`fence_virtd` has another key than this node",
        help: "copy the key of `fence_virtd` from the hypervisor to the same path on every node",
    },
    KnownError {
        words: "Unable to obtain correct plug status",
        says: "the agent gets no power state",
        help: "the device does not answer, refuses the login or lacks this plug: check the address, the user and the password",
    },
    KnownError {
        words: TIMED_OUT,
        says: "the connection times out",
        help: "check the address, and that no firewall drops the packets from this node",
    },
    KnownError {
        words: "Unable to connect to fence_virtd",
        says: "this node cannot connect to `fence_virtd`",
        help: "check that `fence_virtd` runs and listens on this address, and that the firewall allows the nodes",
    },
    KnownError {
        words: "Unknown response (-1)",
        says: "`fence_virtd` gives no valid answer",
        help: VIRTD_IS_SILENT,
    },
    KnownError {
        words: NO_POWER_STATE,
        says: "the Redfish service rejects the login, or does not have this system",
        help: CHECK_REDFISH,
    },
    // Without `systems_uri`, `fence_redfish` looks for the systems in the error response.
    KnownError {
        words: "KeyError: 'Members'",
        says: "the Redfish service rejects the login, or does not list its systems",
        help: CHECK_REDFISH,
    },
    // This comes last, because other messages include it as a detail.
    KnownError {
        words: REFUSED,
        says: NOTHING_LISTENS,
        help: "start the service on the device, or correct the address or the port",
    },
];

/// Explains why the command for a query failed.
pub(super) fn diagnose(check: &Check, query: Query, reply: &Reply) -> Obstacle {
    let mut obstacle = explain_reply(check, query, reply);
    // sudo waits at its password prompt, and the agent prints nothing about that.
    let is_timeout = matches!(reply, Reply::TimedOut(_)) || reply.contains(TIMED_OUT);
    let runs_sudo = check.uses_sudo && matches!(query, Query::Status | Query::List);
    if is_timeout
        && runs_sudo
        && let Some(help) = &mut obstacle.help
    {
        *help = format!(
            "check that sudo does not wait for a password: the user needs a `NOPASSWD` rule for the agent's command; otherwise, {help}"
        );
    }
    obstacle
}

fn explain_reply(check: &Check, query: Query, reply: &Reply) -> Obstacle {
    let is_virsh = matches!(query, Query::Domain | Query::Domains);
    let is_virtd = check.uses_virtd();
    let subject = match &check.libvirt_uri {
        Some(uri) if is_virsh => check.quote(uri),
        _ => quote_value(&check.agent),
    };
    match reply {
        Reply::Skipped(reason) => {
            Obstacle::not_checked(format!("{subject} has not answered: {reason}"))
        }
        Reply::NotRun(reason) if is_virsh => {
            missing_program("virsh", reason, "`libvirt-clients` or `libvirt-client`")
        }
        Reply::NotRun(reason) if check.is_of_cluster_glue() => missing_program(
            check.program(),
            reason,
            "`pacemaker`, in a build that supports cluster-glue",
        ),
        Reply::NotRun(reason) => {
            missing_program(&check.agent, reason, &packages_with_agent(&check.agent))
        }
        Reply::TimedOut(seconds) => Obstacle::failure(
            format!(
                "{subject} does not answer within {}",
                phrases::count(usize::try_from(*seconds).unwrap_or(usize::MAX), "second")
            ),
            if is_virtd {
                VIRTD_IS_SILENT
            } else if check.agent == "fence_virsh"
                && check.parameter(&["password", "passwd"]).is_some()
            {
                "connect from this node by hand: the password may be wrong, so that ssh asks again; or the host may be down, or a firewall may drop the packets"
            } else {
                "connect from this node by hand: the host may be down, a firewall may drop the packets, the login may wait for another password, or the service may hang"
            },
        ),
        // This is about the permissions in `fence_virt.conf`, not about SSH.
        Reply::Ended { .. } if is_virtd && reply.contains("Permission denied") => {
            Obstacle::failure(
                format!("`fence_virtd` denies this node access to the domain ({subject})"),
                "put both domains into one group in /etc/fence_virt.conf on the hypervisor",
            )
        }
        Reply::Ended {
            code,
            stdout,
            stderr,
        } => {
            let known = if is_virsh {
                explain_connection(check, reply, &subject)
            } else {
                explain_known_error(check, reply, &subject)
            };
            known.unwrap_or_else(|| {
                explain_unknown_failure(check, &subject, *code, &format!("{stdout}\n{stderr}"))
            })
        }
    }
}

/// Explains why `virsh` could not connect, if its message is known.
pub(super) fn explain_connection(check: &Check, reply: &Reply, subject: &str) -> Option<Obstacle> {
    // A stale socket of libvirt also refuses connections.
    if !reply.contains(REFUSED) || reply.contains(LIBVIRT_IS_DOWN) {
        return explain_known_error(check, reply, subject);
    }

    let parsed = LibvirtUri::parse(check.libvirt_uri.as_deref().unwrap_or_default()).ok();
    let transport = parsed.as_ref().map_or("", LibvirtUri::transport_name);
    let is_direct = parsed.as_ref().is_some_and(|uri| uri.direct().is_some());
    let help = if is_direct {
        "check that the host answers HTTPS, or correct the port".to_owned()
    } else if reply.contains("ssh: ") || transport.contains("ssh") {
        "start `sshd` there, or correct the port".to_owned()
    } else {
        let condition = if transport == "tls" {
            "has its certificates"
        } else {
            "requires a login"
        };
        format!(
            "find libvirt's port with `ss -ltnp` there, and correct the URI; if it has none, make sure that the daemon {condition}, \
             stop it, start `virtproxyd-{transport}.socket` or `libvirtd-{transport}.socket`, and start the daemon again"
        )
    };
    let message = format!("{NOTHING_LISTENS} ({subject})");
    Some(Obstacle::failure(message, help))
}

fn explain_known_error(check: &Check, reply: &Reply, subject: &str) -> Option<Obstacle> {
    let known = KNOWN_ERRORS
        .iter()
        .find(|known| reply.contains(known.words))?;
    if let Some(path) = &check.missing_key
        && FAILED_LOGINS.contains(&known.words)
    {
        return Some(Obstacle::failure(
            format!("key file {} does not exist on this node", check.quote(path)),
            "create the key on this node and authorize it on the host, or correct the path",
        ));
    }
    let message = format!("{} ({subject})", known.says);
    Some(Obstacle::failure(message, known.help))
}

fn missing_program(program: &str, reason: &str, packages: &str) -> Obstacle {
    let packages = if packages.is_empty() {
        "that contains the agent"
    } else {
        packages
    };
    Obstacle::failure(
        format!("{} cannot run on this node: {reason}", quote_value(program)),
        format!("on every node, install the package {packages}"),
    )
}

/// Returns the packages that contain a fence agent, joined by "or".
pub fn packages_with_agent(agent: &str) -> String {
    let name = format!("stonith:{agent}");
    prose_list(facts::packages_of_agent(&name).map(quote_value), "or")
}

/// Describes an unrecognized failure, with the last line of the output that tells something.
fn explain_unknown_failure(
    check: &Check,
    subject: &str,
    code: Option<i32>,
    printed: &str,
) -> Obstacle {
    let is_noise = |line: &&str| {
        // `fence_legacy` prints its command and the exit status around the output of the agent.
        line.starts_with("Performing: stonith")
            || line.starts_with("failed:  ")
            || line.is_empty()
            || line.contains("Please use '-h'")
            || line.contains("logd is not running")
    };
    let last = printed.lines().map(str::trim).rfind(|line| !is_noise(line));
    let end = code.map_or("a signal".to_owned(), |code| format!("exit status {code}"));
    let message = match last.and_then(|line| check.quotable(line)) {
        Some(line) => {
            // The agents in Python start each line with the time.
            let line = line.split_once("ERROR: ").map_or(&*line, |(_, rest)| rest);
            let line = without_object_addresses(line.trim_start_matches("error: "));
            let line = phrases::line(&line);
            format!("{subject} fails with {end}: {line}")
        }
        None => format!("{subject} fails with {end}"),
    };
    let help = "check the parameters of the device; the agent writes its errors to the system log";
    Obstacle::failure(message, help)
}

/// Removes the memory addresses that Python prints, as in `<Connection object at 0x7fa4>`. They change in each run.
fn without_object_addresses(line: &str) -> String {
    let mut parts = line.split(" object at 0x");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        text += " object";
        text += part.trim_start_matches(|c: char| c.is_ascii_hexdigit());
    }
    text
}

#[cfg(test)]
mod tests {
    use cib_model::{Cluster, SourceFile, parse};

    use super::*;

    /// Returns the cause and the remedy for a device with one parameter.
    fn diagnosis(agent: &str, (name, value): (&str, &str), query: Query, stderr: &str) -> String {
        let source = SourceFile::new(
            "cib.xml",
            format!(
                r#"<primitive id="f" class="stonith" type="{agent}"><instance_attributes id="p">
                     <nvpair id="n" name="{name}" value="{value}"/></instance_attributes></primitive>"#
            ),
        );
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let check = Check::new(&cluster, &cluster.fence_devices()[0], "a");
        let reply = Reply::Ended {
            code: Some(1),
            stdout: String::new(),
            stderr: stderr.to_owned(),
        };
        let obstacle = diagnose(&check, query, &reply);
        format!("{} / {}", obstacle.message, obstacle.help.unwrap())
    }

    fn of_virsh(uri: &str, stderr: &str) -> String {
        diagnosis(
            "external/libvirt",
            ("hypervisor_uri", uri),
            Query::Domain,
            stderr,
        )
    }

    #[test]
    fn advice_for_refused_connection_depends_on_transport() {
        let stderr = "error: unable to connect to server at 'h:16509': Connection refused";
        assert!(of_virsh("lxc+tcp://h/", stderr).contains("virtproxyd-tcp.socket"));
        assert!(of_virsh("lxc+tls://h/", stderr).contains("libvirtd-tls.socket"));
        let stderr = "error: Cannot recv data: ssh: connect to host h port 22: Connection refused: Connection reset by peer";
        assert!(of_virsh("lxc+ssh://h/", stderr).contains("`sshd`"));
    }

    #[test]
    fn redacts_secrets_in_agent_output() {
        let of = |parameter, stderr| diagnosis("fence_virsh", parameter, Query::Status, stderr);
        let text = of(
            ("password", "hunter2"),
            "ERROR: failed: sshpass -p hunter2 ssh h",
        );
        assert!(text.contains("sshpass -p ****"), "{text}");
        let escaped = of(("password", "hun@ter2"), "ERROR: no page /hun%40ter2/");
        assert!(escaped.contains("exit status 1 /"), "{escaped}");
        let quoted = of(
            ("password", "a1'b2"),
            r#"ERROR: ipmitool -P 'a1'"'"'b2' failed"#,
        );
        assert!(!quoted.contains("a1") && !quoted.contains("b2"), "{quoted}");
        let from_script = of(("password_script", "/bin/p"), "ERROR: hunter2 is wrong");
        assert!(from_script.contains("exit status 1 /"), "{from_script}");
    }

    #[test]
    fn closed_socket_advises_running_ssh() {
        let stderr = "error: failed to connect to the hypervisor\nerror: internal error: client socket is closed\n";
        assert!(of_virsh("lxc+ssh://h/", stderr).contains("ssh -o BatchMode=yes"));
    }

    #[test]
    fn quotes_unknown_error_messages() {
        let stderr = "error: failed to connect\nerror: the moon is in the way\n";
        let text = of_virsh("lxc+ssh://h/", stderr);
        assert!(
            text.contains("fails with exit status 1: the moon is in the way /"),
            "{text}"
        );
    }
}
