//! Validates URIs of hosts that have no libvirt daemon: ESX, vCenter and Hyper-V.
//!
//! Sources: libvirt `docs/drvesx.rst`, `docs/drvhyperv.rst`, `docs/auth.rst`. Tested with `virsh` 9.0 and a stub
//! server: it logs in with the credentials in `auth.conf`, and prompts on the terminal if there are none.

use cib_model::facts::DirectDriver;
use cib_model::libvirt::LibvirtUri;

use crate::agent::Agent;
use crate::diagnostic::note::Note;

/// The reason why a URI is rejected, and the suggested fix.
pub(in crate::spec) type UriRejection = (String, String);

/// Rejects `fence_virsh` for a host without a libvirt daemon, because it runs `virsh` there.
pub(in crate::spec) fn check_agent(uri: &LibvirtUri<'_>, agent: Agent) -> Result<(), UriRejection> {
    match uri.direct() {
        Some(direct) if agent == Agent::Virsh => Err((
            "points to a host without `virsh`, which `fence_virsh` needs".to_owned(),
            format!(
                "set `agent = \"external/libvirt\"` for this hypervisor{}",
                other_agent_hint(direct)
            ),
        )),
        _ => Ok(()),
    }
}

/// Rejects a transport such as `+ssh` for a driver that uses HTTPS itself. `text` must not contain a password.
pub(in crate::spec) fn check_transport(
    uri: &LibvirtUri<'_>,
    text: &str,
    direct: &DirectDriver,
) -> Result<(), UriRejection> {
    let Some(written) = &uri.written_transport else {
        return Ok(());
    };
    let driver = direct.name;
    let rest = &text[written.range.end..];
    let reason = format!(
        "uses transport `{}`, but the `{driver}` driver takes no transport: it connects directly over HTTPS",
        written.text
    );
    Err((
        reason,
        format!("use `{driver}{rest}`{}", other_agent_hint(direct)),
    ))
}

fn other_agent_hint(direct: &DirectDriver) -> String {
    direct.agent.map_or_else(String::new, |agent| {
        format!("; or use the agent `{agent}`, which cib-gen cannot configure")
    })
}

/// Returns notes about the extra setup that a host without a libvirt daemon needs.
pub(in crate::spec) fn daemonless_host_notes(
    uri: &LibvirtUri<'_>,
    text: &str,
    agent: Agent,
) -> Vec<Note> {
    let Some((direct, host)) = uri.direct().zip(uri.host.as_ref()) else {
        return Vec::new();
    };
    if !agent.talks_to_libvirt() {
        // The backend of `fence_virtd` takes any URI (`fence_virt.conf(5)`).
        return vec![Note::DaemonElsewhere {
            host: host.text.to_owned(),
            uri: text.to_owned(),
        }];
    }

    let has = |name: &str, value: Option<&str>| {
        let mut parameters = uri.parameters.iter();
        parameters.any(|own| own.name.text == name && value.is_none_or(|it| own.value.text == it))
    };
    let login = (!has("authfile", None)).then(|| Note::LoginInAuthConf {
        host: host.text.to_owned(),
        service: direct.service,
    });
    let in_clear = has("transport", Some("http")).then(|| Note::PasswordInClear {
        uri: text.to_owned(),
    });
    login.into_iter().chain(in_clear).collect()
}
