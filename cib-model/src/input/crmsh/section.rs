//! The sections of a configuration, and which elements belong to each.

/// In the order in which they are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(in crate::input) enum Section {
    Options,
    Nodes,
    Resources,
    Constraints,
    Topology,
    ResourceDefaults,
    OperationDefaults,
    Acls,
    Tags,
    Alerts,
}

impl Section {
    pub(in crate::input) const ALL: [Self; 10] = [
        Self::Options,
        Self::Nodes,
        Self::Resources,
        Self::Constraints,
        Self::Topology,
        Self::ResourceDefaults,
        Self::OperationDefaults,
        Self::Acls,
        Self::Tags,
        Self::Alerts,
    ];

    /// Whether names and values of several commands make one set.
    pub(in crate::input) fn is_of_sets(self) -> bool {
        matches!(
            self,
            Self::Options | Self::ResourceDefaults | Self::OperationDefaults
        )
    }

    pub(in crate::input) fn tag(self) -> &'static str {
        match self {
            Self::Options => "crm_config",
            Self::Nodes => "nodes",
            Self::Resources => "resources",
            Self::Constraints => "constraints",
            Self::Topology => "fencing-topology",
            Self::ResourceDefaults => "rsc_defaults",
            Self::OperationDefaults => "op_defaults",
            Self::Acls => "acls",
            Self::Tags => "tags",
            Self::Alerts => "alerts",
        }
    }

    /// Where an element belongs, and whether it is the section itself. Of a set of meta-attributes only its content tells
    /// whose defaults it has.
    pub(in crate::input) fn of_element(tag: &str, xml: &str) -> Option<(Self, bool)> {
        const OF_OPERATIONS: [&str; 5] = [
            "name=\"timeout\"",
            "name=\"interval\"",
            "name=\"on-fail\"",
            "name=\"record-pending\"",
            "<op_expression",
        ];
        if let Some(section) = Self::ALL.into_iter().find(|section| section.tag() == tag) {
            return Some((section, true));
        }
        let section = match tag {
            "cluster_property_set" => Self::Options,
            "node" => Self::Nodes,
            "primitive" | "group" | "clone" | "master" | "bundle" | "template" => Self::Resources,
            "rsc_location" | "rsc_colocation" | "rsc_order" | "rsc_ticket" => Self::Constraints,
            "fencing-level" => Self::Topology,
            "meta_attributes" if OF_OPERATIONS.iter().any(|sign| xml.contains(sign)) => {
                Self::OperationDefaults
            }
            "meta_attributes" => Self::ResourceDefaults,
            "acl_role" | "acl_target" | "acl_group" | "acl_user" => Self::Acls,
            "tag" => Self::Tags,
            "alert" => Self::Alerts,
            _ => return None,
        };
        Some((section, false))
    }
}
