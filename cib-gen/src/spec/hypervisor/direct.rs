//! Hosts that libvirt reaches without a daemon of its own there: ESX, vCenter, Hyper-V.
//!
//! Sources: libvirt `docs/drvesx.rst`, `docs/drvhyperv.rst`, `docs/auth.rst`. Tried with `virsh` 9.0 and a server that
//! only listens: it logs in with the user and the password in `auth.conf`, and asks a terminal where that has none.

use cib_model::facts::DirectDriver;
use cib_model::libvirt::LibvirtUri;

use crate::agent::Agent;
use crate::diagnostic::note::Note;

/// What is wrong with a URI, and what to do.
pub(in crate::spec) type Refusal = (String, String);

/// Whether the agent can do without a shell on such a host.
pub(in crate::spec) fn check_agent(uri: &LibvirtUri<'_>, agent: Agent) -> Result<(), Refusal> {
    match uri.direct() {
        Some(direct) if agent == Agent::Virsh => Err((
            "leads to a host without `virsh`, which `fence_virsh` requires there".to_owned(),
            format!(
                "write `agent = \"external/libvirt\"` for this hypervisor{}",
                or_other_agent(direct)
            ),
        )),
        _ => Ok(()),
    }
}

/// Whether the URI is free of a transport. It has no password in it.
pub(in crate::spec) fn check_transport(
    uri: &LibvirtUri<'_>,
    text: &str,
    direct: &DirectDriver,
) -> Result<(), Refusal> {
    let Some(written) = &uri.written_transport else {
        return Ok(());
    };
    let (driver, rest) = (direct.name, &text[written.range.end..]);
    let reason = format!(
        "has the transport `{}`: the driver `{driver}` has none and connects over HTTPS itself",
        written.text
    );
    Err((
        reason,
        format!("write `{driver}{rest}`{}", or_other_agent(direct)),
    ))
}

fn or_other_agent(direct: &DirectDriver) -> String {
    direct.agent.map_or_else(String::new, |agent| {
        format!("; or use the agent `{agent}`, for which cib-gen writes no devices")
    })
}

/// What such a URI needs beside the host.
pub(in crate::spec) fn notes(uri: &LibvirtUri<'_>, text: &str, agent: Agent) -> Vec<Note> {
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
