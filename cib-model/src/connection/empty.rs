//! Finds the empty values with which an agent cannot work. The fencer passes them on, and they replace the default.

use super::{Defect, DefectKind};
use crate::facts::{Agent, ConnectionType, ParameterKind, ParameterValueError, connection_type};

/// Checks a parameter whose value is empty. `filled` are the names that have a value, if all are known.
pub(super) fn check(agent: &Agent, name: &str, filled: Option<&[&str]>) -> Option<Defect> {
    let defect = |problem, help| Some(Defect::fatal(DefectKind::Value, 0..0, problem, help));
    if filled.is_some_and(|filled| is_needed(agent, name, filled)) {
        return defect(
            "is empty: the agent cannot work without it",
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
        ParameterKind::Integer | ParameterKind::Seconds => agent.uses_fencing_library(),
        ParameterKind::Values(_) => agent.refuses(parameter, ParameterValueError::Word),
        ParameterKind::String | ParameterKind::Boolean => false,
    };
    if is_validated && agent.kind().starts_with("fence_") {
        return defect(
            "is empty: the agent refuses every action",
            format!("give `{name}` a value, or remove it"),
        );
    }
    None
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
