//! The arguments of `pcs`.

pub(crate) const SET_OPTIONS: &str = "property set";
pub(crate) const RESOURCE_DEFAULTS: &str = "resource defaults";
pub(crate) const OPERATION_DEFAULTS: &str = "resource op defaults";

/// The first word of a command for a resource. pcs 0.12 refuses `resource` for a fence device.
#[derive(Clone, Copy)]
pub(crate) enum Noun {
    Resource,
    Stonith,
}

impl Noun {
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Resource => "resource",
            Self::Stonith => "stonith",
        }
    }

    pub(crate) fn delete(self, id: &str) -> String {
        format!("{} delete {id}", self.word())
    }

    pub(crate) fn update(self, id: &str) -> String {
        format!("{} update {id}", self.word())
    }
}

/// `tag` is the name of the element of the resource.
pub(crate) fn set_meta(tag: &str, id: &str) -> String {
    match tag {
        "bundle" => format!("resource bundle update {id} meta"),
        _ => format!("resource meta {id}"),
    }
}

pub(crate) fn set_utilization(id: &str) -> String {
    format!("resource utilization {id}")
}

pub(crate) fn set_node_attributes(node: &str) -> String {
    format!("node attribute {node}")
}

/// Adds or moves members before `next`, or else to the end.
pub(crate) fn join_group(group: &str, members: &str, next: Option<&str>) -> String {
    let position = next.map_or_default(|next| format!(" --before {next}"));
    format!("resource group add {group} {members}{position}")
}

pub(crate) fn leave_group(group: &str, members: &str) -> String {
    format!("resource group remove {group} {members}")
}

pub(crate) fn unclone(id: &str) -> String {
    format!("resource unclone {id}")
}

pub(crate) fn remove_constraint(id: &str) -> String {
    format!("constraint remove {id}")
}
