//! The arguments of `crm`.

/// A list of values of one resource or node.
#[derive(Clone, Copy)]
pub(crate) enum Values {
    Parameters,
    MetaAttributes,
    Utilization,
    NodeAttributes,
    NodeUtilization,
}

impl Values {
    /// Sets a value, or removes it for `None`.
    pub(crate) fn change(self, owner: &str, name: &str, value: Option<&str>) -> String {
        let command = match self {
            Self::Parameters => "resource param",
            Self::MetaAttributes => "resource meta",
            Self::Utilization => "resource utilization",
            Self::NodeAttributes => "node attribute",
            Self::NodeUtilization => "node utilization",
        };
        match value {
            Some(value) => format!("{command} {owner} set {name} {value}"),
            None => format!("{command} {owner} delete {name}"),
        }
    }
}

pub(crate) fn delete(id: &str) -> String {
    format!("configure delete {id}")
}

pub(crate) fn leave_group(group: &str, member: &str) -> String {
    format!("configure modgroup {group} remove {member}")
}

/// Takes `RESOURCE[:ROLE]` and `INTERVAL[:TIMEOUT]`.
pub(crate) fn add_monitor(resource: &str, times: &str) -> String {
    format!("configure monitor {resource} {times}")
}
