//! The steps that load the file of a libvirt daemon, and that open or close its ports.
//!
//! Under systemd, a socket unit holds the port, whatever the file says (libvirtd(8), "System socket activation"). No file
//! shows how the daemon is started, so each help must work both with these sockets and with `--listen`.

use cib_model::cluster::HypervisorUri;
use cib_model::libvirt::{DaemonValue, LibvirtdConf};
use cib_model::{Cluster, facts};

use crate::finding::{Finding, Help};

/// The step before a TLS port is opened. The daemon reads its certificates when it starts.
const CERTIFICATES: &str = "make sure that the hypervisor and each node have certificates (without them, the daemon exits, which also breaks `+ssh`)";

/// Returns the quoted name of the daemon that reads a file.
fn daemon(conf: &LibvirtdConf<'_>) -> String {
    match conf.daemon {
        Some(daemon) => format!("`{}`", daemon.name),
        None => "the libvirt daemon".to_owned(),
    }
}

/// Returns the quoted name of the daemon's socket unit for `tcp` or `tls`.
fn socket(conf: &LibvirtdConf<'_>, transport: &str) -> String {
    format!("`{}`", conf.sockets(transport).join("` or `"))
}

/// Returns whether a client must log in over TCP.
pub(crate) fn has_tcp_login(conf: &LibvirtdConf<'_>) -> bool {
    conf.text("auth_tcp") == Some("sasl")
}

/// Returns whether any client may connect over TLS, with neither a certificate nor a password.
pub(crate) fn is_tls_open_to_all(conf: &LibvirtdConf<'_>) -> bool {
    conf.flag("tls_no_verify_certificate") == Some(true) && conf.text("auth_tls") == Some("none")
}

/// Returns whether a fence device connects to the daemon over `tcp` or `tls`, or `None` if the input shows no device for it.
pub(crate) fn is_used(
    cluster: &Cluster<'_>,
    conf: &LibvirtdConf<'_>,
    transport: &str,
) -> Option<bool> {
    let uris = cluster.uris_to(conf)?;
    let uris = uris.all();
    (!uris.is_empty()).then(|| uris.iter().any(|uri| uri.goes_over(transport)))
}

/// Returns whether a setting names a port or an address, which a socket unit overrides.
pub(crate) fn is_port_or_address(name: &str) -> bool {
    name == "listen_addr" || facts::daemon_setting(name).is_some_and(|setting| setting.port)
}

/// Returns the harm that a setting would do if it took effect, as a phrase that can follow "it would".
pub(crate) fn harm_of(
    cluster: &Cluster<'_>,
    conf: &LibvirtdConf<'_>,
    name: &str,
    value: &DaemonValue<'_>,
) -> Option<&'static str> {
    const OPEN_TCP: &str = "allow TCP connections without a login";
    const OPEN_TLS: &str = "allow TLS connections without a certificate";
    match (name, value.text().or(value.number())?) {
        ("auth_tcp", "none") => Some(OPEN_TCP),
        ("listen_tcp", "1") if !has_tcp_login(conf) => Some(OPEN_TCP),
        ("listen_tcp" | "listen_tls", "1")
            if is_used(cluster, conf, &name["listen_".len()..]) == Some(false) =>
        {
            Some("open a port that no fence device uses")
        }
        ("tls_no_verify_certificate", "1") if conf.text("auth_tls") == Some("none") => {
            Some(OPEN_TLS)
        }
        ("auth_tls", "none") if conf.flag("tls_no_verify_certificate") == Some(true) => {
            Some(OPEN_TLS)
        }
        _ => None,
    }
}

/// Returns the advice for a broken setting whose other values would let anyone in, or open a port without need.
pub(crate) fn safe_value_advice(
    cluster: &Cluster<'_>,
    conf: &LibvirtdConf<'_>,
    name: &str,
) -> Option<String> {
    let value = match name {
        // `polkit` never works over the network.
        "auth_tcp" => "\"sasl\"",
        _ if harm_of(cluster, conf, name, &DaemonValue::Number("1")).is_some() => "0",
        _ => return None,
    };
    Some(format!("set `{name} = {value}`"))
}

/// Returns the first step of a help about `listen_addr` or a port.
pub(crate) fn lookup_step(setting: &str) -> Help {
    let what = if setting == "listen_addr" {
        "address"
    } else {
        "port"
    };
    Help::first(format!(
        "find libvirt's real {what} with `ss -ltnp` on the hypervisor (if systemd starts the daemon, a socket unit overrides `{setting}`)"
    ))
}

/// Returns the steps that open the port for `tcp` or `tls`, as a device with this URI needs it.
pub(crate) fn opening_steps(
    conf: &LibvirtdConf<'_>,
    transport: &str,
    uri: Option<&HypervisorUri<'_, '_>>,
) -> Help {
    let usual = facts::libvirt_transport(transport).and_then(|transport| transport.port);
    let port = uri
        .and_then(HypervisorUri::port)
        .or(usual)
        .unwrap_or_default();
    let mut steps = Help::first(format!(
        "check with `ss -ltnp` on the hypervisor whether port {port} is open already"
    ));
    if transport == "tls" {
        steps = steps.then(CERTIFICATES);
        if is_tls_open_to_all(conf) {
            steps = steps.then("remove `tls_no_verify_certificate`");
        }
    }
    if conf.flag(&format!("listen_{transport}")) != Some(true) {
        steps = steps.then(format!("set `listen_{transport} = 1`"));
    }

    let own_port = if usual == Some(port) {
        String::new()
    } else {
        format!(" with `ListenStream={port}`")
    };
    // systemd does not start a socket while its service runs, and the daemon refuses `--listen` together with sockets.
    steps.join(
        "; ",
        format!(
            "if the port is closed, stop {}, enable and start {}{own_port} (unless the daemon runs with `--listen`), and start the daemon again",
            daemon(conf),
            socket(conf, transport)
        ),
    )
}

/// Returns the steps that make the daemon listen on the address of a URI, unless that would let anyone in.
pub(crate) fn moving_steps(conf: &LibvirtdConf<'_>, uri: &HypervisorUri<'_, '_>) -> Help {
    let transport = if uri.goes_over("tcp") { "tcp" } else { "tls" };
    if transport == "tcp" && !has_tcp_login(conf) {
        return "use `+ssh` in `hypervisor_uri`, and keep the TCP port where it is: it has no working login".into();
    }

    // `listen_addr` applies to both ports.
    let mut steps = lookup_step("listen_addr");
    if transport == "tls" {
        steps = steps.then(CERTIFICATES);
    }
    if conf.text("auth_tcp") == Some("none") {
        steps = steps.then("remove `auth_tcp`, or anyone could log in at the new address");
    }
    if is_tls_open_to_all(conf) {
        steps = steps
            .then("give each node a client certificate, and remove `tls_no_verify_certificate`");
    }
    steps
        .then("set `listen_addr` to the address used in `hypervisor_uri`")
        .join(
            "; ",
            format!(
                "if that address is closed, stop {}, put the address into `ListenStream` of {}, enable and restart that unit (unless the daemon runs with `--listen`), and start the daemon again",
                daemon(conf),
                socket(conf, transport)
            ),
        )
}

/// Returns the advice to close the TCP port, after moving the devices that use it to another transport.
pub(crate) fn closing_advice(cluster: &Cluster<'_>, conf: &LibvirtdConf<'_>) -> Help {
    let has_no_login = conf.text("auth_tcp") == Some("none");
    let login = if has_no_login {
        "remove `auth_tcp`, "
    } else {
        ""
    };
    let steps = |order: &str| {
        Help::from(format!("{order}{login}set `listen_tcp = 0`"))
            .join(", ", format!("disable and stop {}", socket(conf, "tcp")))
            .and(format!("restart {}", daemon(conf)))
    };

    let switch = Help::from("use `+ssh` in `hypervisor_uri`")
        .and("check that `cib-lint fencing --live --probe` passes");
    let switch = match is_used(cluster, conf, "tcp") {
        // Other programs must not use a port without a login either.
        Some(false) if has_no_login => {
            return steps("").introduced_by("no fence device needs the port:");
        }
        Some(false) => return steps("").introduced_by("unless other programs need the port,"),
        Some(true) => switch,
        None => switch.only_if("if a fence device uses `+tcp`, "),
    };
    switch.join("; ", steps("only then "))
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
