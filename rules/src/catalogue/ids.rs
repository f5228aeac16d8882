//! The ids of the rules that other crates refer to one by one. Unlike strings, they are checked by the compiler.

#![expect(missing_docs, reason = "each constant has the name of its rule")]

use super::{
    cluster_options, corosync, fencing, location, nodes, primitives, quorum, rules, schema, status,
};

pub const ALL_RESOURCES_STOPPED: &str = cluster_options::all_resources_stopped::RULE.id;
pub const FENCE_DELAYS_EQUAL: &str = fencing::timing::fence_delays_equal::RULE.id;
pub const FENCE_DEVICE_WITHOUT_MONITOR: &str =
    fencing::reliability::fence_device_without_monitor::RULE.id;
pub const FENCE_RACE: &str = fencing::timing::fence_race::RULE.id;
pub const FENCE_VIRSH_DEFAULT_DRIVER: &str =
    fencing::hypervisor_uris::fence_virsh_default_driver::RULE.id;
pub const FENCE_SHARED_HYPERVISOR: &str = fencing::reliability::fence_shared_hypervisor::RULE.id;
pub const FENCING_DISABLED: &str = fencing::missing::fencing_disabled::RULE.id;
pub const HOST_MAP_IGNORED: &str = fencing::targets::host_map_ignored::RULE.id;
pub const HYPERVISOR_URI_IMPLICIT_TLS: &str =
    fencing::hypervisor_uris::hypervisor_uri_implicit_tls::RULE.id;
pub const FENCE_PLUG_FIXED: &str = fencing::targets::fence_plug_fixed::RULE.id;
pub const HYPERVISOR_URI_UNENCRYPTED: &str =
    fencing::hypervisor_uris::hypervisor_uri_unencrypted::RULE.id;
pub const LOCATION_LEFT_BY_MOVE: &str = location::location_left_by_move::RULE.id;
pub const MAINTENANCE_MODE_LEFT_ON: &str = cluster_options::maintenance_mode_left_on::RULE.id;
pub const NODE_IN_MAINTENANCE: &str = nodes::node_in_maintenance::RULE.id;
pub const NODE_IN_STANDBY: &str = nodes::node_in_standby::RULE.id;
pub const NO_FENCE_DEVICE: &str = fencing::missing::no_fence_device::RULE.id;
pub const COROSYNC_NODE_NOT_IN_CIB: &str = corosync::corosync_node_not_in_cib::RULE.id;
pub const NODE_NOT_IN_COROSYNC: &str = corosync::node_not_in_corosync::RULE.id;
pub const NODE_UNCLEAN: &str = status::node_unclean::RULE.id;
pub const NODE_WITHOUT_FENCING: &str = fencing::missing::node_without_fencing::RULE.id;
pub const PARAMETER_UNKNOWN: &str = primitives::parameter_unknown::RULE.id;
pub const PASSWORD_IN_CLEAR: &str = primitives::password_in_clear::RULE.id;
pub const QUORUM_DEPENDS_ON_ONE_HYPERVISOR: &str =
    quorum::quorum_depends_on_one_hypervisor::RULE.id;
pub const RESET_METHOD_REBOOT: &str = fencing::false_success::reset_method_reboot::RULE.id;
pub const RESOURCE_FAILED: &str = status::resource_failed::RULE.id;
pub const RULE_EXPIRED: &str = rules::rule_expired::RULE.id;
pub const SCHEMA_MISSING: &str = schema::schema_missing::RULE.id;
pub const SCHEMA_UNKNOWN: &str = schema::schema_unknown::RULE.id;
pub const RESOURCE_UNMANAGED: &str = primitives::resource_unmanaged::RULE.id;
pub const SERVICE_WITHOUT_FAILOVER: &str = location::service_without_failover::RULE.id;
pub const WATCHDOG_FENCING_WITHOUT_TIE_BREAKER: &str =
    quorum::watchdog_fencing_without_tie_breaker::RULE.id;
pub const RESOURCE_WITHOUT_MONITOR: &str = primitives::resource_without_monitor::RULE.id;
pub const RESOURCE_WITHOUT_NODE: &str = location::resource_without_node::RULE.id;
