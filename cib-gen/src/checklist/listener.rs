//! Checklist items for the libvirt listener on a hypervisor: SSH, TLS or TCP.
//!
//! Sources: libvirt's docs/daemons.rst (socket activation, the daemons), docs/remote.rst (transports, certificates),
//! docs/uri.rst (`virt-ssh-helper` since 6.8, netcat before). Since libvirt 5.6, systemd holds the sockets of the daemons,
//! their own settings for listening have no effect, and `--listen` is an error (`src/remote/remote_daemon.c`).

use std::net::IpAddr;

use cib_model::facts;
use cib_model::internal::StableSort as _;

use super::item::Item;
use super::situation::{ChecklistInput, FIREWALL_CAPTION, Host};
use crate::agent::Agent;
use crate::diagnostic::text::quoted_alternatives;
use crate::probe::command::quoted;

/// libvirt's default path for the CA certificate, on client and server (docs/tlscerts.rst).
const CA: &str = "/etc/pki/CA/cacert.pem";
const SERVER: [&str; 2] = [
    "/etc/pki/libvirt/servercert.pem",
    "/etc/pki/libvirt/private/serverkey.pem",
];
/// The default paths of the client certificate and key.
const CLIENT: [&str; 2] = [
    "/etc/pki/libvirt/clientcert.pem",
    "/etc/pki/libvirt/private/clientkey.pem",
];

/// Returns the paths of the CA certificate, client certificate and key on a node. The URI's `pkipath` overrides their
/// folder (docs/uri.rst).
pub(super) fn client_tls_paths(host: &Host<'_>) -> [String; 3] {
    match host.uri_parameter("pkipath") {
        Some(folder) => ["cacert.pem", "clientcert.pem", "clientkey.pem"]
            .map(|file| format!("{}/{file}", folder.trim_end_matches('/'))),
        None => [CA, CLIENT[0], CLIENT[1]].map(str::to_owned),
    }
}

/// Returns a command that verifies a certificate against the CA. `virt-pki-validate` is unsuitable: it checks unneeded
/// files and wants the client key to be world-readable.
pub(super) fn verify_command(authority: &str, own: &str) -> String {
    format!(
        "openssl verify -CAfile {} {}",
        quoted(authority),
        quoted(own)
    )
}

pub(super) fn transport_items(host: &Host<'_>, input: &ChecklistInput<'_>) -> Vec<Item> {
    let transport = host.uri.transport_name();
    let mut items = match transport {
        "tls" => tls_items(host),
        "tcp" => tcp_items(host),
        _ => ssh_items(host),
    };
    items.extend(firewall_item(host, input));
    items
}

fn ssh_items(host: &Host<'_>) -> Vec<Item> {
    let port = host.port().unwrap_or(22);
    let user = host.user();
    let ports: Vec<_> = facts::libvirt_transports()
        .iter()
        .filter(|transport| matches!(transport.name, "tls" | "tcp"))
        .filter_map(|transport| Some(format!("`:{}`", transport.port?)))
        .collect();
    let listens =
        format!("sshd listens on port {port}, and libvirt on no port. No other port must be open.");
    let mut items = vec![Item::new(listens).verified_by(
        "ss -ltn",
        format!("`:{port}`, but neither {}", ports.join(" nor ")),
    )];
    if host.agent() == Agent::Virsh && host.hypervisor.uses_sudo() {
        let text = format!("`{user}` may run `virsh` with sudo, without a password prompt.");
        let rule = format!("{user} ALL=(root) NOPASSWD: /usr/bin/virsh\n");
        items.push(
            Item::new(text)
                .verified_by(
                    "sudo -n virsh list --all",
                    format!("a table, if `{user}` runs it"),
                )
                .with_file(
                    "Rule for sudoers, with the path of `virsh` on this host",
                    rule,
                ),
        );
    } else if user != "root" {
        let text = format!("`{user}` is in the group `libvirt` and may use libvirt.");
        items.push(Item::new(text).verified_by(
            format!("id -nG {}", quoted(user)),
            "`libvirt`, among others",
        ));
    }
    let login = if host.logs_in_by_password() {
        "with a password (`PasswordAuthentication yes`, and for root `PermitRootLogin yes`)"
    } else {
        "with a key (`PermitRootLogin prohibit-password` is sufficient for root)"
    };
    let text = format!("`{user}` can log in {login}, and the necessary programs are installed.");
    items.push(match host.agent() {
        Agent::Virsh => {
            Item::new(text).verified_by("command -v virsh bash", "two paths")
        }
        _ => Item::new(text).verified_by(
            "command -v virt-ssh-helper nc",
            "at least one path: `virt-ssh-helper` comes with libvirt 6.8 and later, `nc` is for older clients and hosts",
        ),
    });
    items
}

/// Returns the item for libvirt's listening socket, whose port is set in systemd.
fn socket_item(host: &Host<'_>, transport: &str) -> Item {
    let daemons = facts::libvirt_daemons().iter();
    // In the order of libvirt's documentation: the socket for separate daemons first.
    let mut names: Vec<_> = daemons
        .filter(|daemon| daemon.network)
        .map(|d| d.name)
        .collect();
    names.stable_sort_by_key(|name| *name == "libvirtd");
    let sockets: Vec<_> = names
        .iter()
        .map(|name| format!("{name}-{transport}.socket"))
        .collect();
    let text = format!(
        "systemd listens for libvirt with {}; the second one is for hosts where one daemon serves all drivers. With these sockets (libvirt 5.6 and later), `listen_{transport}` and `{transport}_port` have no effect. Remove `-l` and `--listen` from the arguments of the daemon: it refuses to start with them.",
        quoted_alternatives(&sockets)
    );
    let port = host.uri.port.as_ref().map_or_else(String::new, |port| {
        format!(
            " To set the port {0}, use `systemctl edit` and write `ListenStream=` and then `ListenStream={0}` under `[Socket]`.",
            port.text
        )
    });
    Item::new(text + &port).verified_by(
        format!("systemctl is-active {}", sockets.join(" ")),
        "`active` for one of them",
    )
}

fn tls_items(host: &Host<'_>) -> Vec<Item> {
    let name = host.name();
    let certificates = format!(
        "The host has its certificates: `{CA}`, `{}` for the name `{name}`, and the key `{}`, which only root can read. Without them, the daemon exits once its TLS socket is enabled.",
        SERVER[0], SERVER[1]
    );
    let mut command = verify_command(CA, SERVER[0]);
    // OpenSSL checks an address more strictly than libvirt.
    if name.parse::<IpAddr>().is_err() {
        let named = format!("verify -verify_hostname {} ", quoted(name));
        command = command.replacen("verify ", &named, 1);
    }
    let who = "Everyone with a certificate of this authority has root access here. Use the authority only for this purpose, or list the nodes in `tls_allowed_dn_list` in virtproxyd.conf or libvirtd.conf.";
    vec![
        Item::new(certificates).verified_by(command, "`OK`"),
        Item::new(who),
        socket_item(host, "tls"),
    ]
}

fn tcp_items(host: &Host<'_>) -> Vec<Item> {
    let text = "This network is isolated, because the connection is not encrypted. `+ssh` and `+tls` are safer.";
    let login = "`auth_tcp` in virtproxyd.conf or libvirtd.conf controls who may connect. The default `sasl` requires a SASL login. With `none`, everyone who can reach the port has root access here.";
    vec![Item::new(text), Item::new(login), socket_item(host, "tcp")]
}

fn firewall_item(host: &Host<'_>, input: &ChecklistInput<'_>) -> Option<Item> {
    let port = host.port()?;
    let text = format!(
        "The firewall accepts port {port} from the nodes, and from other machines only if they need it."
    );
    let rule = input.firewall_rules("tcp", &port.to_string());
    Some(Item::new(text).with_file(FIREWALL_CAPTION, rule))
}
