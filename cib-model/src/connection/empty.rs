//! Finds the empty values with which an agent cannot work. The fencer passes them on, and they replace the default.

use super::{Defect, DefectKind};
use crate::facts::{Agent, ConnectionType, ParameterKind, ParameterValueError, connection_type};

/// Checks a parameter whose value is empty. `filled` are the names that have a value, if all are known.
pub(super) fn check(agent: &Agent, name: &str, filled: Option<&[&str]>) -> Option<Defect> {
    let defect = |problem, help| Some(Defect::fatal(DefectKind::Value, 0..0, problem, help));
    if filled.is_some_and(|filled| is_needed(agent, name, filled)) {
        return defect(
            "is empty, but the agent requires it",
            format!("give `{name}` a value"),
        );
    }

    let parameter = agent.parameter_for(name)?;
    // The agents in C read an empty number as 0.
    let must_be_positive = matches!(
        connection_type(agent.kind(), name),
        Some(ConnectionType::Port | ConnectionType::Timeout | ConnectionType::Count)
    );
    let is_validated = match parameter.kind {
        _ if must_be_positive || matches!(name, "identity_file" | "key_file") => true,
        ParameterKind::Integer | ParameterKind::Seconds => {
            agent.uses_fencing_library() && agent.refuses(parameter, ParameterValueError::Number)
        }
        ParameterKind::Values(_) => agent.refuses(parameter, ParameterValueError::Word),
        ParameterKind::String | ParameterKind::Boolean => false,
    };
    if !agent.kind().starts_with("fence_") {
        return None;
    }

    let help = format!("give `{name}` a value, or remove it");
    if is_validated {
        return defect("is empty: the agent refuses every action", help);
    }

    // `validate-all` accepts the following values.
    match connection_type(agent.kind(), name)? {
        ConnectionType::Word => defect("is empty: the agent runs an incomplete command", help),
        ConnectionType::Command if replaces_password(name, filled?) => defect(
            "is empty: the agent sends an empty password instead of the configured one",
            help,
        ),
        // This path serves only to find a missing `systems_uri`.
        ConnectionType::UrlPath
            if name.starts_with("redfish")
                && filled?.iter().any(|other| other.starts_with("systems")) =>
        {
            None
        }
        ConnectionType::UrlPath => defect("is empty: the agent requests the wrong URL", help),
        ConnectionType::Paths(_) if agent.kind() == "fence_scsi" => defect(
            "is empty: older versions of the agent will not find any disks",
            help,
        )
        .map(Defect::not_fatal),
        ConnectionType::Paths(_) => defect(
            "is empty: the agent will not find any disks",
            format!("list the disks in `{name}`"),
        ),
        _ => None,
    }
}

/// Returns whether the output of a script such as `password_script` replaces a password that the agent needs.
fn replaces_password(script: &str, filled: &[&str]) -> bool {
    let passwords: &[_] = match script {
        "snmp_priv_passwd_script" => &["snmp_priv_passwd"],
        _ => &["password", "passwd"],
    };
    passwords.iter().any(|name| filled.contains(name)) && !filled.contains(&"identity_file")
}

/// Returns the defect of an empty plug. The fencer sends it instead of the target.
pub(crate) fn plug(name: &str) -> Defect {
    Defect::fatal(
        DefectKind::Value,
        0..0,
        "is empty: the agent does not know which machine to fence",
        format!("set `{name}` to the target's machine, or remove it and use `pcmk_host_map`"),
    )
}

/// Returns whether an agent requires a parameter, and none of the `filled` ones can replace it.
pub fn is_needed(agent: &Agent, name: &str, filled: &[&str]) -> bool {
    let names = agent.names_for(name);
    let missing = agent.missing(filled.iter().copied());
    missing
        .iter()
        .flatten()
        .any(|missing| names.contains(missing))
}
