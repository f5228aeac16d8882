//! Validates that a libvirt URI leads securely to a remote hypervisor.

use cib_model::connection::{Defect, DefectKind, uri_defects};
use cib_model::facts;
use cib_model::internal::{parse_hypervisor_uri, simulating_driver};
use cib_model::libvirt::{LibvirtUri, UriParameter};

use super::direct::{self, UriRejection};
use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;
use crate::diagnostic::text::{quoted_list, redact_uri};

/// Whether the connection to the hypervisor must be encrypted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Encryption {
    /// Unencrypted transports are rejected.
    #[default]
    Required,
    /// Unencrypted transports are accepted with a warning.
    Optional,
}

/// Validates a URI for an agent, and returns any warnings.
pub(in crate::spec) fn check(
    text: &str,
    agent: Agent,
    encryption: Encryption,
) -> Result<Vec<Note>, Problem> {
    let refuse = |reason: String, help: String| Problem::Uri {
        uri: redact_uri(text),
        reason,
        help,
    };
    let uri = LibvirtUri::parse(text).map_err(|error| {
        let help = error.kind.help().unwrap_or(
            "use a URI such as `lxc+ssh://root@192.168.122.1/` or `qemu+ssh://root@192.168.122.1/system`",
        );
        refuse(error.to_string(), help.to_owned())
    })?;
    let mut notes = Vec::new();
    let refused = |(reason, help)| refuse(reason, help);
    check_driver(&uri).map_err(refused)?;
    direct::check_agent(&uri, agent).map_err(refused)?;
    check_host(&uri, agent).map_err(refused)?;
    match uri.direct() {
        Some(driver) if agent.talks_to_libvirt() => {
            direct::check_transport(&uri, text, driver).map_err(refused)?;
        }
        // For the fence-virt agents, the URI only names the host.
        Some(_) => {}
        None => notes.extend(check_transport(&uri, text, agent).map_err(refused)?),
    }
    notes.extend(direct::daemonless_host_notes(&uri, text, agent));
    // `fence_virtd` has its own URI, and cib-gen 0.1.0 accepted any path for these drivers, so keep accepting it.
    if agent.talks_to_libvirt() || !LEGACY_DRIVERS_WITHOUT_TRANSPORT.contains(&uri.driver.text) {
        notes.extend(check_path(&uri, text).map_err(refused)?);
    }
    if agent == Agent::Virsh {
        notes.extend(check_ssh(&uri).map_err(refused)?);
    }
    // Other agents use only parts of the URI, which `plan::devices::connection` checks.
    if let Some(defect) = fatal_defect(&uri).filter(|_| agent.talks_to_libvirt()) {
        let help = match defect.kind {
            DefectKind::File => format!("{}, or {}", defect.help, suggest_uri(&uri, agent)),
            _ => defect.help,
        };
        return Err(refuse(defect.problem, help));
    }

    let transport = uri.transport().filter(|_| agent.talks_to_libvirt());
    if transport.is_some_and(|transport| !transport.encrypted) {
        if encryption == Encryption::Required {
            let reason =
                "is not encrypted: an attacker on this network can take control of the hypervisor";
            let help = "use `+ssh` or `+tls`, or add `--allow-insecure`";
            return Err(refuse(reason.to_owned(), help.to_owned()));
        }
        notes.push(Note::NotEncrypted {
            uri: text.to_owned(),
        });
    }
    Ok(notes)
}

/// Returns a text that two URIs share if they lead to the same domains, regardless of user and transport.
pub(in crate::spec) fn connection_key(text: &str) -> String {
    let Ok(uri) = parse_hypervisor_uri(text) else {
        return text.to_owned();
    };
    let host = uri.host.map(|host| host.text.to_ascii_lowercase());
    let port = uri.port.map(|port| port.text);
    let path = uri.path.text.trim_end_matches('/');
    format!("{} {host:?} {port:?} {path}", uri.driver.text)
}

/// Whether two URIs lead to the same domains.
pub(crate) fn same_hypervisor(one: &str, other: &str) -> bool {
    connection_key(one) == connection_key(other)
}

fn check_driver(uri: &LibvirtUri<'_>) -> Result<(), UriRejection> {
    let name = uri.driver.text;
    let known = || {
        let drivers = facts::libvirt_drivers()
            .iter()
            .filter(|driver| driver.supported && driver.hypervisor && !driver.pseudo);
        let names: Vec<_> = drivers.map(|driver| driver.name).collect();
        format!("use a libvirt driver: {}", quoted_list(&names))
    };
    if name == "ssh" {
        return Err((
            "has no driver".to_owned(),
            "add the driver before the transport, as in `qemu+ssh://root@HOST/system`".to_owned(),
        ));
    }
    let Some(driver) = uri.known_driver() else {
        return Err((
            format!("uses unknown libvirt driver `{name}`"),
            facts::libvirt_driver_meant(name).map_or_else(known, |meant| {
                format!("replace `{name}` with `{meant}` in the URI")
            }),
        ));
    };
    if !driver.hypervisor {
        let reason = format!(
            "uses the `{name}` driver, which only simulates domains: nothing would be fenced"
        );
        return Err((reason, known()));
    }
    if simulating_driver(uri).is_some() {
        let reason = "has a `name` whose driver only simulates domains: nothing would be fenced";
        return Err((reason.to_owned(), "remove `name` from the URI".to_owned()));
    }
    if !driver.supported {
        return Err((
            format!("uses the `{name}` driver, which libvirt no longer supports"),
            known(),
        ));
    }
    if driver.pseudo {
        let reason =
            format!("uses the `{name}` driver, which lets the host choose the real driver");
        return Err((reason, known()));
    }
    if name != driver.name {
        let reason = format!("spells driver `{name}` in the wrong case");
        return Err((reason, format!("change the driver to `{}`", driver.name)));
    }
    Ok(())
}

/// Returns help that suggests a working URI, with a placeholder for the host.
fn suggest_uri(uri: &LibvirtUri<'_>, agent: Agent) -> String {
    let driver = uri.driver.text;
    let path = uri.expected_path();
    let transport = if uri.direct().is_some() { "" } else { "+ssh" };
    let (host, key, more) = match agent {
        Agent::Libvirt | Agent::Xvm => ("HOST", "", ""),
        Agent::Virsh => ("HOST", "?keyfile=/root/.ssh/id_ed25519", ""),
        Agent::Virt => ("192.0.2.1", "", ", with the IP address of the host"),
    };
    format!("use `{driver}{transport}://root@{host}{path}{key}`{more}")
}

/// Checks that `fence_virsh` can use the URI. Host, user, port and key each become a word of a shell command.
fn check_ssh(uri: &LibvirtUri<'_>) -> Result<Vec<Note>, UriRejection> {
    let refuse = |reason: &str| Err((reason.to_owned(), suggest_uri(uri, Agent::Virsh)));
    if !uri.transport_name().contains("ssh") {
        return refuse("does not use ssh, the only transport that `fence_virsh` supports");
    }

    let key = |parameter: &&UriParameter<'_>| parameter.name.text == "keyfile";
    let keys: Vec<_> = uri.parameters.iter().filter(key).collect();
    let mut words = keys
        .iter()
        .map(|key| key.value.text)
        .chain(uri.user.as_ref().map(|user| user.text));
    if words.any(|word| word.is_empty() || word.contains('%')) {
        return refuse("has a user or a `keyfile` that cannot be used on a command line");
    }
    if keys.len() > 1 {
        return refuse("has more than one `keyfile`");
    }

    let plain = |c: char| c.is_ascii_alphanumeric() || "/._-".contains(c);
    if !uri.path.text.chars().all(plain) {
        return refuse("has a path that cannot be used on a command line");
    }

    // `no_tty` needs no note: the agent always has a terminal.
    let lost = uri
        .parameters
        .iter()
        .map(|parameter| parameter.name.text)
        .filter(|name| !["keyfile", "no_tty"].contains(name));
    let note = |name: &str| Note::UriParameterLost {
        agent: Agent::Virsh.name(),
        name: name.to_owned(),
    };
    Ok(lost.map(note).collect())
}

/// Checks that the URI has a valid remote host and no password.
fn check_host(uri: &LibvirtUri<'_>, agent: Agent) -> Result<(), UriRejection> {
    let refuse = |reason: &str| Err((reason.to_owned(), suggest_uri(uri, agent)));
    let parameters = uri.parameters.iter();
    let mut names = parameters.map(|parameter| parameter.name.text);
    if uri.password().is_some() || names.any(facts::is_secret) {
        let reason = "contains a password: anyone who can read the specification can see it";
        let help = match uri.direct() {
            Some(_) => "move the password from the URI to `/etc/libvirt/auth.conf` on every node"
                .to_owned(),
            None => suggest_uri(uri, Agent::Virsh),
        };
        return Err((reason.to_owned(), help));
    }
    if uri.lacks_host() {
        return refuse("has no host");
    }
    if uri.is_local() {
        return refuse("is local: it connects a node to itself, not to its hypervisor");
    }
    let Some(host) = &uri.host else {
        return Ok(());
    };
    if host.text == "HOST" {
        return Err((
            "has a placeholder as its host".to_owned(),
            "replace HOST with the name or address of the hypervisor".to_owned(),
        ));
    }
    if !is_host(host.text) {
        return refuse("has a host that is neither a name nor an address");
    }

    match fatal_defect(uri) {
        Some(defect) if defect.kind == DefectKind::Host => refuse(&defect.problem),
        _ => Ok(()),
    }
}

/// Returns the first defect for which cib-lint would report an error.
fn fatal_defect(uri: &LibvirtUri<'_>) -> Option<Defect> {
    uri_defects(uri).into_iter().find(|defect| defect.is_fatal)
}

/// The drivers for which cib-gen 0.1.0 accepted a URI without a transport. Existing specifications may rely on that.
const LEGACY_DRIVERS_WITHOUT_TRANSPORT: [&str; 4] =
    ["ch", "vmwarefusion", "vmwareplayer", "vmwarews"];

/// Checks that the URI has a known network transport.
fn check_transport(
    uri: &LibvirtUri<'_>,
    text: &str,
    agent: Agent,
) -> Result<Option<Note>, UriRejection> {
    let Some(transport) = uri.transport() else {
        let all = facts::libvirt_transports().iter();
        let names: Vec<_> = all
            .filter(|transport| transport.network)
            .map(|transport| transport.name)
            .collect();
        let reason = format!("uses unknown libvirt transport `{}`", uri.transport_name());
        return Err((
            reason,
            format!("use a libvirt transport: {}", quoted_list(&names)),
        ));
    };
    if agent == Agent::Libvirt && uri.written_transport.is_none() {
        if LEGACY_DRIVERS_WITHOUT_TRANSPORT.contains(&uri.driver.text) {
            let uri = text.to_owned();
            return Ok(Some(Note::ImplicitTls { uri }));
        }

        let reason = "has no transport: libvirt would use TLS, which requires certificates";
        let driver = uri.driver.text;
        return Err((
            reason.to_owned(),
            format!("add a transport: `{driver}+ssh` or `{driver}+tls`"),
        ));
    }
    if !transport.network {
        let reason = format!(
            "uses transport `{}`: cib-gen cannot tell whether it connects to another machine",
            transport.name
        );
        return Err((reason, suggest_uri(uri, agent)));
    }
    Ok(None)
}

/// Whether the host is safe to pass to programs: it cannot be mistaken for an option or for shell syntax. `%` is
/// allowed for an IPv6 zone.
fn is_host(text: &str) -> bool {
    let plain = |c: char| c.is_ascii_alphanumeric() || "._-:%".contains(c);
    !text.starts_with('-') && text.chars().all(plain)
}

fn check_path(uri: &LibvirtUri<'_>, text: &str) -> Result<Option<Note>, UriRejection> {
    let Some(driver) = uri.known_driver() else {
        return Ok(None);
    };

    let path = uri.path.text;
    let Some(right) = driver.paths.first() else {
        return Ok(None);
    };
    if driver.paths.contains(&path) {
        return Ok(None);
    }
    if driver.late_paths.contains(&path) {
        return Ok(Some(Note::LatePath {
            uri: text.to_owned(),
            right,
        }));
    }

    let reason = if driver.session.contains(&path) {
        format!("uses path `{path}`, which reaches only one user's domains")
    } else if path.is_empty() {
        format!("has no path, but the `{}` driver requires one", driver.name)
    } else {
        format!(
            "uses path `{path}`, which the `{}` driver does not support",
            driver.name
        )
    };
    Err((reason, format!("set the URI's path to `{right}`")))
}

#[cfg(test)]
mod tests;
