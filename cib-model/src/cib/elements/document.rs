//! The `<cib>` root and its smaller sections: options, nodes, fencing topology, defaults, tags and alerts.

use crate::cib::element::elements;
use crate::cib::elements::acl::Acls;
use crate::cib::elements::constraint::Constraints;
use crate::cib::elements::nvset::AttributeSet;
use crate::cib::elements::resource::Resources;
use crate::cib::elements::status::Status;
use crate::value::{Boolean, Id, Integer, Score, Text, Version};

elements! {
    /// A whole Cluster Information Base: the configuration and the last known status of a cluster.
    ///
    /// A document with only one section, as printed by `cibadmin --query --scope resources`, is parsed as a CIB in
    /// which all other sections are absent.
    Cib {
        attributes {
            crm_feature_set: Version = "crm_feature_set",
            /// The schema that Pacemaker validates the document against, such as `pacemaker-3.9`.
            validate_with: Text = "validate-with",
            /// The first part of the CIB version. Only administrators increment it.
            admin_epoch: Integer = "admin_epoch",
            /// The second part of the CIB version. Every configuration change increments it.
            epoch: Integer = "epoch",
            /// The third part of the CIB version. Every status change increments it.
            num_updates: Integer = "num_updates",
            cib_last_written: Text = "cib-last-written",
            update_origin: Text = "update-origin",
            update_client: Text = "update-client",
            update_user: Text = "update-user",
            have_quorum: Boolean = "have-quorum",
            dc_uuid: Text = "dc-uuid",
            execution_date: Text = "execution-date",
            no_quorum_panic: Boolean = "no-quorum-panic",
            remote_tls_port: Integer = "remote-tls-port",
            remote_clear_port: Integer = "remote-clear-port",
        }
        children {
            configuration: one Configuration = "configuration",
            status: one Status = "status",
        }
    }

    /// The `<configuration>` section. The content of an absent subsection is unknown; an empty one is known to be
    /// empty.
    Configuration {
        attributes {}
        children {
            crm_config: one CrmConfig = "crm_config",
            nodes: one Nodes = "nodes",
            resources: one Resources = "resources",
            constraints: one Constraints = "constraints",
            fencing_topology: one FencingTopology = "fencing-topology",
            rsc_defaults: one RscDefaults = "rsc_defaults",
            op_defaults: one OpDefaults = "op_defaults",
            acls: one Acls = "acls",
            tags: one Tags = "tags",
            alerts: one Alerts = "alerts",
        }
    }

    /// The cluster options.
    CrmConfig {
        attributes {}
        children {
            property_sets: many AttributeSet = "cluster_property_set",
        }
    }

    /// The `<nodes>` section: cluster nodes and remote nodes. Empty means "not known yet", because the controller fills
    /// it.
    Nodes {
        attributes {}
        children {
            nodes: many Node = "node",
        }
    }

    /// A `<node>` entry in the configuration.
    Node {
        attributes {
            /// The corosync node id, or the name of a remote node. Plain text, not an XML ID.
            id: Text = "id",
            /// The name that constraints and fence devices use.
            uname: Text = "uname",
            kind: Text = "type",
            description: Text = "description",
            score: Score = "score",
        }
        children {
            instance_attributes: many AttributeSet = "instance_attributes",
            utilization: many AttributeSet = "utilization",
        }
    }

    /// The order in which fence devices are tried.
    FencingTopology {
        attributes {}
        children {
            levels: many FencingLevel = "fencing-level",
        }
    }

    /// One fencing level of a target. All its devices must succeed.
    FencingLevel {
        attributes {
            id: Id = "id",
            target: Text = "target",
            target_pattern: Text = "target-pattern",
            target_attribute: Text = "target-attribute",
            target_value: Text = "target-value",
            index: Integer = "index",
            /// Ids of fence devices, separated by commas.
            devices: Text = "devices",
        }
        children {}
    }

    /// Defaults for the meta-attributes of every resource.
    RscDefaults {
        attributes {}
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
        }
    }

    /// Defaults for the options of every operation.
    OpDefaults {
        attributes {}
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
        }
    }

    /// The `<tags>` section.
    Tags {
        attributes {}
        children {
            tags: many Tag = "tag",
        }
    }

    /// A `<tag>`: a name for a set of configuration elements.
    Tag {
        attributes {
            id: Id = "id",
        }
        children {
            references: many ObjRef = "obj_ref",
        }
    }

    /// One member of a [`Tag`].
    ObjRef {
        attributes {
            /// An IDREF up to schema 3.2 and plain text after it.
            id: Text = "id",
        }
        children {}
    }

    /// The `<alerts>` section.
    Alerts {
        attributes {}
        children {
            alerts: many Alert = "alert",
        }
    }

    /// An `<alert>`: a program that Pacemaker calls on cluster events.
    Alert {
        attributes {
            id: Id = "id",
            description: Text = "description",
            path: Text = "path",
        }
        children {
            select: one Select = "select",
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
            recipients: many Recipient = "recipient",
        }
    }

    /// A recipient of an alert.
    Recipient {
        attributes {
            id: Id = "id",
            description: Text = "description",
            value: Text = "value",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
        }
    }

    /// A `<select>` filter: the kinds of events that trigger an alert.
    Select {
        attributes {}
        children {
            attributes: one SelectAttributes = "select_attributes",
            fencing: one SelectAll = "select_fencing",
            nodes: one SelectAll = "select_nodes",
            resources: one SelectAll = "select_resources",
        }
    }

    /// An alert filter that selects all fencing, node or resource events.
    SelectAll {
        attributes {}
        children {}
    }

    /// An alert filter that selects changes of node attributes.
    SelectAttributes {
        attributes {}
        children {
            attributes: many SelectedAttribute = "attribute",
        }
    }

    /// A node attribute whose changes trigger an alert.
    SelectedAttribute {
        attributes {
            id: Id = "id",
            name: Text = "name",
        }
        children {}
    }
}
