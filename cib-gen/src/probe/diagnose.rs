//! Translates the error messages of programs into a reason and advice.
//!
//! The messages were reproduced with virsh 9.0, OpenSSH 9.2, fence-agents 4.12 and fence-virt 4.12.

use cib_model::facts;
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::has_secret;

use super::Reply;
use crate::diagnostic::text::quoted_alternatives;
use crate::plan::Device;

/// A reason why this node cannot fence a guest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Obstacle {
    /// A description of the problem.
    pub says: String,
    /// The suggested fix, if known.
    pub help: Option<String>,
}

impl Obstacle {
    pub(super) fn new(says: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            says: says.into(),
            help: Some(help.into()),
        }
    }
}

/// The program through which a check connected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CheckKind {
    /// `virsh`, with the URI.
    Libvirt,
    /// `stonith`, which starts the agent of cluster-glue.
    Glue,
    /// `fence_virsh`, which logs in over ssh.
    Virsh,
    /// `fence_xvm` or `fence_virt`, which contact `fence_virtd`.
    Virtd,
    /// The agent that fences a hypervisor.
    Board,
}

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

/// The known error messages. The first match wins.
const KNOWN_ERRORS: &[KnownError] = &[
    KnownError {
        words: "Host key verification failed",
        says: "root's ssh does not know the host key",
        help: "as root on this node, connect once with ssh to the same host and port, compare the fingerprint, and answer yes",
    },
    KnownError {
        words: "Permission denied",
        says: "SSH login without a password is refused",
        help: "add root's public key of this node to `authorized_keys` there; the key must have no passphrase, because the cluster has no ssh-agent",
    },
    KnownError {
        words: "Cannot read CA certificate",
        says: "the TLS certificates are missing on this node",
        help: "copy them to /etc/pki/CA and /etc/pki/libvirt, as `cib-gen checklist` shows, or use `+ssh`",
    },
    KnownError {
        words: "ertificate",
        says: "a TLS certificate is missing or rejected",
        help: "check the certificates of this node and of the hypervisor with the commands from `cib-gen checklist`",
    },
    KnownError {
        words: "no connection driver available",
        says: "libvirt on the hypervisor does not support this driver",
        help: "correct the driver in the URI, or install the driver on the hypervisor",
    },
    KnownError {
        words: "Could not resolve hostname",
        says: "this node cannot resolve the host name",
        help: "add the host to /etc/hosts, or use its IP address: fencing must not depend on a name server",
    },
    KnownError {
        words: "Unable to resolve address",
        says: "this node cannot resolve the host name",
        help: "add the host to /etc/hosts, or use its IP address: fencing must not depend on a name server",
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
        words: "Failed to connect socket",
        says: "libvirt is not running on the host",
        help: "start libvirt there; `cib-gen checklist` names its sockets",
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
        says: "the SSH login fails",
        help: "as root on this node, `ssh -o BatchMode=yes` to the same host, user and port shows the reason",
    },
    KnownError {
        words: "password script or identity file",
        says: "neither a key nor a password is set",
        help: "add `parameters = { identity_file = \"/root/.ssh/id_ed25519\" }` to the hypervisor, or `?keyfile=` to its URI",
    },
    KnownError {
        words: "Identity file",
        says: "this node does not have the `identity_file`",
        help: "copy the key to every node, readable only by root",
    },
    KnownError {
        words: "existing name/UUID",
        says: "`virsh` on the hypervisor does not find the domain",
        help: "check the name of the domain; the agent runs `virsh` without a URI, so `uri_default` in /etc/libvirt/libvirt.conf of the hypervisor may be missing",
    },
    KnownError {
        words: "Invalid key file",
        says: "this node does not have the key of `fence_virtd`",
        help: "copy the key of `fence_virtd` from the hypervisor to the same path on every node",
    },
    KnownError {
        words: "Timed out waiting for response",
        says: "`fence_virtd` does not answer",
        help: "check that `fence_virtd` runs with the same key, and that the firewalls allow the multicast request and the connection back to the node",
    },
    KnownError {
        words: "Unable to connect to fence_virtd",
        says: "this node cannot connect to `fence_virtd`",
        help: "check that `fence_virtd` runs and listens on this address, and that the firewall allows the nodes",
    },
];

/// Explains why a check's program failed, and suggests a fix.
pub(super) fn diagnose_failure(
    reply: Option<&Reply>,
    kind: CheckKind,
    uri: &str,
    device: &Device,
) -> Obstacle {
    let agent = &device.agent;
    let subject = match kind {
        CheckKind::Libvirt => format!("`{uri}`"),
        CheckKind::Glue | CheckKind::Virsh | CheckKind::Virtd | CheckKind::Board => {
            format!("`{agent}`")
        }
    };
    match reply {
        None => Obstacle {
            says: format!("{subject} was not checked"),
            help: None,
        },
        Some(Reply::NotRun { reason }) => explain_missing_program(reason, kind, agent),
        Some(Reply::TimedOut { seconds }) => Obstacle::new(
            format!("{subject} does not answer within {seconds} seconds"),
            "connect from this node by hand: the host may be down, a firewall may drop the packets, or the service may hang",
        ),
        Some(Reply::Ended {
            code,
            stdout,
            stderr,
        }) => {
            // `fence_xvm` prints its errors to stdout.
            let said = &*redact_output(&format!("{stdout}\n{stderr}"), device);
            if kind == CheckKind::Libvirt && said.contains(REFUSED) {
                return explain_refused_connection(uri, said);
            }
            let mut known = KNOWN_ERRORS.iter();
            match known.find(|known| said.contains(known.words)) {
                Some(known) => Obstacle::new(format!("{} ({subject})", known.says), known.help),
                None => explain_unknown_failure(&subject, *code, said, kind),
            }
        }
    }
}

/// Redacts the device's secrets in the output, because some agents print the command that they ran.
fn redact_output(printed: &str, device: &Device) -> String {
    let parameters = device.parameters.iter();
    let secrets = parameters.filter_map(|own| Some((&own.name, own.value.as_deref()?)));
    let secrets = secrets.filter(|(name, value)| has_secret(name, value));
    let secrets = secrets.map(|(_, value)| value);
    let secrets = secrets.filter(|secret| !secret.is_empty());
    secrets.fold(printed.to_owned(), |text, secret| {
        text.replace(secret, "****")
    })
}

fn explain_missing_program(reason: &str, kind: CheckKind, agent: &str) -> Obstacle {
    let (program, packages) = match kind {
        CheckKind::Libvirt => ("virsh", "`libvirt-clients` or `libvirt-client`".to_owned()),
        CheckKind::Glue => ("stonith", packages_with_agent(agent)),
        CheckKind::Virsh | CheckKind::Virtd => (agent, packages_with_agent(agent)),
        CheckKind::Board => (agent, "that contains the agent".to_owned()),
    };
    Obstacle::new(
        format!("`{program}` cannot run on this node: {reason}"),
        format!("on every node, install the package {packages}"),
    )
}

/// Returns the packages that contain an agent, joined by "or".
pub(crate) fn packages_with_agent(agent: &str) -> String {
    let packages: Vec<_> = facts::packages_of_agent(&format!("stonith:{agent}")).collect();
    quoted_alternatives(&packages)
}

/// Explains a refused connection. The service to start depends on the transport.
fn explain_refused_connection(uri: &str, said: &str) -> Obstacle {
    let parsed = LibvirtUri::parse(uri).ok();
    let transport = parsed.as_ref().map_or("", LibvirtUri::transport_name);
    let is_direct = parsed.as_ref().is_some_and(|uri| uri.direct().is_some());
    let help = if is_direct {
        "check that the host answers HTTPS, or correct the port".to_owned()
    } else if said.contains("ssh: ") || transport.contains("ssh") {
        "start `sshd` there, or correct the port".to_owned()
    } else {
        format!(
            "start `virtproxyd-{transport}.socket` or `libvirtd-{transport}.socket` there, or correct the port"
        )
    };
    Obstacle::new(format!("nothing listens on this port (`{uri}`)"), help)
}

/// Describes an unrecognized failure, quoting the program's last output line if it is useful.
fn explain_unknown_failure(
    subject: &str,
    code: Option<i32>,
    printed: &str,
    kind: CheckKind,
) -> Obstacle {
    let said: Vec<_> = printed
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect();
    let said = said.last().filter(|_| kind != CheckKind::Glue);
    let end = code.map_or("a signal".to_owned(), |code| format!("exit status {code}"));
    let says = match said {
        Some(said) => format!(
            "{subject} fails with {end}: {}",
            said.trim_start_matches("error: ")
        ),
        None => format!("{subject} fails with {end}"),
    };
    let help = match kind {
        CheckKind::Glue => {
            "run the command from `cib-gen checklist` by hand; the agent writes the reason to the system log"
        }
        CheckKind::Libvirt | CheckKind::Virsh | CheckKind::Virtd | CheckKind::Board => {
            "run the command from `cib-gen checklist` by hand"
        }
    };
    Obstacle::new(says, help)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::context::ClusterContext;
    use crate::generate::plan;
    use crate::spec::{Encryption, Spec};

    #[track_caller]
    fn diagnosis(uri: &str, stderr: &str) -> String {
        let spec = Spec::new(uri, ["a"], Encryption::Optional).unwrap();
        let plan = plan(&spec, &ClusterContext::default()).unwrap();
        let reply = Reply::Ended {
            code: Some(1),
            stdout: String::new(),
            stderr: stderr.to_owned(),
        };
        let obstacle = diagnose_failure(Some(&reply), CheckKind::Libvirt, uri, &plan.devices[0]);
        format!("{} / {}", obstacle.says, obstacle.help.unwrap())
    }

    #[test]
    fn advice_for_refused_connection_depends_on_transport() {
        let stderr = "error: unable to connect to server at 'h:16509': Connection refused";
        assert!(diagnosis("lxc+tcp://h/", stderr).contains("virtproxyd-tcp.socket"));
        assert!(diagnosis("lxc+tls://h/", stderr).contains("libvirtd-tls.socket"));
        let stderr = "error: Cannot recv data: ssh: connect to host h port 22: Connection refused: Connection reset by peer";
        assert!(diagnosis("lxc+ssh://h/", stderr).contains("`sshd`"));
    }

    #[test]
    fn redacts_secrets_in_agent_output() {
        let text = "[[hypervisor]]\nuri = \"qemu+ssh://h/system\"\nguests = [\"a\"]\n\
                    agent = \"fence_virsh\"\nparameters = { password = \"hunter2\" }\n";
        let spec = Spec::from_toml(text, Encryption::Required).unwrap();
        let plan = plan(&spec, &ClusterContext::default()).unwrap();
        let reply = Reply::Ended {
            code: Some(1),
            stdout: String::new(),
            stderr: "ERROR: failed: sshpass -p hunter2 ssh h".to_owned(),
        };
        let obstacle = diagnose_failure(
            Some(&reply),
            CheckKind::Virsh,
            "qemu+ssh://h/system",
            &plan.devices[0],
        );
        assert!(
            obstacle.says.ends_with("sshpass -p **** ssh h"),
            "{obstacle:?}"
        );
    }

    #[test]
    fn closed_socket_advises_running_ssh() {
        let stderr = "error: failed to connect to the hypervisor\nerror: internal error: client socket is closed\n";
        assert!(diagnosis("lxc+ssh://h/", stderr).contains("ssh -o BatchMode=yes"));
    }

    #[test]
    fn quotes_unknown_error_messages() {
        let text = diagnosis(
            "lxc+ssh://h/",
            "error: failed to connect\nerror: the moon is in the way\n",
        );
        assert!(
            text.contains("fails with exit status 1: the moon is in the way /"),
            "{text}"
        );
    }
}
