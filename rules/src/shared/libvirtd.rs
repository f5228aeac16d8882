//! The steps that load the file of a libvirt daemon, and that open or close its ports.
//!
//! Under systemd, a socket unit holds the port, whatever the file says (libvirtd(8), "System socket activation").

use cib_model::Cluster;
use cib_model::libvirt::LibvirtdConf;

use crate::finding::Finding;

/// Returns the quoted name of the daemon that reads a file.
fn daemon(conf: &LibvirtdConf<'_>) -> String {
    match conf.daemon {
        Some(daemon) => format!("`{}`", daemon.name),
        None => "the libvirt daemon".to_owned(),
    }
}

/// Returns whether a client must log in over TCP.
pub(crate) fn has_tcp_login(conf: &LibvirtdConf<'_>) -> bool {
    conf.text("auth_tcp") == Some("sasl")
}

/// Returns whether any client may connect over TLS, with neither a certificate nor a password.
pub(crate) fn is_tls_open_to_all(conf: &LibvirtdConf<'_>) -> bool {
    conf.flag("tls_no_verify_certificate") == Some(true) && conf.text("auth_tls") == Some("none")
}

/// Returns whether a fence device connects to the daemon over TCP, or `None` if the input shows no device for it.
pub(crate) fn is_tcp_used(cluster: &Cluster<'_>, conf: &LibvirtdConf<'_>) -> Option<bool> {
    let uris = cluster.uris_to(conf)?;
    let uris = uris.all();
    (!uris.is_empty()).then(|| uris.iter().any(|uri| uri.goes_over("tcp")))
}

/// Returns the steps that open the socket for `tcp` or `tls`. systemd does not start a socket while its service runs.
pub(crate) fn opening_steps(conf: &LibvirtdConf<'_>, transport: &str) -> String {
    let steps = format!(
        "stop {}, enable and start `{}`, and start the daemon again",
        daemon(conf),
        conf.sockets(transport).join("` or `")
    );
    if transport == "tls" && is_tls_open_to_all(conf) {
        return format!(
            "first remove `tls_no_verify_certificate` and give each node a client certificate; then {steps}"
        );
    }
    steps
}

/// Returns the advice to close the TCP port, after moving the devices that use it to another transport.
pub(crate) fn closing_advice(cluster: &Cluster<'_>, conf: &LibvirtdConf<'_>) -> String {
    let switch = "use `+ssh` in `hypervisor_uri`, and check that `cib-lint fencing --live --probe` passes; only then";
    let first = match is_tcp_used(cluster, conf) {
        Some(true) => switch,
        // Other programs must not use a port without a login either.
        Some(false) if conf.text("auth_tcp") == Some("none") => "no fence device needs the port:",
        Some(false) => "unless other programs need the port,",
        None => &format!("if a fence device uses `+tcp`, {switch}"),
    };
    let login = match conf.text("auth_tcp") {
        Some("none") => "remove `auth_tcp`, ",
        _ => "",
    };
    format!(
        "{first} {login}set `listen_tcp = 0`, disable and stop `{}`, and restart {}",
        conf.sockets("tcp").join("` or `"),
        daemon(conf)
    )
}

impl Finding {
    /// Appends to the help the step that loads a change of this file.
    #[must_use]
    pub(crate) fn edits_daemon_conf(mut self, conf: &LibvirtdConf<'_>) -> Self {
        let step = format!("restart {}", daemon(conf));
        self.help = self.help.map(|help| help.then(step));
        self
    }
}
