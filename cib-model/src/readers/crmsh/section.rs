//! The sections of a configuration, and which elements belong to each.

/// A section of `<configuration>`. The variants are in output order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(in crate::readers) enum Section {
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
    pub(in crate::readers) const ALL: [Self; 10] = [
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

    /// Returns whether the section consists of nvsets, which several commands can add to.
    pub(in crate::readers) fn has_nvsets(self) -> bool {
        matches!(
            self,
            Self::Options | Self::ResourceDefaults | Self::OperationDefaults
        )
    }

    pub(in crate::readers) fn tag(self) -> &'static str {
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

    /// Returns the section for a raw XML element, and whether the element is that section itself.
    ///
    /// For `<meta_attributes>`, only the content shows whether these are resource or operation defaults.
    pub(in crate::readers) fn for_element(tag: &str, xml: &str) -> Option<(Self, bool)> {
        const OPERATION_MARKERS: [&str; 5] = [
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
            "meta_attributes" if OPERATION_MARKERS.iter().any(|sign| xml.contains(sign)) => {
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
