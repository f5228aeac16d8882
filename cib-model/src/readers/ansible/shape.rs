//! The variables of the role, and the keys that it reads in each.

/// The form that the role expects of a value.
#[derive(Debug, Clone, Copy)]
pub(super) enum Shape {
    /// A scalar, which may be unknown.
    Text,
    /// A scalar that decides the structure of the configuration, so that its item cannot be checked without it.
    Literal,
    /// A password.
    Secret,
    /// A value that is neither checked nor shown.
    Other,
    List(&'static Self),
    /// A list of `{attrs: PAIRS}`, of which the role uses the first.
    Sets,
    Map(&'static [Key]),
}

/// A variable, or a key of a mapping.
#[derive(Debug, Clone, Copy)]
pub(super) struct Key {
    pub(super) name: &'static str,
    pub(super) shape: Shape,
    /// Whether the role fails without the key.
    pub(super) is_required: bool,
}

use Shape::{List, Literal, Map, Other, Secret, Sets, Text};

const fn optional(name: &'static str, shape: Shape) -> Key {
    Key {
        name,
        shape,
        is_required: false,
    }
}

const fn required(name: &'static str, shape: Shape) -> Key {
    Key {
        is_required: true,
        ..optional(name, shape)
    }
}

const PAIRS: Shape = List(&Map(&[required("name", Literal), required("value", Text)]));
pub(super) const SET: Shape = Map(&[optional("attrs", PAIRS)]);
const NAMES: Shape = List(&Text);
const ID: Key = optional("id", Text);
const OPTIONS: Key = optional("options", PAIRS);
const PARAMETERS: Key = optional("instance_attrs", Sets);
const META: Key = optional("meta_attrs", Sets);
const WITH_ROLE: Shape = Map(&[required("id", Text), optional("role", Literal)]);
const WITH_ACTION: Shape = Map(&[required("id", Text), optional("action", Literal)]);
const RESOURCE_SETS: Key = optional(
    "resource_sets",
    List(&Map(&[required("resource_ids", NAMES), OPTIONS])),
);

/// The keys of an item of `ha_cluster_node_options`. The first is required only there.
pub(super) const NODE: [Key; 9] = [
    required("node_name", Text),
    optional("pcs_address", Text),
    optional("corosync_addresses", NAMES),
    optional("sbd_watchdog", Other),
    optional("sbd_watchdog_modules", Other),
    optional("sbd_watchdog_modules_blocklist", Other),
    optional("sbd_devices", Other),
    optional("attributes", Sets),
    optional("utilization", Sets),
];
const HOST: Shape = Map(&[
    optional("node_name", Text),
    NODE[1],
    NODE[2],
    NODE[3],
    NODE[4],
    NODE[5],
    NODE[6],
]);

const DEFAULTS: Shape = Map(&[optional(
    "meta_attrs",
    List(&Map(&[
        ID,
        optional("score", Text),
        optional("rule", Text),
        optional("attrs", PAIRS),
    ])),
)]);

const OPERATION: Shape = Map(&[required("action", Literal), optional("attrs", PAIRS)]);
const PRIMITIVE: Shape = Map(&[
    required("id", Text),
    required("agent", Text),
    PARAMETERS,
    META,
    optional("utilization", Sets),
    optional("operations", List(&OPERATION)),
    optional("copy_operations_from_agent", Literal),
]);
const GROUP: Shape = Map(&[required("id", Text), required("resource_ids", NAMES), META]);
const CLONE: Shape = Map(&[
    required("resource_id", Text),
    ID,
    optional("promotable", Literal),
    META,
    // The role reads this key only with crmsh.
    optional("ms", Other),
]);
const BUNDLE: Shape = Map(&[
    required("id", Text),
    optional("resource_id", Text),
    required("container", Map(&[required("type", Literal), OPTIONS])),
    optional("network_options", PAIRS),
    optional("port_map", List(&PAIRS)),
    optional("storage_map", List(&PAIRS)),
    META,
]);
const LEVEL: Shape = Map(&[
    required("level", Literal),
    required("resource_ids", NAMES),
    optional("target", Text),
    optional("target_pattern", Literal),
    optional("target_attribute", Literal),
    optional("target_value", Literal),
]);

const LOCATION: Shape = Map(&[
    required(
        "resource",
        Map(&[ID, optional("pattern", Literal), optional("role", Literal)]),
    ),
    optional("node", Text),
    optional("rule", Text),
    ID,
    OPTIONS,
]);
const COLOCATION: Shape = Map(&[
    optional("resource_follower", WITH_ROLE),
    optional("resource_leader", WITH_ROLE),
    RESOURCE_SETS,
    ID,
    OPTIONS,
]);
const ORDER: Shape = Map(&[
    optional("resource_first", WITH_ACTION),
    optional("resource_then", WITH_ACTION),
    RESOURCE_SETS,
    ID,
    OPTIONS,
]);
const TICKET: Shape = Map(&[
    required("ticket", Text),
    optional("resource", WITH_ROLE),
    RESOURCE_SETS,
    ID,
    OPTIONS,
]);

const PERMISSION: Shape = Map(&[
    required("kind", Literal),
    optional("xpath", Literal),
    optional("reference", Text),
]);
const ACL_ROLE: Shape = Map(&[
    required("id", Literal),
    optional("description", Text),
    optional("permissions", List(&PERMISSION)),
]);
const ACL_TARGETS: Shape = List(&Map(&[
    required("id", Text),
    optional("roles", List(&Literal)),
]));
const ACLS: Shape = Map(&[
    optional("acl_roles", List(&ACL_ROLE)),
    optional("acl_users", ACL_TARGETS),
    optional("acl_groups", ACL_TARGETS),
]);

const RECIPIENT: Shape = Map(&[
    required("id", Text),
    required("value", Text),
    required("description", Text),
    PARAMETERS,
    META,
]);
const ALERT: Shape = Map(&[
    required("id", Text),
    required("path", Text),
    required("description", Text),
    PARAMETERS,
    META,
    optional("recipients", List(&RECIPIENT)),
]);

const TRANSPORT: Shape = Map(&[
    optional("type", Literal),
    OPTIONS,
    optional("links", List(&PAIRS)),
    optional("compression", PAIRS),
    optional("crypto", PAIRS),
]);
const QUORUM_DEVICE: Shape = Map(&[
    required("model", Literal),
    optional("model_options", PAIRS),
    optional("generic_options", PAIRS),
    optional("heuristics_options", PAIRS),
]);

/// The variables that become part of the CIB or of `corosync.conf`.
pub(super) const CLUSTER_VARIABLES: [Key; 22] = [
    optional("ha_cluster", HOST),
    optional("ha_cluster_acls", ACLS),
    optional("ha_cluster_alerts", List(&ALERT)),
    optional("ha_cluster_cluster_name", Text),
    optional("ha_cluster_cluster_properties", Sets),
    optional("ha_cluster_constraints_colocation", List(&COLOCATION)),
    optional("ha_cluster_constraints_location", List(&LOCATION)),
    optional("ha_cluster_constraints_order", List(&ORDER)),
    optional("ha_cluster_constraints_ticket", List(&TICKET)),
    optional("ha_cluster_node_options", List(&Map(&NODE))),
    optional(
        "ha_cluster_quorum",
        Map(&[OPTIONS, optional("device", QUORUM_DEVICE)]),
    ),
    optional("ha_cluster_resource_bundles", List(&BUNDLE)),
    optional("ha_cluster_resource_clones", List(&CLONE)),
    optional("ha_cluster_resource_defaults", DEFAULTS),
    optional("ha_cluster_resource_groups", List(&GROUP)),
    optional("ha_cluster_resource_operation_defaults", DEFAULTS),
    optional("ha_cluster_resource_primitives", List(&PRIMITIVE)),
    optional("ha_cluster_sbd_enabled", Literal),
    optional("ha_cluster_sbd_options", PAIRS),
    optional("ha_cluster_stonith_levels", List(&LEVEL)),
    optional("ha_cluster_totem", Map(&[OPTIONS])),
    optional("ha_cluster_transport", TRANSPORT),
];

/// The variables for packages, keys, services and the like.
pub(super) const OTHER_VARIABLES: [Key; 26] = [
    optional("ha_cluster_cluster_present", Other),
    optional("ha_cluster_corosync_key_src", Other),
    optional("ha_cluster_corosync_params", Other),
    optional("ha_cluster_enable_repos", Other),
    optional("ha_cluster_enable_repos_resilient_storage", Other),
    optional("ha_cluster_export_configuration", Other),
    optional("ha_cluster_extra_packages", Other),
    optional("ha_cluster_fence_agent_packages", Other),
    optional("ha_cluster_fence_virt_key_src", Other),
    optional("ha_cluster_hacluster_password", Secret),
    optional("ha_cluster_hacluster_qdevice_password", Secret),
    optional("ha_cluster_install_cloud_agents", Other),
    optional("ha_cluster_manage_firewall", Other),
    optional("ha_cluster_manage_selinux", Other),
    optional("ha_cluster_pacemaker_key_src", Other),
    optional("ha_cluster_pacemaker_shell", Other),
    optional("ha_cluster_pcs_permission_list", Other),
    optional("ha_cluster_pcsd_certificates", Other),
    optional("ha_cluster_pcsd_private_key_src", Other),
    optional("ha_cluster_pcsd_public_key_src", Other),
    optional("ha_cluster_qnetd", Other),
    optional("ha_cluster_regenerate_keys", Other),
    optional("ha_cluster_secure_logging", Other),
    optional("ha_cluster_start_on_boot", Other),
    optional("ha_cluster_use_latest_packages", Other),
    optional("ha_cluster_zypper_patterns", Other),
];
