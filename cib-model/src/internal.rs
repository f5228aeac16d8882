//! Items that only the crates of this workspace need. They are not part of the API, and may change in any release.

pub use crate::analysis::dependencies::disks::{
    DataDisk, DiskPath, UnguardedDisk, data_disks, disks_of, sbd_disks, unguarded_disks,
    unguarded_exports, uses_reservations, world_wide_mounts,
};
pub use crate::analysis::dependencies::infrastructure::{
    Consumer, InfrastructureNeed, Provided, infrastructure_needs,
};
pub use crate::analysis::dependencies::needs_within_limit;
pub use crate::analysis::timeouts::repair::TimeoutRepair;
pub use crate::analysis::upgrade::rolling::RollingUpgrade;
pub use crate::cib::gap::{
    assumption, has_uncertain_devices, hides_agent_operations, hides_capacities,
    hides_node_attributes, hides_set_order, is_guide, never_enables_sbd,
};
pub use crate::cib::query::document::{first_masked_value, has_namespace};
pub use crate::cib::query::setting::is_hidden;
pub use crate::cluster::acls::{
    AclUser, UNRESTRICTED_USERS, enables_acls, may_be_filtered_for, with_hidden_parts,
};
pub use crate::cluster::arguments::{
    Argument, PREFERS_PLUG_SINCE, agent_arguments, is_passed_to_agent,
};
#[cfg(feature = "simulation")]
pub use crate::cluster::changed::{are_interpreted_alike, changed_cluster};
pub use crate::cluster::clock::{Periods, depends_on_time_zone, periods};
pub use crate::cluster::colocations::are_truncated;
pub use crate::cluster::durations::exceeded_timeout;
pub use crate::cluster::fencing::coverage::depends_on_itself;
pub use crate::cluster::fencing::device::bans::{
    is_plain_location, misplaced_ban, other_banned_node, sole_ban,
};
pub use crate::cluster::fencing::device::route_changes::{RouteChange, route_changes};
pub use crate::cluster::fencing::device::selectors::{SELECTORS, selectors};
pub use crate::cluster::fencing::expired_bans::{
    ExpiredBan, describe_lingering_bans, expired_bans, lingering_bans,
};
pub use crate::cluster::fencing::is_connection_parameter;
pub use crate::cluster::fencing::named_nodes::{fencing_members, fencing_node};
pub use crate::cluster::fencing::node_machines::{
    Machine, MachineKind, NodeMachine, is_same_host, node_machines,
};
pub use crate::cluster::fencing::race::{FenceRace, RaceTarget, lacks_priorities};
pub use crate::cluster::fencing::reboot_command::RebootCommand;
pub use crate::cluster::fencing::scsi_update::describe_scsi_update;
pub use crate::cluster::fencing::steps::left_out_of_levels;
pub use crate::cluster::host_lists::{host_machine_entries, mapped_plug};
pub use crate::cluster::machines::{
    PlugSource, SwitchedMachine, has_one_machine, switched_machines,
};
pub use crate::cluster::management::{Management, ManagementSwitch, management};
pub use crate::cluster::node_files::{with_files_of, with_votes, with_votes_of};
pub use crate::cluster::nodes::corosync::{corosync_nodes, link_address};
#[cfg(feature = "simulation")]
pub use crate::cluster::objects::placement_summaries;
pub use crate::cluster::options::effective_option_name;
pub use crate::cluster::options::repeated_watchdog_timeout;
pub use crate::cluster::platform::set_corosync_release;
#[cfg(feature = "readers")]
pub use crate::cluster::platform::tool_releases;
pub use crate::cluster::plug_conflict::{
    CONFLICTING_NAMES, PlugConflict, PlugReading, assumes_current_glib, plug_conflict,
};
pub use crate::cluster::plug_defect::{PlugDefect, plug_defect};
pub use crate::cluster::quorum::{
    Quorum, QuorumAid, cannot_join, is_blocked_by_wait_for_all, is_in_membership, lacks_quorum,
    missing_members, missing_without_quorum,
    sbd::{has_diskless_sbd, may_run_diskless_sbd, reload_endangers_sbd},
    voting_members,
};
pub use crate::cluster::recorded_failures::ignored_failures;
pub use crate::cluster::release::{ReleaseOrigin, known_release, release_of};
pub use crate::cluster::replication::{
    broken_replication, doubtful_drbd_score, recorded_replication,
};
pub use crate::cluster::resources::sbd_devices::lacks_sbd_devices;
pub use crate::cluster::shared_storage::dlm;
pub use crate::cluster::shipping::{
    MissingAgent, missing_agent, missing_cluster_glue, unlisted_agents,
};
pub use crate::cluster::status::fencing_history::{BY_HAND, FencingResult, fencing_results};
pub use crate::cluster::status::history::has_run_agent;
pub use crate::cluster::status::node_conditions::configured_condition;
pub use crate::cluster::status::pending_fencing::{
    failed_fencings, has_unresolved_failure, nodes_awaiting_fencing, relevant_failures,
    with_fencing_history,
};
pub use crate::cluster::status::promotion_scores::{PromotionScores, ScoreOwner, promotion_scores};
pub use crate::cluster::tickets::is_held_by_other_site;
pub use crate::connection::empty::is_needed;
pub use crate::corosync::changes::changed_corosync_settings;
pub use crate::corosync::qdevice::{DeviceFault, device_faults};
pub use crate::corosync::quorum::{heuristics_commands, heuristics_mode};
pub use crate::corosync::running::{DeviceState, RunningMember, RunningVotes};
pub use crate::corosync::unloaded::Unloaded;
pub use crate::corosync::values::{has_invalid_host, has_invalid_value};
pub use crate::facts::agent::catalogue::newest_package_of_agent;
pub use crate::facts::agent::corrections::tolerates_frequent_monitors;
pub use crate::facts::agent::suggestion::similar_fence_agents;
#[cfg(feature = "readers")]
pub use crate::facts::command_forms::ToolReleases;
pub use crate::facts::corosync::{
    corosync_needs_restart, corosync_needs_same_value, corosync_reads_at_start,
};
pub use crate::facts::fence_parameters::{
    later_release_of_fence_parameter, node_parameter, plug_names,
};
pub use crate::facts::fence_values::{ValueCheck, has_machine_list};
pub use crate::facts::pacemaker::NEWEST_TESTED_RELEASE;
pub use crate::facts::replication::is_drbd_constraint;
pub use crate::facts::sbd::{sbd_needs_restart, sbd_needs_same_value};
pub use crate::facts::synonyms::parameter_synonyms;
pub use crate::host::disk_name::DiskName;
pub use crate::host::sbd::environment_file;
pub use crate::host::sbd::sbd_variable_at;
pub use crate::input::companions::GENERATED_COROSYNC;
pub use crate::input::damage::damaged_hash;
pub use crate::input::decode::decode_lossy;
pub use crate::input::host_files::host_folder;
pub use crate::libvirt::daemon::syntax::expected_syntax;
pub use crate::libvirt::uri::{parse_hypervisor_uri, simulating_driver};
#[cfg(feature = "readers")]
pub use crate::readers::other_formats::status_line;
#[cfg(feature = "readers")]
pub use crate::readers::paste::lacks_backslash;
#[cfg(feature = "readers")]
pub use crate::readers::translation::{
    Mistake, accept_commands, acts_on_cluster, altering_damage,
    generated::{GeneratedFiles, generated_files},
    literals::{is_editable, literal_edit},
    omitted_changes, unsupported_commands,
};
#[cfg(feature = "readers")]
pub use crate::readers::{
    comments::comments_above_lines,
    document::format::is_program_source,
    document::play::{
        Play,
        discovery::FoundPlays,
        doubt::{Doubt, DoubtCause},
        repository::{Repository, RepositoryEntry, may_be_playbook},
    },
    parts::CrmContext,
    script::{Unfollowed, UnfollowedReason},
    shell::prompt::has_prompt,
};
pub use crate::resolved::sbd::sbd_values;
pub use crate::secrets::exit_reasons::{mask_log_message, secret_values, without_secrets};
#[cfg(feature = "readers")]
pub use crate::secrets::hidden::translate_in_context;
pub use crate::secrets::hidden::{part_of, without_password};
#[cfg(feature = "simulation")]
pub use crate::simulation::change::{
    apply::fix_edits,
    definition::definitions,
    difference::ElementPair,
    element::{Element, Inexpressible},
    patch::render_patch,
    script::{CRM_HEADER, crm_script, is_pcs_script, pcs_script},
};
#[cfg(feature = "simulation")]
pub use crate::simulation::diff::{
    failover::{FailoverCheck, lost_failover},
    interruptions::Interruption,
    manual_stops::{ManualStop, manual_stops},
    new_status::{NewStatus, apply_new_status},
    normal_operation::{has_maintenance, without_maintenance},
    phases::{Phase, Prediction, predictions, unchecked_times, unknown_failures},
    preconditions::{Precondition, Preconditions, outage_preconditions},
    resilience::Avoidance,
    sites::{Site, has_arbitrary_id, sites},
    unmanaged::Unmanaged,
    unstarted::{Hindrance, Unstarted},
};
#[cfg(feature = "simulation")]
pub use crate::simulation::drill::{
    budget::{Budget, has_too_many_instances},
    execution_order::ExecutionOrder,
    judgement::{Judgement, Loss, Shortfall},
    model::setters::{attribute_setter, connectivity_attributes},
    simulator::{
        count_runs,
        quorum::{acts_without, assumes_votes},
    },
    what_if::ended_conditions::ConditionKind,
};
#[cfg(feature = "simulation")]
pub use crate::simulation::plan::{causes::verify_causes, header::add_review};
#[cfg(feature = "simulation")]
pub use crate::simulation::priorities::with_priorities;
#[cfg(feature = "simulation")]
pub use crate::simulation::without_conditions::down_without_conditions;
pub use crate::text::quote::escape_unprintable;
pub use crate::text::sort::{
    SortedGroups, StableSort, in_key_order, sorted_unique, values_in_key_order,
};
pub use crate::text::source::renamed;
pub use crate::text::spaces::special_space_in_toml;
pub use crate::text::suggest::suggest_name;
pub use crate::value::placeholder::{is_description, is_omission, is_stand_in, is_unknown};
pub use crate::xml::declaration::{ambiguous_character, declared_value};
pub use crate::xml::recovery::without_surrounding_text;
pub use crate::xml::root::has_cib_marks;
pub use crate::xml::unloadable::unloadable_syntax;
