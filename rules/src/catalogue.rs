//! The list of all rules. To add one, create its file in the folder of its area, and declare the module here. `build.rs`
//! then adds it to [`ALL`].

use std::sync::LazyLock;

use foldhash::HashMap;

use crate::rule::Rule;
use crate::traits::Traits;

mod acls {
    pub(super) mod acl_old_syntax;
    pub(super) mod acl_permission_matches_nothing;
    pub(super) mod acl_permission_overridden;
    pub(super) mod acl_role_repeated;
    pub(super) mod acl_role_unused;
    pub(super) mod acl_user_unrestricted;
    pub(super) mod acl_user_without_role;
    pub(super) mod acl_writes_everything;
    pub(super) mod acls_not_enforced;
    pub(super) mod acls_without_users;
}

mod alerts {
    pub(super) mod alert_for_no_event;
    pub(super) mod alert_option_unknown;
    pub(super) mod alert_path_relative;
    pub(super) mod alert_path_writable;
    pub(super) mod alert_recipient_empty;
    pub(super) mod alert_recipient_repeated;
    pub(super) mod alert_timeout_ignored;
    pub(super) mod alert_timestamp_empty;
}

mod bundles {
    pub(super) mod bundle_address_invalid;
    pub(super) mod bundle_control_port_shared;
    pub(super) mod bundle_mapping_reserved;
    pub(super) mod bundle_masters;
    pub(super) mod bundle_network_unused;
    pub(super) mod bundle_number_clipped;
    pub(super) mod bundle_parameters_ignored;
    pub(super) mod bundle_port_invalid;
    pub(super) mod bundle_replicas_per_host_reset;
    pub(super) mod bundle_rkt;
    pub(super) mod bundle_unreachable;
}

mod clones {
    pub(super) mod clone_interleave_mismatch;
    pub(super) mod clone_limits_contradictory;
    pub(super) mod clone_node_max_ignored;
    pub(super) mod clone_not_interleaved;
    pub(super) mod clone_number_invalid;
    pub(super) mod clone_without_instances;
    pub(super) mod clone_without_notify;
    pub(super) mod drbd_differs_from_cib;
    pub(super) mod drbd_fencing_incomplete;
    pub(super) mod drbd_on_any_node;
    pub(super) mod globally_unique_ignored;
    pub(super) mod local_filesystem_cloned;
    pub(super) mod master_element;
    pub(super) mod meta_attribute_renamed;
    pub(super) mod notification_not_supported;
    pub(super) mod promotable_group_apart;
    pub(super) mod promotable_refused;
    pub(super) mod promoted_instance_unmonitored;
    pub(super) mod promoted_limit_without_promotable;
    pub(super) mod promotion_not_supported;
    pub(super) mod role_renamed;
    pub(super) mod two_primaries_under_local_filesystem;
    pub(super) mod unpromoted_instance_unmonitored;
}

mod cluster_options {
    pub(super) mod all_resources_stopped;
    pub(super) mod default_among_options;
    pub(super) mod have_watchdog_by_hand;
    pub(super) mod internal_timeout_changed;
    pub(super) mod maintenance_mode_left_on;
    pub(super) mod option_deprecated;
    pub(super) mod option_dropped;
    pub(super) mod option_misspelt;
    pub(super) mod option_moved;
    pub(super) mod option_renamed;
    pub(super) mod option_too_new;
    pub(super) mod option_value_hidden;
    pub(super) mod option_value_invalid;
    pub(super) mod option_value_misread;
    pub(super) mod option_value_renamed;
    pub(super) mod option_without_effect;
    pub(super) mod profile_option_differs;
    pub(super) mod recovery_delayed;
    pub(super) mod remote_clear_port_open;
    pub(super) mod remote_tls_port_anonymous;
    pub(super) mod start_retried_forever;
    pub(super) mod startup_probes_disabled;
}

mod colocation {
    pub(super) mod accessory_moves_service;
    pub(super) mod address_without_promoted;
    pub(super) mod cluster_never_settles;
    pub(super) mod colocation_apart_in_part;
    pub(super) mod colocation_attribute_undefined;
    pub(super) mod colocation_impossible;
    pub(super) mod colocation_influence_invalid;
    pub(super) mod colocation_of_templates;
    pub(super) mod colocation_outweighed;
    pub(super) mod colocation_score_attribute;
    pub(super) mod colocation_set_without_effect;
    pub(super) mod colocation_with_itself;
    pub(super) mod colocation_without_score;
    pub(super) mod colocations_opposite;
    pub(super) mod constraint_with_instance;
    pub(super) mod device_mounted_twice;
    pub(super) mod exporter_moves_service;
    pub(super) mod needed_resource_elsewhere;
    pub(super) mod profile_colocation_differs;
    pub(super) mod resource_left_behind;
    pub(super) mod resources_apart_outnumber_nodes;
    pub(super) mod set_attribute_ignored;
    pub(super) mod set_order_listed;
}

mod corosync {
    pub(super) mod cluster_name_differs;
    pub(super) mod corosync_address_families_mixed;
    pub(super) mod corosync_address_family_refused;
    pub(super) mod corosync_address_ignored;
    pub(super) mod corosync_address_loopback;
    pub(super) mod corosync_address_repeated;
    pub(super) mod corosync_compression_without_model;
    pub(super) mod corosync_consensus_short;
    pub(super) mod corosync_crypto_refused;
    pub(super) mod corosync_debug_left_on;
    pub(super) mod corosync_depends_on_resource;
    pub(super) mod corosync_files_differ;
    pub(super) mod corosync_interface_refused;
    pub(super) mod corosync_key_in_file;
    pub(super) mod corosync_knet_setting_ignored;
    pub(super) mod corosync_link_half_tuned;
    pub(super) mod corosync_link_over_sctp;
    pub(super) mod corosync_links_uneven;
    pub(super) mod corosync_malformed;
    pub(super) mod corosync_multicast;
    pub(super) mod corosync_node_id_repeated;
    pub(super) mod corosync_node_name_repeated;
    pub(super) mod corosync_node_not_in_cib;
    pub(super) mod corosync_node_without_address;
    pub(super) mod corosync_node_without_id;
    pub(super) mod corosync_node_without_name;
    pub(super) mod corosync_nodelist_missing;
    pub(super) mod corosync_setting_removed;
    pub(super) mod corosync_setting_unknown;
    pub(super) mod corosync_single_link;
    pub(super) mod corosync_timeout_refused;
    pub(super) mod corosync_too_many_links;
    pub(super) mod corosync_transport_outdated;
    pub(super) mod corosync_unencrypted;
    pub(super) mod corosync_upgrade_breaks;
    pub(super) mod corosync_value_ignored;
    pub(super) mod corosync_value_refused;
    pub(super) mod node_id_differs_from_corosync;
    pub(super) mod node_not_in_corosync;
    pub(super) mod profile_corosync_differs;
    pub(super) mod remote_node_in_corosync;
}

mod fencing {
    pub(super) mod false_success {
        pub(crate) mod fence_action_stops_nothing;
        pub(crate) mod fence_agent_for_testing;
        pub(crate) mod fence_device_stops_nothing;
        pub(crate) mod fence_method_cycle;
        pub(crate) mod fence_success_premature;
        pub(crate) mod libvirt_off_unverified;
        pub(crate) mod missing_counts_as_off;
        pub(crate) mod reset_method_reboot;
    }

    pub(super) mod hypervisor_uris {
        pub(crate) mod fence_virsh_default_driver;
        pub(crate) mod hypervisor_uri_alias;
        pub(crate) mod hypervisor_uri_implicit_tls;
        pub(crate) mod hypervisor_uri_local;
        pub(crate) mod hypervisor_uri_malformed;
        pub(crate) mod hypervisor_uri_parameter_ignored;
        pub(crate) mod hypervisor_uri_parameter_invalid;
        pub(crate) mod hypervisor_uri_password;
        pub(crate) mod hypervisor_uri_socket;
        pub(crate) mod hypervisor_uri_test_driver;
        pub(crate) mod hypervisor_uri_unencrypted;
        pub(crate) mod hypervisor_uri_unknown_driver;
        pub(crate) mod hypervisor_uri_unknown_transport;
        pub(crate) mod hypervisor_uri_without_command;
        pub(crate) mod hypervisor_uri_without_host;
        pub(crate) mod hypervisor_uri_wrong_path;
    }

    pub(super) mod libvirt {
        pub(crate) mod domain_defined_twice;
        pub(crate) mod domain_definition_invalid;
        pub(crate) mod fence_domain_numeric;
        pub(crate) mod fence_domain_of_another_node;
        pub(crate) mod fence_domain_of_other_driver;
        pub(crate) mod fence_domain_unknown;
        pub(crate) mod libvirtd_asks_for_credentials;
        pub(crate) mod libvirtd_conf_malformed;
        pub(crate) mod libvirtd_listen_ignored;
        pub(crate) mod libvirtd_listens_elsewhere;
        pub(crate) mod libvirtd_not_listening;
        pub(crate) mod libvirtd_open_without_need;
        pub(crate) mod libvirtd_port_mismatch;
        pub(crate) mod libvirtd_setting_invalid;
        pub(crate) mod libvirtd_setting_repeated;
        pub(crate) mod libvirtd_setting_unknown;
        pub(crate) mod libvirtd_tcp_without_authentication;
        pub(crate) mod libvirtd_tls_without_verification;
    }

    pub(super) mod missing {
        pub(crate) mod dlm_fencing_disabled;
        pub(crate) mod domain_without_fence_device;
        pub(crate) mod fence_agent_not_shipped;
        pub(crate) mod fence_device_stopped;
        pub(crate) mod fence_device_unusable;
        pub(crate) mod fencing_disabled;
        pub(crate) mod fencing_not_awaited;
        pub(crate) mod no_fence_device;
        pub(crate) mod node_without_fencing;
        pub(crate) mod requires_fencing_while_disabled;
        pub(crate) mod shared_storage_without_fencing;
        pub(crate) mod startup_fencing_disabled;
    }

    pub(super) mod parameters {
        pub(crate) mod fence_address_invalid;
        pub(crate) mod fence_device_node_expression;
        pub(crate) mod fence_device_with_rules;
        pub(crate) mod fence_device_with_several_sets;
        pub(crate) mod fence_file_on_cluster_storage;
        pub(crate) mod fence_file_unusable;
        pub(crate) mod fence_host_unverified;
        pub(crate) mod fence_login_without_sudo;
        pub(crate) mod fence_parameter_ignored;
        pub(crate) mod fence_parameter_misspelt;
        pub(crate) mod fence_parameter_quoted;
        pub(crate) mod fence_parameter_rejected;
        pub(crate) mod fence_parameter_renamed;
        pub(crate) mod fence_parameter_repeated;
        pub(crate) mod fence_port_invalid;
    }

    pub(super) mod reliability {
        pub(crate) mod fence_device_cloned;
        pub(crate) mod fence_device_depends_on_resource;
        pub(crate) mod fence_device_grouped;
        pub(crate) mod fence_device_without_monitor;
        pub(crate) mod fence_monitor_proves_nothing;
        pub(crate) mod fence_shared_hypervisor;
        pub(crate) mod fenced_by_own_board_only;
        pub(crate) mod healthy_node_fenced;
        pub(crate) mod requires_invalid;
    }

    pub(super) mod sbd {
        pub(crate) mod sbd_differs_from_cib;
        pub(crate) mod sbd_disk_not_dedicated;
        pub(crate) mod sbd_not_running;
        pub(crate) mod sbd_setting_risky;
        pub(crate) mod watchdog_device_refused;
        pub(crate) mod watchdog_fencing_of_two_nodes;
        pub(crate) mod watchdog_timeout_automatic;
        pub(crate) mod watchdog_timeout_exceeds_fencing_timeout;
        pub(crate) mod watchdog_timeout_with_sbd_disk;
        pub(crate) mod watchdog_timeout_without_watchdog;
    }

    pub(super) mod self_fencing {
        pub(crate) mod fence_device_prefers_target;
        pub(crate) mod fence_device_without_ban;
        pub(crate) mod fence_endpoint_in_cluster;
        pub(crate) mod fence_endpoint_on_target;
        pub(crate) mod hypervisor_uri_on_target;
    }

    pub(super) mod storage {
        pub(crate) mod fence_device_never_unfences;
        pub(crate) mod fence_disk_name_unstable;
        pub(crate) mod fence_provides_unknown;
        pub(crate) mod fence_scsi_without_devices;
        pub(crate) mod requires_unfencing_on_fence_device;
        pub(crate) mod requires_unfencing_without_device;
        pub(crate) mod shared_disk_not_fenced;
        pub(crate) mod storage_used_before_fencing;
        pub(crate) mod unfencing_device_banned;
    }

    pub(super) mod targets {
        pub(crate) mod fence_board_shared;
        pub(crate) mod fence_plug_fixed;
        pub(crate) mod fence_plug_invalid;
        pub(crate) mod fence_plug_shared;
        pub(crate) mod fence_plugs_differ;
        pub(crate) mod fence_target_not_in_hostlist;
        pub(crate) mod fence_target_unknown;
        pub(crate) mod host_check_invalid;
        pub(crate) mod host_check_unanswered;
        pub(crate) mod host_check_without_list;
        pub(crate) mod host_list_cut;
        pub(crate) mod host_list_unread;
        pub(crate) mod host_map_ignored;
        pub(crate) mod host_map_malformed;
        pub(crate) mod host_map_read_differently;
        pub(crate) mod hostlist_detached_domain;
        pub(crate) mod hostlist_duplicate;
        pub(crate) mod hostlist_extra_colon;
        pub(crate) mod hostlist_numeric_domain;
        pub(crate) mod hostlist_separator;
        pub(crate) mod hostlist_upper_case;
        pub(crate) mod machine_of_another_cluster;
        pub(crate) mod machine_of_another_node;
    }

    pub(super) mod timing {
        pub(crate) mod fence_delay_above_limit;
        pub(crate) mod fence_delay_in_larger_cluster;
        pub(crate) mod fence_delay_unreadable;
        pub(crate) mod fence_delay_uses_up_timeout;
        pub(crate) mod fence_delays_equal;
        pub(crate) mod fence_list_timeout_too_long;
        pub(crate) mod fence_race;
        pub(crate) mod fence_timeout_too_short;
        pub(crate) mod fence_timeout_unit;
        pub(crate) mod priority_fencing_delay_too_short;
        pub(crate) mod priority_fencing_delay_without_priority;
        pub(crate) mod reboot_timeout_ignored;
        pub(crate) mod timeout_chain_broken;
    }
}

mod fencing_topology {
    pub(super) mod fence_device_outside_topology;
    pub(super) mod fencing_level_board_without_power;
    pub(super) mod fencing_level_device_repeated;
    pub(super) mod fencing_level_device_spent;
    pub(super) mod fencing_level_dropped;
    pub(super) mod fencing_level_fences_nothing;
    pub(super) mod fencing_level_heuristic_late;
    pub(super) mod fencing_level_incomplete;
    pub(super) mod fencing_level_never_tried;
    pub(super) mod fencing_level_replaced;
    pub(super) mod fencing_level_starts_copies;
    pub(super) mod fencing_level_unknown_device;
    pub(super) mod fencing_level_unknown_target;
    pub(super) mod fencing_level_wrong_device;
    pub(super) mod node_without_fencing_level;
}

mod groups {
    pub(super) mod colocation_with_group_apart;
    pub(super) mod group_apart;
    pub(super) mod group_member_not_critical;
    pub(super) mod profile_group_order;
}

mod location {
    pub(super) mod change_causes_outage;
    pub(super) mod connectivity_outweighed;
    pub(super) mod constraint_about_nothing;
    pub(super) mod constraint_inside_clone;
    pub(super) mod constraint_on_group_member;
    pub(super) mod constraint_repeated;
    pub(super) mod constraint_role_never_held;
    pub(super) mod constraint_with_lifetime;
    pub(super) mod location_contradicted;
    pub(super) mod location_left_by_move;
    pub(super) mod location_node_unknown;
    pub(super) mod location_pattern_invalid;
    pub(super) mod location_pattern_without_match;
    pub(super) mod location_role_ignored;
    pub(super) mod location_rule_role_invalid;
    pub(super) mod location_rule_without_score;
    pub(super) mod location_tied_at_infinity;
    pub(super) mod location_with_several_rules;
    pub(super) mod node_attribute_missing;
    pub(super) mod probes_off_where_allowed;
    pub(super) mod profile_location_differs;
    pub(super) mod resource_without_node;
    pub(super) mod score_attribute_without_score;
    pub(super) mod score_beyond_infinity;
    pub(super) mod service_without_failover;
    pub(super) mod stickiness_outweighed;
}

mod nodes {
    pub(super) mod capacity_unused;
    pub(super) mod demand_above_capacity;
    pub(super) mod health_agent_leaves_node;
    pub(super) mod host_file_malformed;
    pub(super) mod host_files_differ;
    pub(super) mod host_setting_invalid;
    pub(super) mod needed_service_disabled;
    pub(super) mod node_attribute_not_boolean;
    pub(super) mod node_attribute_reserved;
    pub(super) mod node_discovery_attribute;
    pub(super) mod node_discovery_ignored;
    pub(super) mod node_health_ignored;
    pub(super) mod node_health_not_a_score;
    pub(super) mod node_id_repeated;
    pub(super) mod node_in_maintenance;
    pub(super) mod node_in_standby;
    pub(super) mod node_name_repeated;
    pub(super) mod node_name_unusable;
    pub(super) mod node_type_normal;
    pub(super) mod node_type_ping;
    pub(super) mod utilization_ignored;
    pub(super) mod utilization_value_misread;
}

mod operations {
    pub(super) mod custom_operation_unheeded;
    pub(super) mod default_timeout_below_advised;
    pub(super) mod failure_ignored;
    pub(super) mod foreign_operation_default;
    pub(super) mod interval_origin_ignored;
    pub(super) mod monitor_off;
    pub(super) mod monitor_role_never_held;
    pub(super) mod on_fail_fences_without_fencing;
    pub(super) mod on_fail_invalid;
    pub(super) mod on_fail_refused;
    pub(super) mod operation_cannot_recur;
    pub(super) mod operation_interval_below_advised;
    pub(super) mod operation_misspelt;
    pub(super) mod operation_not_supported;
    pub(super) mod operation_option_for_agent;
    pub(super) mod operation_option_unread;
    pub(super) mod operation_repeated;
    pub(super) mod operation_requires;
    pub(super) mod operation_role_ignored;
    pub(super) mod operation_time_invalid;
    pub(super) mod operation_timeout_below_advised;
    pub(super) mod profile_operation_differs;
    pub(super) mod start_delay_long;
    pub(super) mod stop_timeout_long;
    pub(super) mod stopped_monitor_on_clone;
    pub(super) mod time_in_milliseconds;
}

mod ordering {
    pub(super) mod order_action_impossible;
    pub(super) mod order_duplicate;
    pub(super) mod order_redundant;
    pub(super) mod order_require_all_ignored;
    pub(super) mod order_symmetrical_ignored;
    pub(super) mod order_with_itself;
    pub(super) mod order_with_require_all;
    pub(super) mod order_with_score;
    pub(super) mod order_without_effect;
    pub(super) mod ordering_loop;
    pub(super) mod profile_order_differs;
    pub(super) mod replication_stopped_too_early;
    pub(super) mod start_before_needed_resource;
    pub(super) mod stop_order_restarts_resource;
    pub(super) mod stop_waits_for_start;
}

mod primitives {
    pub(super) mod agent_class_dropped;
    pub(super) mod agent_misspelt;
    pub(super) mod agent_node_list_unmatched;
    pub(super) mod agent_provider_wrong;
    pub(super) mod agent_removed;
    pub(super) mod agent_replaced;
    pub(super) mod agent_requirement_unmet;
    pub(super) mod controld_parameter_renamed;
    pub(super) mod default_value_deprecated;
    pub(super) mod disk_of_another_cluster;
    pub(super) mod dropped_with_resource;
    pub(super) mod failure_stickiness_removed;
    pub(super) mod failure_timeout_too_short;
    pub(super) mod failure_timeout_with_block;
    pub(super) mod filesystem_type_removed;
    pub(super) mod host_starts_cluster_resource;
    pub(super) mod isolation_removed;
    pub(super) mod lock_manager_not_in_cluster;
    pub(super) mod lvm_conf_blocks_activation;
    pub(super) mod meta_attribute_misspelt;
    pub(super) mod meta_attribute_retired;
    pub(super) mod meta_attribute_value_invalid;
    pub(super) mod meta_attribute_without_effect;
    pub(super) mod migration_not_supported;
    pub(super) mod migration_threshold_negative;
    pub(super) mod migration_threshold_zero;
    pub(super) mod outer_setting_overridden;
    pub(super) mod parameter_deprecated;
    pub(super) mod parameter_empty;
    pub(super) mod parameter_for_service;
    pub(super) mod parameter_given_twice;
    pub(super) mod parameter_missing;
    pub(super) mod parameter_unknown;
    pub(super) mod parameter_value_invalid;
    pub(super) mod password_in_clear;
    pub(super) mod profile_agent_missing;
    pub(super) mod profile_default_differs;
    pub(super) mod profile_meta_attribute_differs;
    pub(super) mod profile_parameter_differs;
    pub(super) mod resource_agent_for_testing;
    pub(super) mod resource_defaults_for_agents;
    pub(super) mod resource_stickiness_unset;
    pub(super) mod resource_stopped;
    pub(super) mod resource_unmanaged;
    pub(super) mod resource_without_monitor;
    pub(super) mod setting_in_wrong_set;
    pub(super) mod target_role_not_promotable;
    pub(super) mod unique_parameter_shared;
    pub(super) mod unit_conflicts_with_cluster;
    pub(super) mod value_hidden_by_set;
}

mod quorum {
    pub(super) mod corosync_not_reloaded;
    pub(super) mod expected_votes_differ;
    pub(super) mod fence_delay_with_quorum_device;
    pub(super) mod heuristics_command_fails;
    pub(super) mod heuristics_command_relative;
    pub(super) mod heuristics_without_command;
    pub(super) mod last_man_standing_without_wait_for_all;
    pub(super) mod no_quorum_fences_without_fencing;
    pub(super) mod no_quorum_frozen_without_fencing;
    pub(super) mod no_quorum_ignored;
    pub(super) mod no_quorum_ignored_in_larger_cluster;
    pub(super) mod no_quorum_ignored_without_fencing;
    pub(super) mod no_quorum_not_frozen_with_dlm;
    pub(super) mod no_quorum_policy_invalid;
    pub(super) mod qdevice_algorithm_unsuitable;
    pub(super) mod qdevice_not_voting;
    pub(super) mod qdevice_setting_refused;
    pub(super) mod qdevice_votes_mismatch;
    pub(super) mod qdevice_without_model;
    pub(super) mod qnetd_on_member;
    pub(super) mod quorum_depends_on_one_hypervisor;
    pub(super) mod quorum_depends_on_one_node;
    pub(super) mod quorum_provider_missing;
    pub(super) mod quorum_setting_ignored;
    pub(super) mod quorum_settings_refused;
    pub(super) mod two_node_in_other_cluster;
    pub(super) mod two_node_missing;
    pub(super) mod wait_for_all_off;
    pub(super) mod watchdog_fencing_without_tie_breaker;
    pub(super) mod watchdog_timeout_below_sync_timeout;
}

mod remote {
    pub(super) mod container_unknown;
    pub(super) mod guest_ordered_with_contents;
    pub(super) mod remote_address_shared;
    pub(super) mod remote_connection_in_constraint;
    pub(super) mod remote_name_taken;
    pub(super) mod remote_node_in_collective;
    pub(super) mod remote_option_invalid;
}

mod rules {
    pub(super) mod agent_expression_without_provider;
    pub(super) mod condition_out_of_place;
    pub(super) mod date_end_without_time;
    pub(super) mod date_part_ignored;
    pub(super) mod date_part_out_of_range;
    pub(super) mod date_part_unreadable;
    pub(super) mod date_range_reversed;
    pub(super) mod date_read_otherwise;
    pub(super) mod date_spec_between_rechecks;
    pub(super) mod date_spec_with_moon;
    pub(super) mod date_unreadable;
    pub(super) mod defined_with_value;
    pub(super) mod duration_with_end;
    pub(super) mod expression_on_role;
    pub(super) mod expression_value_mistyped;
    pub(super) mod expression_without_value;
    pub(super) mod node_attribute_misspelt;
    pub(super) mod node_expression_in_operation;
    pub(super) mod rule_always_true;
    pub(super) mod rule_expired;
    pub(super) mod rule_matches_nothing;
    pub(super) mod rule_never_true;
    pub(super) mod rule_score_ignored;
    pub(super) mod set_with_several_rules;
    pub(super) mod submatch_without_group;
    pub(super) mod value_source_outside_location;
}

mod schema {
    pub(super) mod allow_without_effect;
    pub(super) mod cib_never_pushed;
    pub(super) mod cib_push_stale;
    pub(super) mod command_id_unknown;
    pub(super) mod command_not_checked;
    pub(super) mod command_unsupported;
    pub(super) mod conflicting_attributes;
    pub(super) mod dangling_reference;
    pub(super) mod duplicate_id;
    pub(super) mod feature_set_too_new;
    pub(super) mod foreign_document;
    pub(super) mod foreign_namespace;
    pub(super) mod invalid_value;
    pub(super) mod line_unreadable;
    pub(super) mod misplaced_element;
    pub(super) mod missing_attribute;
    pub(super) mod missing_element;
    pub(super) mod not_in_schema;
    pub(super) mod nvpair_name_repeated;
    pub(super) mod nvpair_reference_with_name;
    pub(super) mod nvpair_without_value;
    pub(super) mod remote_clear_port_deprecated;
    pub(super) mod repeated_element;
    pub(super) mod role_variable_ignored;
    pub(super) mod schema_disabled;
    pub(super) mod schema_missing;
    pub(super) mod schema_too_new;
    pub(super) mod schema_unknown;
    pub(super) mod sets_not_by_score;
    pub(super) mod text_damaged;
    pub(super) mod unexpected_text;
    pub(super) mod unknown_attribute;
    pub(super) mod unknown_element;
    pub(super) mod upgrade_refused;
    pub(super) mod valid_by_other_schema;
    pub(super) mod xml_syntax;
}

mod status {
    pub(super) mod fail_count_unreadable;
    pub(super) mod node_offline;
    pub(super) mod node_releases_mixed;
    pub(super) mod node_shutting_down;
    pub(super) mod node_unclean;
    pub(super) mod operation_near_timeout;
    pub(super) mod quorum_lost;
    pub(super) mod removed_resource_active;
    pub(super) mod resource_active_twice;
    pub(super) mod resource_banned_by_failures;
    pub(super) mod resource_blocked;
    pub(super) mod resource_failed;
    pub(super) mod status_malformed;
    pub(super) mod status_of_unknown_node;
}

mod tags {
    pub(super) mod tag_member_not_resource;
    pub(super) mod tag_member_repeated;
    pub(super) mod tag_member_unknown;
    pub(super) mod template_reference_invalid;
    pub(super) mod template_unused;
}

mod tickets {
    pub(super) mod ticket_demotes_any_role;
    pub(super) mod ticket_fence_without_fencing;
    pub(super) mod ticket_time_invalid;
}

/// All rules, ordered by id.
// Rules are constants so that their texts are emitted here, away from the code that every run pages in. Only the rules
// that are also exported below are statics, so that each has a single address.
pub static ALL: &[&Rule] = &include!(concat!(env!("OUT_DIR"), "/all.rs"));

/// The traits of the rules in [`ALL`], in the same order.
static TRAITS: [Option<Traits>; ALL.len()] = include!(concat!(env!("OUT_DIR"), "/traits.rs"));

/// Returns the traits that a rule declares in its file.
pub fn declared_traits(rule: &Rule) -> Option<&'static Traits> {
    TRAITS[position(rule.id)?].as_ref()
}

fn position(id: &str) -> Option<usize> {
    static POSITIONS: LazyLock<HashMap<&str, usize>> =
        LazyLock::new(|| ALL.iter().map(|rule| rule.id).zip(0..).collect());

    POSITIONS.get(id).copied()
}

pub mod ids;

/// The rule for a `cib-lint` allow comment that suppresses no finding.
pub static ALLOW_WITHOUT_EFFECT: &Rule = &schema::allow_without_effect::RULE;

/// The rule for an outage that a comparison with a baseline predicts.
pub static CHANGE_CAUSES_OUTAGE: &Rule = &location::change_causes_outage::RULE;

/// The rule for a disk that two clusters of one run mount.
pub static DISK_OF_ANOTHER_CLUSTER: &Rule = &primitives::disk_of_another_cluster::RULE;

/// The rule for a machine that two clusters of one run fence.
pub static MACHINE_OF_ANOTHER_CLUSTER: &Rule = &fencing::targets::machine_of_another_cluster::RULE;

/// The rule for a change that gives a node the machine of another.
pub static MACHINE_OF_ANOTHER_NODE: &Rule = &fencing::targets::machine_of_another_node::RULE;

/// The rule for a document that is not well-formed XML.
pub static XML_SYNTAX: &Rule = &schema::xml_syntax::RULE;

/// The rule for a line of crm or pcs text that cannot be parsed.
pub static LINE_UNREADABLE: &Rule = &schema::line_unreadable::RULE;

/// The rule for a command that is not followed.
pub static COMMAND_NOT_CHECKED: &Rule = &schema::command_not_checked::RULE;

/// The rule for a command that the present or the target release of pcs or crmsh rejects.
pub static COMMAND_UNSUPPORTED: &Rule = &schema::command_unsupported::RULE;

/// The rule for a command that names a resource or node which a new cluster does not have.
pub static COMMAND_ID_UNKNOWN: &Rule = &schema::command_id_unknown::RULE;

/// The rule for a copy of the CIB whose changes do not reach the cluster.
pub static CIB_NEVER_PUSHED: &Rule = &schema::cib_never_pushed::RULE;

/// The rule for a push that undoes other changes.
pub static CIB_PUSH_STALE: &Rule = &schema::cib_push_stale::RULE;

/// The rule for a variable or key that the Ansible role `ha_cluster` ignores.
pub static ROLE_VARIABLE_IGNORED: &Rule = &schema::role_variable_ignored::RULE;

/// The rule for crm or pcs text that was damaged, for example by copying and pasting.
pub static TEXT_DAMAGED: &Rule = &schema::text_damaged::RULE;

/// The rule for an XML document that is not a cluster configuration.
pub static FOREIGN_DOCUMENT: &Rule = &schema::foreign_document::RULE;

/// Former rule ids that may still be in users' settings, each with its current id.
const FORMER_IDS: [(&str, &str); 3] = [
    ("fence-parameter-missing", "parameter-missing"),
    ("reboot-method-ignored", "parameter-unknown"),
    ("reset-method-invalid", "parameter-value-invalid"),
];

impl Rule {
    /// Returns the id of the rule that this one was split from, or else its own. Settings and baselines with that id
    /// cover both rules.
    #[doc(hidden)]
    pub fn original_id(&self) -> &'static str {
        if self.id == COMMAND_NOT_CHECKED.id {
            LINE_UNREADABLE.id
        } else {
            self.id
        }
    }

    /// Returns whether a flag or setting that names this rule applies to another.
    #[doc(hidden)]
    pub fn covers(&self, other: &Self) -> bool {
        self.id == other.id || self.id == other.original_id()
    }
}

/// Returns the rule with this id. A former id returns the rule that replaced it.
///
/// ```
/// let rule = cib_rules::find("xml-syntax").unwrap();
/// assert_eq!(rule.severity, cib_rules::Severity::Error);
/// assert!(cib_rules::find("no-such-rule").is_none());
/// ```
pub fn find(id: &str) -> Option<&'static Rule> {
    let former = FORMER_IDS.iter().find(|(former, _)| *former == id);
    let id = former.map_or(id, |(_, id)| id);
    ALL.get(position(id)?).copied()
}
/// The reader of scripts reports this too, for a command that pcs refuses.
pub static CONSTRAINT_INSIDE_CLONE: &Rule = &location::constraint_inside_clone::RULE;
