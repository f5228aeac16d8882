//! The public API of `cib_model` that must keep compiling.

use super::any;

#[rustfmt::skip]
fn paths() {
    { use cib_model::{AclPermission, AclRight, AclRole, AclSubject, AclUser, Acls, AddressApart, Agent, AgentAction, AgentMeant,
        AgentParameter, Alert, Alerts, Amount, Apart, Attr, AttributeSet, BOOTSTRAP_OPTIONS, Boolean, Bundle, CalendarDay,
        CalendarLength, CalendarTime, Change, Cib, CloneResource, Cluster, ClusterNode, ClusterResource, Colocated, ColocatedPair,
        Colocation, ColocationConflict, Commands, Comment, Companions, Compression, Condition, Configuration, Connection,
        Constraints, Container, CorosyncConf, CrmConfig, CutDelay, DEFAULT_FENCING_TIMEOUT, DaemonProblem, DaemonProblemKind,
        DaemonValue, Date, DateExpression, DateParts, DateTime, Decided, Domain, DomainText, DroppedWith, Duration, Edit, Edits,
        Encoding, EncodingError, Endpoint, Expression, Extra, FailCount, Failure, Fate, FenceDevice, FencedMachine, FencingLevel,
        FencingStep, FencingTopology, FileId, FileKind, Flaw, GivenParameter, Group, Half, HeldMeta, HeldResourceSet, HeldRule,
        HeldSet, History, Holder, HostEntry, HypervisorUri, Id, IdRef, InFile, Integer, InvalidValue, KnownParameter, Language,
        Layout, LibvirtUri, LibvirtdConf, Lifetime, Location, LocationScore, Lookalike, Lost, Lrm, LrmOperation, LrmResource,
        LrmResources, Meant, Membership, Mention, MountedTwice, NamedByConstraint, Need, NeedOrder, NeedPlace, Network,
        NoQuorumPolicy, Node, NodeFencing, NodeKind, NodeState, NodeStatus, Nodes, NumberRange, NvPair, ObjRef, OnOwnTarget,
        OpDefaults, OpExpression, Operation, OperationValue, Operations, OptionSetting, OptionValue, Order, OrderAction,
        OrderKind, OrderedAction, OrderedName, Ordering, OrderingLoop, OrderingStep, ParameterKind, Parsed, PatternMatch,
        Percentage, Place, Placement, Plug, PortMapping, Position, Primitive, RawAttribute, RawElement, RawNode, ReadBoolean,
        Reason, Recipient, RefusedAddress, RemoteHost, Requires, ResolvedPrimitive, Resource, ResourceElement, ResourceRef,
        ResourceSet, Resources, RetiredOption, Role, RoleRef, Root, RscDefaults, RscExpression, Rule, Salvage, SapRole, Scalar,
        Score, Secrets, Select, SelectAll, SelectAttributes, SelectedAttribute, SetKind, Setting, SharedStorage, SourceError,
        SourceFile, Span, SpecPart, Split, SplitOutcome, Status, StepBy, StepDevice, Storage, StorageMapping, Tag, Tags, Target,
        Targets, Template, Text, Ticket, TicketState, Tickets, Tie, TimeSpan, Timeout, Told, TransientAttributes, Translation,
        Unfit, Upgrade, UriError, UriErrorKind, UriParameter, UriPart, UrisTo, Values, Verdict, Version, WATCHDOG,
        WatchdogTimeout, Weakness, WellFormed, WithoutNode, WrittenDate, WrittenSetting, XmlError, XpathProblem, apply_edits,
        base_delay, base_delay_is_read, base_delay_may_be_map, comments_with, corosync, delay_is_read, delay_uses_up_timeout,
        drill, facts, has_secret, host_domain_entries, host_list_entries, host_map_entries, host_map_has_escapes, host_name,
        is_all_harmless, is_harmless, is_host_list_character, is_loopback, is_ncname, is_ncname_character, is_ncname_start,
        is_readable_uuid, is_uuid, limits, masked_text, nearest, parse, parse_or_salvage, password_in_uri, pattern_groups,
        pattern_refusal, same_uuid, schema, shell_word, shown, xpath_problem, xpath_steps}; }
    { use cib_model::cluster::{AddressApart, AntiColocationConflict, ApartReason, ColocationConflict, ColocationLink, Confined,
        DropReason, DroppedWith, Failover, MisnamedAttribute, MountedTwice, Need, NeedOrder, NeedPlace, OrderingCause, OrderingLoop,
        OrderingStep, Partners, RetiredOption, TimeoutChain, TimeoutLink, TimerOrigin, TimerValue, Uncolocated, Unordered, Upgrade,
        UpgradeEffect}; }
    { use cib_model::corosync::{CorosyncConf, Entry, EvenSplit, Generation, Link, Member, Problem, ProblemKind, QuorumDevice,
        Section, SectionId, Transport}; }
    { use cib_model::drill::{Alternative, Drill, Event, Instance, InstanceRole, NodeScore, NotKnown, Outcome, Placement,
        Possibility, Restart, ScorePart}; }
    { use cib_model::facts::{Action, Advice, AdvisedConstraint, AdvisedKind, Advisor, AgentNeeds, ClusterOption, ConstraintKind,
        CorosyncKey, CorosyncSection, CorosyncValue, DaemonSetting, DaemonSettingKind, DatePart, DirectDriver, DomainType,
        EnumValue, FenceAction, FenceAgent, FormerAgent, FormerSchema, Given, IgnoredFenceParameter, Layer, LibvirtDaemon,
        LibvirtDriver, LibvirtTransport, MetaAttribute, MetaKind, MetaOf, Needs, NodeAttribute, NodeList, OldMeta, OnFailValue,
        OperationFact, OperationField, OptionKind, Otherwise, Piece, Platform, Profile, Provision, ReadByAnyAgent, Requirement,
        Retired, Schema, SpecialAttribute, SpecialAttributeKind, TargetParameter, TargetSyntax, Thing, ThingSource, Through,
        Topic, action, actions, advice, advised_constraints, agent, agent_names, agent_needs, alert_options, cluster_option,
        cluster_options, control_port, corosync_section, corosync_sections, daemon_of_driver, daemon_setting, daemon_settings,
        date_parts, direct_driver, domain_type, domain_types, exit_status, feature_set, fence_agent, fence_parameters,
        former_agent, former_agents, former_meta_attribute, former_schemas, host_checks, ignored_fence_parameter, is_accessory,
        is_answered_by_agent, is_health_agent, is_local_filesystem, is_meta_attribute_alone, is_option_of_operations, is_reporter,
        is_secret, leaves_node_running, left_by, libvirt_daemon, libvirt_daemons, libvirt_driver, libvirt_driver_meant,
        libvirt_drivers, libvirt_transport, libvirt_transports, looks_like_fence_parameter, meta_attribute, meta_attributes,
        mistaken_libvirt_drivers, needs_notify, newest_release, newest_schema, node_attributes, node_list, old_meta,
        on_fail_value, on_fail_values, op_status, operation_option, operation_options, packages_of_agent, platform, platforms,
        plug_parameter, profile, profiles, read_by_any_agent, release_of_feature_set, remote_addresses, remote_port, replacement,
        reserved_dirs, retired_agent_class, retired_fence_parameter, retired_option, retired_option_value, schema, schemas,
        set_attribute_used_in, special_attribute, spellings, takes_default, was_failure_stickiness, was_isolation,
        was_operation_option, writable_folders}; }
    { use cib_model::limits::{NAMESPACES, TEXT, UNPACKED, XZ_MEMORY, read}; }
    { use cib_model::schema::{Datatype, Judgement, Owner, Problem, Related, RelatedRole, SchemaRange, Violation, element_names,
        is_element, is_valid, validate}; }
}

#[rustfmt::skip]
fn types() {
    fields!(cib_model::AclPermission: id kind xpath reference object_type attribute description place extra);
    members!(cib_model::AclPermission<'_>: to_xml);
    fields!(cib_model::AclRight: id tag reference xpath attribute place extra);
    members!(cib_model::AclRight<'_>: to_xml);
    fields!(cib_model::AclRole: id description permissions read write deny place extra);
    members!(cib_model::AclRole<'_>: to_xml);
    fields!(cib_model::AclSubject: id name roles place extra);
    members!(cib_model::AclSubject<'_>: to_xml);
    fields!(cib_model::AclUser: id role_refs read write deny place extra);
    members!(cib_model::AclUser<'_>: to_xml);
    fields!(cib_model::Acls: roles targets groups users place extra);
    members!(cib_model::Acls<'_>: to_xml);
    fields!(cib_model::AddressApart: address promotion);
    fields!(cib_model::Agent: name parameters one_of unique actions unmonitored);
    members!(cib_model::Agent: actions_called advertises advised_interval advised_timeout can class corrected from_metadata kind
        meant_by name_of_file names_for parameter parameter_for provider read_boolean unfences unfit);
    fields!(cib_model::AgentAction: name role depth timeout interval on_target automatic);
    variants!(cib_model::AgentMeant: Misspelt(_), Incomplete(_), Elsewhere(_));
    members!(cib_model::AgentMeant: by);
    fields!(cib_model::AgentParameter: name kind default required deprecated replaced_by otherwise refuses);
    fields!(cib_model::Alert: id description path select meta_attributes instance_attributes recipients place extra);
    members!(cib_model::Alert<'_>: meta_sets to_xml);
    fields!(cib_model::Alerts: alerts place extra);
    members!(cib_model::Alerts<'_>: to_xml);
    let _ = || match any::<cib_model::Amount>() {};
    members!(cib_model::Amount: is_literal);
    fields!(cib_model::Apart: pair ties);
    members!(cib_model::Attr<'_, cib_model::Score>: as_str get is_verbatim name_span part span visible_span);
    fields!(cib_model::AttributeSet: id id_ref score rules pairs place extra);
    members!(cib_model::AttributeSet<'_>: dropped_pairs pair to_xml);
    let _ = || match any::<cib_model::Boolean>() {};
    fields!(cib_model::Bundle: id description meta_attributes instance_attributes docker podman rkt network storage primitive
        place extra);
    members!(cib_model::Bundle<'_>: container control_port is_reached promoted replicas to_xml);
    fields!(cib_model::CalendarDay: year month monthday yearday weekyear week weekday);
    members!(cib_model::CalendarDay: part);
    fields!(cib_model::CalendarLength: years months days seconds);
    fields!(cib_model::CalendarTime: day hour minute second);
    members!(cib_model::CalendarTime: part);
    variants!(cib_model::Change: Value { among: _, name: _, value: _ }, Operation { id: _, name: _, value: _ }, Monitor {
        resource: _, role: _, interval: _, timeout: _ }, Attributes { tag: _, id: _, attributes: _ }, Location { resource: _,
        node: _, allowed: _ }, RemoveResource { id: _ }, RemoveConstraint { id: _ }, Release { primitives: _ }, FenceDevice {
        node: _ }; _);
    members!(cib_model::Change: fill);
    fields!(cib_model::Cib: crm_feature_set validate_with admin_epoch epoch num_updates cib_last_written update_origin
        update_client update_user have_quorum dc_uuid execution_date no_quorum_panic remote_tls_port remote_clear_port
        configuration status place extra);
    members!(cib_model::Cib<'_>: alerts colocations fencing_levels held_metas held_operations held_resource_sets held_rules
        held_sets lifetimes locations named_by_constraints nodes orders primitives property_sets resource_sets resources tags
        templates tickets to_xml);
    fields!(cib_model::CloneResource: id description meta_attributes instance_attributes groups primitives place extra);
    members!(cib_model::CloneResource<'_>: to_xml);
    fields!(cib_model::Cluster: cib version root_tag, ..);
    members!(cib_model::Cluster<'_>: addresses_apart agent_flag agent_limits_itself agent_seconds are_guests_of_one_host blocking
        blocking_operation bootstrap_options bundles capacities certain_meta clone_number colocation_conflicts colocations
        configured_ids connection container_of counts_utilization cut_delay date date_holds decided default_meant default_meta
        default_operation_meta default_timeout delay_with_agent demands device_parameter device_timeout devices_for
        devices_mounted_twice devices_name_only_nodes devices_with dropped_with_resources each_fence_parameter edits endpoint
        fail_counts failure_counters failures_of fate fence_device fence_devices fence_parameters fence_parameters_named
        fenced_machines fences_unseen fencing fencing_action fencing_delay fencing_enabled fencing_of fencing_request
        fencing_steps fencing_timeout first_parameter first_primitive fixed_plug forces_anonymous free_id garbles_flag
        garbles_option given_parameters group_order guests has_agent has_device_for has_failing_level has_fence_agent
        has_one_hypervisor has_one_member has_one_node has_parameter has_unread_delay has_watchdog has_watchdog_fencing
        heeds_health held_metas held_rules held_sets histories holder_of host_domain_lists hypervisor_uris is_attribute_missing
        is_before_corosync_2 is_configured is_configured_id is_evaluated is_fenced_by_watchdog is_for_no_promotion
        is_globally_unique is_in_topology is_instance is_outside_topology is_promotable is_stopped is_strict_with_rules
        is_symmetric is_transient_somewhere known_option known_parameters knows_constraints knows_options knows_resources
        lacks_fencing levels_for levels_like local_filesystem longest_delay longest_timeout made_from match_pattern
        may_all_others_use may_use meaning_of meant_by members members_of membership memberships meta meta_flag meta_meant meta_of
        metas_in_force missing_parameters misspells_meta monitor_depth named_in_constraints needs new no_quorum_policy node
        node_attribute node_attributes node_statuses nodes on_own_target only_board_of only_runner_beside operation_default
        operation_value operations operations_in_use operations_of_all operations_where operations_with option option_meant
        option_settings ordered_names ordering_loops orderings orderings_of outermost own_boards own_meta own_meta_of parameter
        parameters_given_to parameters_in_rules parameters_of parameters_of_operation placement plug plugs possible_parameters
        primitives primitives_within priority_fencing_delay private_option promotion_limit reached_threshold recheck_interval
        recurring_monitor refers_to refused_addresses remote_connections remote_hosts replaced_action resolved resolved_rule
        resource resource_set resources resources_without_node retired_options rule_holds_on rule_holds_without runners sap_role
        secrets sets_watchdog_timeout shared_storage shutdown_request span_of_date span_of_rule special_attributes split
        split_of_two surely_runs switched_off switched_on target_node telling_members tells_virsh_where told_everywhere
        transient_attribute two_members unfences_nodes unread_option unseen_members uris_to watchdog_timeout with_agents);
    fields!(cib_model::ClusterNode: name span kind);
    members!(cib_model::ClusterNode<'_>: is_named is_namesake);
    fields!(cib_model::ClusterResource: element, ..);
    members!(cib_model::ClusterResource<'_>: id id_attr is is_clone is_group kind meta_attributes number place span tag);
    fields!(cib_model::Colocated: resource role name);
    fields!(cib_model::ColocatedPair: colocation dependent primary score);
    members!(cib_model::ColocatedPair<'_, '_>: is_about_nodes is_apart is_together);
    fields!(cib_model::Colocation: id rsc with_rsc score score_attribute score_attribute_mangle rsc_role with_rsc_role
        node_attribute influence resource_sets lifetime place extra);
    members!(cib_model::Colocation<'_>: to_xml);
    variants!(cib_model::ColocationConflict: NoCommonNode { pair: _, bans: _ }, GroupWithoutNode { group: _, bans: _ },
        Opposite(_));
    members!(cib_model::Commands<'_, '_>: changes_by language new of);
    fields!(cib_model::Comment: text span covers);
    fields!(cib_model::Companions: corosync daemons domains malformed);
    members!(cib_model::Companions<'_>: domains_called domains_without is_empty network_daemons read);
    variants!(cib_model::Compression: Bzip2, Gzip, Xz; _);
    members!(cib_model::Compression: of unpack_start unpacker);
    variants!(cib_model::Condition: Expression(_), Date(_), Resource(_), Operation(_), Rule(_));
    members!(cib_model::Condition<'_>: TAGS place tag);
    fields!(cib_model::Configuration: crm_config nodes resources constraints fencing_topology rsc_defaults op_defaults acls tags
        alerts place extra);
    members!(cib_model::Configuration<'_>: to_xml);
    variants!(cib_model::Connection: Possible, Refused, OfOneUser, Pretended; _);
    fields!(cib_model::Constraints: locations colocations orders tickets place extra);
    members!(cib_model::Constraints<'_>: to_xml);
    fields!(cib_model::Container: image replicas replicas_per_host promoted_max masters run_command network options place extra);
    members!(cib_model::Container<'_>: to_xml);
    fields!(cib_model::CorosyncConf: source, ..);
    members!(cib_model::CorosyncConf<'_>: counted_votes counts crypto entries even_split generation has_settings is_on is_two_node
        is_whole known_key known_section link_number members node_votes number parse problems quorum_device section section_of
        sections sections_at timeout token transport value value_in waits_for_all);
    fields!(cib_model::CrmConfig: property_sets place extra);
    members!(cib_model::CrmConfig<'_>: to_xml);
    fields!(cib_model::CutDelay: base longest max limit);
    fields!(cib_model::DaemonProblem: kind setting span);
    variants!(cib_model::DaemonProblemKind: Name, Assignment, NoValue, Bare, Quote, List, Comma, Item, Rest; _);
    variants!(cib_model::DaemonValue: Text(_), Number(_), List(_));
    members!(cib_model::DaemonValue<'_>: is_a number text);
    let _ = || match any::<cib_model::Date>() {};
    fields!(cib_model::DateExpression: id operation start end durations date_specs place extra);
    members!(cib_model::DateExpression<'_>: dates is_date_spec is_in_range to_xml);
    fields!(cib_model::DateParts: id seconds minutes hours days monthdays weekdays yeardays yearsdays months weeks years weekyears
        moon place extra);
    members!(cib_model::DateParts<'_>: has_possible_day length_parts part shortest_stretch spec_parts to_xml);
    members!(cib_model::DateTime: EARLIEST LATEST epoch_seconds from_epoch_seconds in_zone utc);
    fields!(cib_model::Decided: rule holds first second);
    fields!(cib_model::Domain: kind name uuid tag is_state);
    members!(cib_model::Domain<'_>: drivers is_called name parse same_uuid);
    fields!(cib_model::DomainText: text span);
    fields!(cib_model::DroppedWith: tag id reason);
    members!(cib_model::Duration: ZERO from_milliseconds from_seconds is_literal milliseconds plus);
    fields!(cib_model::Edit: span text);
    members!(cib_model::Edits<'_>: add_attribute append finish insert_before new remove rename_element replace replace_element);
    members!(cib_model::Encoding: is_utf8 name);
    fields!(cib_model::EncodingError: character position encoding, ..);
    fields!(cib_model::Endpoint: setting through host, ..);
    members!(cib_model::Endpoint<'_>: is_same_as span);
    fields!(cib_model::Expression: id attribute operation value kind value_source place extra);
    members!(cib_model::Expression<'_>: literal to_xml);
    fields!(cib_model::Extra: attributes elements text);
    fields!(cib_model::FailCount: node resource pairs total last);
    fields!(cib_model::Failure: operation task);
    members!(cib_model::Failure<'_>: words);
    variants!(cib_model::Fate: Rewritten(_), Unread(_), Deprecated(_));
    fields!(cib_model::FenceDevice: resource known targets);
    members!(cib_model::FenceDevice<'_>: agent can_fence fences_several id known_targets lacks only_target span target);
    fields!(cib_model::FencedMachine: device node domain span);
    fields!(cib_model::FencingLevel: id target target_pattern target_attribute target_value index devices place extra);
    members!(cib_model::FencingLevel<'_>: HIGHEST_INDEX device_names index_too_high span to_xml valid_index);
    fields!(cib_model::FencingStep: level index devices);
    members!(cib_model::FencingStep<'_, '_>: only_pretends works works_for);
    fields!(cib_model::FencingTopology: levels place extra);
    members!(cib_model::FencingTopology<'_>: to_xml);
    variants!(cib_model::FileId: Cib, Companion(_));
    variants!(cib_model::FileKind: Cib, Corosync, Libvirtd, Domain);
    members!(cib_model::FileKind: is_read_as_cib of);
    fields!(cib_model::Flaw: message help span, ..);
    fields!(cib_model::GivenParameter: setting to);
    fields!(cib_model::Group: id description meta_attributes instance_attributes primitives place extra);
    members!(cib_model::Group<'_>: to_xml);
    fields!(cib_model::Half: nodes has_quorum may_fence can_fence_other delay);
    fields!(cib_model::HeldMeta: held setting kind);
    fields!(cib_model::HeldResourceSet: tag constraint place set);
    variants!(cib_model::HeldRule: Set(_, _), Location(_, _), Lifetime(_));
    members!(cib_model::HeldRule<'_>: rule);
    fields!(cib_model::HeldSet: set kind holder);
    fields!(cib_model::History: node resource id of, ..);
    members!(cib_model::History<'_, '_>: has_migrated is_active);
    variants!(cib_model::Holder: Cluster, Node(_), Template(_), Resource(_), Group(_), Primitive(_), Operation(_), RscDefaults,
        OpDefaults, Alert(_), Recipient(_));
    members!(cib_model::Holder<'_>: id is_operation is_resource meta_attributes meta_kind place tag);
    fields!(cib_model::HostEntry: host plug host_range range);
    members!(cib_model::HostEntry<'_>: is_cut plug_range);
    fields!(cib_model::HypervisorUri: device setting uri);
    members!(cib_model::HypervisorUri<'_, '_>: goes_over has_parameter host_span port port_span remote_host transport_span);
    let _ = || match any::<cib_model::Id>() {};
    let _ = || match any::<cib_model::IdRef>() {};
    let _ = |cib_model::InFile { file: _, it: _ }: cib_model::InFile<cib_model::Score>| ();
    let _ = || match any::<cib_model::Integer>() {};
    fields!(cib_model::InvalidValue: expected);
    fields!(cib_model::KnownParameter: parameter settings);
    variants!(cib_model::Language: Xml, Crm, Pcs);
    members!(cib_model::Layout<'_>: of);
    fields!(cib_model::LibvirtUri: driver written_transport user host port path parameters);
    members!(cib_model::LibvirtUri<'_>: direct expected_path has_driver is_command is_local known_driver lacks_command lacks_host
        parse password path_refused_by scheme transport transport_name unknown_transport);
    fields!(cib_model::LibvirtdConf: daemon settings problems);
    members!(cib_model::LibvirtdConf<'_>: daemon_name flag get may_listen parse sockets text);
    fields!(cib_model::Lifetime: rules place extra);
    members!(cib_model::Lifetime<'_>: to_xml);
    fields!(cib_model::Location: id rsc rsc_pattern node score role resource_discovery resource_sets rules lifetime place extra);
    members!(cib_model::Location<'_>: to_xml);
    fields!(cib_model::LocationScore: location score);
    variants!(cib_model::Lookalike: Crm, Pcs, PcsCommands, Status, StatusInXml, ResultInXml, Patch, Diff, Libvirt, AgentMetadata,
        Schema, WebPage; _);
    members!(cib_model::Lookalike: help message name of place);
    variants!(cib_model::Lost: Unseen, Refused, Gone, ControllerGone, NotJoined, Requested, LeftRunning);
    fields!(cib_model::Lrm: id resources place extra);
    members!(cib_model::Lrm<'_>: to_xml);
    fields!(cib_model::LrmOperation: id operation_key operation crm_debug_origin crm_feature_set transition_key transition_magic
        exit_reason on_node call_id rc_code op_status interval last_run last_rc_change exec_time queue_time op_digest
        op_force_restart op_restart_digest op_secure_params op_secure_digest migrate_source migrate_target place extra);
    members!(cib_model::LrmOperation<'_>: expected task to_xml);
    fields!(cib_model::LrmResource: id kind class provider container shutdown_lock operations place extra);
    members!(cib_model::LrmResource<'_>: to_xml);
    fields!(cib_model::LrmResources: id resources place extra);
    members!(cib_model::LrmResources<'_>: to_xml);
    variants!(cib_model::Meant: Resource(_), Template(_, _), Tag(_, _));
    members!(cib_model::Meant<'_, '_>: resources);
    variants!(cib_model::Membership: Online, Joining, Offline, Unclean(_), Unknown);
    fields!(cib_model::Mention: id tag owner span);
    fields!(cib_model::MountedTwice: first second);
    fields!(cib_model::NamedByConstraint: tag constraint name role);
    members!(cib_model::Cluster<'_>: confined_services partners sources_mounted_twice timeout_chain uncolocated unordered
        unordered_mentions unordered_stops worst_failover);
    fields!(cib_model::Need: taker giver thing value provided named is_promoted place order);
    members!(cib_model::Need<'_, '_>: is_met);
    variants!(cib_model::NeedOrder: Ensured, BeforePromotion(_), Reversed, NotInMigration, Missing);
    variants!(cib_model::NeedPlace: Ensured, AnyRole(_), Missing);
    fields!(cib_model::Network: ip_range_start host_interface host_netmask control_port add_host port_mappings place extra);
    members!(cib_model::Network<'_>: to_xml);
    variants!(cib_model::NoQuorumPolicy: Stop, Freeze, Ignore, Demote, Fence);
    fields!(cib_model::Node: id uname kind description score instance_attributes utilization place extra);
    members!(cib_model::Node<'_>: to_xml);
    fields!(cib_model::NodeFencing: node steps verdict weaknesses);
    members!(cib_model::NodeFencing<'_, '_>: tried_first);
    variants!(cib_model::NodeKind: Member, Remote, Guest, Leftover);
    fields!(cib_model::NodeState: id uname in_ccm crmd join expected crm_debug_origin remote_node node_fenced node_in_maintenance
        ha shutdown transient_attributes lrm place extra);
    members!(cib_model::NodeState<'_>: is_controller_online is_in_cluster to_xml);
    fields!(cib_model::NodeStatus: state name is_configured kind);
    members!(cib_model::NodeStatus<'_>: is_member transient_sets);
    fields!(cib_model::Nodes: nodes place extra);
    members!(cib_model::Nodes<'_>: to_xml);
    fields!(cib_model::NumberRange: low high);
    members!(cib_model::NumberRange: contains is_reversed);
    fields!(cib_model::NvPair: id id_ref name value place extra);
    members!(cib_model::NvPair<'_>: is_named to_xml);
    fields!(cib_model::ObjRef: id place extra);
    members!(cib_model::ObjRef<'_>: to_xml);
    variants!(cib_model::OnOwnTarget: Forbidden, Free, Preferred(_), Confined(_), Undecided);
    fields!(cib_model::OpDefaults: meta_attributes place extra);
    members!(cib_model::OpDefaults<'_>: to_xml);
    fields!(cib_model::OpExpression: id name interval place extra);
    members!(cib_model::OpExpression<'_>: to_xml);
    fields!(cib_model::Operation: id name interval timeout role on_fail enabled start_delay interval_origin record_pending
        requires description meta_attributes instance_attributes place extra);
    members!(cib_model::Operation<'_>: action for_role id is_off is_recurring_monitor period to_xml);
    fields!(cib_model::OperationValue: text span conditional);
    fields!(cib_model::Operations: id id_ref operations place extra);
    members!(cib_model::Operations<'_>: to_xml);
    fields!(cib_model::OptionSetting: option set setting hidden_by);
    variants!(cib_model::OptionValue: Boolean(_), Number(_), Percent(_), Time(_), Word(_), Text(_));
    fields!(cib_model::Order: id first first_action then then_action kind score symmetrical require_all resource_sets lifetime
        place extra);
    members!(cib_model::Order<'_>: binding to_xml);
    variants!(cib_model::OrderAction: Demote, Stop, Start, Promote);
    members!(cib_model::OrderAction: inverse is_upward needs_promotion read verb);
    variants!(cib_model::OrderKind: Mandatory, Optional, Serialize);
    fields!(cib_model::OrderedAction: resource action named said);
    members!(cib_model::OrderedAction<'_, '_>: is);
    fields!(cib_model::OrderedName: name action action_span);
    fields!(cib_model::Ordering: order kind needs_all first then is_inverse);
    members!(cib_model::Ordering<'_, '_>: pair with_itself);
    fields!(cib_model::OrderingLoop: closed_by steps);
    fields!(cib_model::OrderingStep: first then by);
    variants!(cib_model::ParameterKind: String, Integer, Boolean, Seconds, Values(_));
    fields!(cib_model::Parsed: cib root root_tag source, ..);
    members!(cib_model::Parsed<'_>: ids ids_in mentions raw_configuration);
    variants!(cib_model::PatternMatch: Refused(_), Some(_), None(_), Unknown);
    let _ = || match any::<cib_model::Percentage>() {};
    fields!(cib_model::Place: tag whole index);
    fields!(cib_model::Placement: score reasons);
    members!(cib_model::Placement<'_>: is_allowed is_banned);
    fields!(cib_model::Plug: node name span);
    fields!(cib_model::PortMapping: id port internal_port range place extra);
    members!(cib_model::PortMapping<'_>: to_xml);
    fields!(cib_model::Position: line column);
    fields!(cib_model::Primitive: id class provider kind template description meta_attributes instance_attributes utilization
        operations place extra);
    members!(cib_model::Primitive<'_>: own_operations to_xml);
    fields!(cib_model::RawAttribute: name value);
    fields!(cib_model::RawElement: nodes);
    members!(cib_model::RawElement<'_>: place tag to_xml);
    fields!(cib_model::RawNode: depth tag attributes text place);
    variants!(cib_model::ReadBoolean: AsWritten, No, Unset);
    variants!(cib_model::Reason: Refers(_), Empty(_));
    fields!(cib_model::Recipient: id description value meta_attributes instance_attributes place extra);
    members!(cib_model::Recipient<'_>: to_xml);
    variants!(cib_model::RefusedAddress: NotAnAddress, NotMulticast; _);
    fields!(cib_model::RemoteHost: resource name span is_guest address address_span port);
    variants!(cib_model::Requires: Nothing, Quorum, Fencing, Unfencing);
    members!(cib_model::Requires: NAMES);
    fields!(cib_model::ResolvedPrimitive: primitive template container inner_group, ..);
    members!(cib_model::ResolvedPrimitive<'_>: agent agent_name class id is_agent is_of_cluster_glue known_agent provider
        provider_as_written reads span);
    variants!(cib_model::Resource: Primitive(_), Group(_), Clone(_), Master(_), Bundle(_));
    members!(cib_model::Resource<'_>: TAGS id place primitives tag);
    variants!(cib_model::ResourceElement: Primitive(_), Group(_), Clone { clone: _, is_master: _ }, Bundle(_));
    fields!(cib_model::ResourceRef: id place extra);
    members!(cib_model::ResourceRef<'_>: to_xml);
    fields!(cib_model::ResourceSet: id id_ref sequential require_all ordering action role score kind references place extra);
    members!(cib_model::ResourceSet<'_>: to_xml);
    fields!(cib_model::Resources: templates items place extra);
    members!(cib_model::Resources<'_>: to_xml);
    fields!(cib_model::RetiredOption: set pair name retired fate);
    variants!(cib_model::Role: Stopped, Started, Unpromoted, Promoted);
    fields!(cib_model::RoleRef: id place extra);
    members!(cib_model::RoleRef<'_>: to_xml);
    variants!(cib_model::Root: Cib, Section, Unknown);
    members!(cib_model::Root: of_tag);
    fields!(cib_model::RscDefaults: meta_attributes place extra);
    members!(cib_model::RscDefaults<'_>: to_xml);
    fields!(cib_model::RscExpression: id class provider kind place extra);
    members!(cib_model::RscExpression<'_>: to_xml);
    fields!(cib_model::Rule: id id_ref boolean_op score score_attribute role conditions place extra);
    members!(cib_model::Rule<'_>: all_conditions date_expressions is_any node_expressions to_xml);
    members!(cib_model::Salvage: flaws of original rest);
    variants!(cib_model::SapRole: CentralServices, Replication);
    let _: fn(&str) -> Result<<cib_model::Score as cib_model::Scalar>::Value, _> = <cib_model::Score as cib_model::Scalar>::read;
    members!(cib_model::Score: INFINITY MINUS_INFINITY ZERO is_ban new number plus);
    members!(cib_model::Secrets<'_>: are_none hide_in_message hide_in_value);
    fields!(cib_model::Select: attributes fencing nodes resources place extra);
    members!(cib_model::Select<'_>: to_xml);
    fields!(cib_model::SelectAll: place extra);
    members!(cib_model::SelectAll<'_>: to_xml);
    fields!(cib_model::SelectAttributes: attributes place extra);
    members!(cib_model::SelectAttributes<'_>: to_xml);
    fields!(cib_model::SelectedAttribute: id name place extra);
    members!(cib_model::SelectedAttribute<'_>: to_xml);
    variants!(cib_model::SetKind: Property, Meta, Instance, Utilization);
    fields!(cib_model::Setting: name pair value conditional);
    members!(cib_model::Setting<'_>: is_hidden);
    variants!(cib_model::SharedStorage: LockManager, FileSystem, DualPrimary);
    variants!(cib_model::SourceError: Empty, Utf16, NotUtf8 { offset: _ }, Misencoded { encoding: _, position: _ }, Misdeclared {
        encoding: _, position: _ }, Unmarked { encoding: _ }, UnknownEncoding { position: _ }, Binary, Archive, Damaged(_),
        UnreadCompression { format: _, unpacker: _ }, UnpacksTooLarge, TooLarge; _);
    members!(cib_model::SourceFile: compression content encoding line_span name offset position slice text to_bytes);
    members!(cib_model::Span: NONE end is_empty is_none len new part range start);
    fields!(cib_model::SpecPart: fact attr range);
    members!(cib_model::SpecPart<'_, '_>: is_out_of_range);
    fields!(cib_model::Split: halves outcome);
    variants!(cib_model::SplitOutcome: FirstWins(_), Either, ByPriority, OnlyOne(_), NobodyFences, Undecided);
    fields!(cib_model::Status: node_states tickets place extra);
    members!(cib_model::Status<'_>: to_xml);
    variants!(cib_model::StepBy: Order(_, _), Group(_), Member, Itself);
    fields!(cib_model::StepDevice: name span device is_watchdog can_fence is_stopped delay action timeout endpoint connection,
        ..);
    members!(cib_model::StepDevice<'_, '_>: is_heuristic is_usable is_usable_by runs_only_on_target stops_nothing);
    fields!(cib_model::Storage: storage_mappings place extra);
    members!(cib_model::Storage<'_>: to_xml);
    fields!(cib_model::StorageMapping: id source_dir source_dir_root target_dir options place extra);
    members!(cib_model::StorageMapping<'_>: to_xml);
    fields!(cib_model::Tag: id references place extra);
    members!(cib_model::Tag<'_>: to_xml);
    fields!(cib_model::Tags: tags place extra);
    members!(cib_model::Tags<'_>: to_xml);
    fields!(cib_model::Target: name plug span parameter);
    members!(cib_model::Target<'_>: is);
    variants!(cib_model::Targets: Known(_), Any, Unknown);
    fields!(cib_model::Template: id class provider kind description meta_attributes instance_attributes utilization operations
        place extra);
    members!(cib_model::Template<'_>: to_xml);
    let _ = || match any::<cib_model::Text>() {};
    fields!(cib_model::Ticket: id rsc rsc_role ticket loss_policy resource_sets place extra);
    members!(cib_model::Ticket<'_>: to_xml);
    fields!(cib_model::TicketState: id granted last_granted standby place extra);
    members!(cib_model::TicketState<'_>: to_xml);
    fields!(cib_model::Tickets: states place extra);
    members!(cib_model::Tickets<'_>: to_xml);
    variants!(cib_model::Tie: Colocation(_), Group(_));
    fields!(cib_model::TimeSpan: from until);
    members!(cib_model::TimeSpan: EVER NEVER and is_never or);
    let _ = || match any::<cib_model::Timeout>() {};
    fields!(cib_model::Told: action timeout limit);
    fields!(cib_model::TransientAttributes: id instance_attributes utilization place extra);
    members!(cib_model::TransientAttributes<'_>: to_xml);
    members!(cib_model::Translation: damage ignored language of original parse reads source unread);
    variants!(cib_model::Unfit: Word, Number, Seconds, Boolean(_));
    fields!(cib_model::Upgrade: target platform from to, ..);
    members!(cib_model::Upgrade: fate may_write new on reaches transforms);
    fields!(cib_model::UriError: kind range);
    variants!(cib_model::UriErrorKind: Empty, Blank, Character, Escape, Alias, NoScheme, Driver, Scheme, Transport, NoAuthority,
        At, SocketHost, Bracket, StrayBracket, Port; _);
    fields!(cib_model::UriParameter: name value);
    fields!(cib_model::UriPart: text range);
    members!(cib_model::UrisTo<'_, '_>: all);
    variants!(cib_model::Values: ClusterOptions, ResourceDefaults, OperationDefaults, MetaAttributes(_), Parameters(_),
        Utilization(_), NodeAttributes(_));
    members!(cib_model::Values: of);
    variants!(cib_model::Verdict: Disabled, Uncovered, OnlyByItself, Covered, WithItsHost, ByWatchdog, Undecided);
    fields!(cib_model::Version: major minor patch);
    members!(cib_model::Version: new);
    variants!(cib_model::WatchdogTimeout: Fixed(_), Automatic);
    variants!(cib_model::Weakness: FencesNothing(_), ForTestsOnly(_), EndpointIsTarget(_), EndpointIsClusterResource(_, _),
        StepFails(_), OnlyOneNodeMayRun(_), OnlyOnboard(_), SharedEndpoint(_));
    members!(cib_model::WellFormed<'_>: parse read);
    fields!(cib_model::WithoutNode: resource reasons);
    members!(cib_model::WrittenDate: earliest has_day has_glued_offset has_time in_zone is_plain latest plus
        without_glued_offset);
    fields!(cib_model::WrittenSetting: name name_span value span);
    fields!(cib_model::XmlError: message span);
    variants!(cib_model::XpathProblem: Empty, Unclosed, Incomplete, Relative, Prefix);
    fields!(cib_model::corosync::Entry: key key_span value value_span section);
    members!(cib_model::corosync::Entry<'_>: is_hidden number);
    variants!(cib_model::corosync::EvenSplit: Both, TieBreaker, Device, Neither);
    variants!(cib_model::corosync::Generation: Older, Current, Unknown);
    fields!(cib_model::corosync::Link: number address);
    members!(cib_model::corosync::Member<'_, '_>: id label links name span value votes);
    fields!(cib_model::corosync::Problem: kind span);
    variants!(cib_model::corosync::ProblemKind: Mark, Utf16, Unclosed, StrayBrace, BehindBrace, BesideBrace, NoName, NoKey,
        Neither, LongLine, LongName, Character, ShortName, NoSubsys, NoDaemon, ForeignKey; _);
    members!(cib_model::corosync::ProblemKind: is_structural);
    fields!(cib_model::corosync::QuorumDevice: model, ..);
    members!(cib_model::corosync::QuorumDevice<'_, '_>: algorithm net votes);
    fields!(cib_model::corosync::Section: name span path, ..);
    variants!(cib_model::corosync::Transport: Knet, Udpu, Udp);
    fields!(cib_model::drill::Alternative: resource node others stranded rescued, ..);
    members!(cib_model::drill::Drill<'_, '_>: at events found new placement_after play why why_in);
    variants!(cib_model::drill::Event: Start, Now, NodeFails(_), NodeReturns(_), NodeStandby(_), ResourceFails { resource: _,
        instance: _, node: _ }; _);
    fields!(cib_model::drill::Instance: resource instance node role, ..);
    variants!(cib_model::drill::InstanceRole: Stopped, Started, Unpromoted, Promoted);
    fields!(cib_model::drill::NodeScore: node score parts, ..);
    fields!(cib_model::drill::NotKnown: reason span resource, ..);
    fields!(cib_model::drill::Outcome: before restarted restarts unforced alternatives after doubt otherwise fenced_by
        is_left_alone is_standby_forced to_fence is_at_once, ..);
    members!(cib_model::drill::Outcome<'_>: known);
    fields!(cib_model::drill::Placement: instances, ..);
    fields!(cib_model::drill::Possibility: scores is_default before after restarts unforced, ..);
    fields!(cib_model::drill::Restart: resource node reason via span, ..);
    fields!(cib_model::drill::ScorePart: words score span through follows, ..);
    fields!(cib_model::facts::Action: name recurs);
    fields!(cib_model::facts::Advice: given topic of name field kind is least most unset order required default);
    fields!(cib_model::facts::AdvisedConstraint: given kind rsc with with_role score unset);
    variants!(cib_model::facts::AdvisedKind: Time, Number, Boolean, Word);
    fields!(cib_model::facts::Advisor: name page);
    fields!(cib_model::facts::AgentNeeds: gives takes sets, ..);
    fields!(cib_model::facts::ClusterOption: name kind values any_case since renamed_to by_cluster internal needs, ..);
    members!(cib_model::facts::ClusterOption: default_in is_known_to is_literal lowest read);
    variants!(cib_model::facts::ConstraintKind: Colocation, Order, Location);
    fields!(cib_model::facts::CorosyncKey: name kind default since until instead);
    fields!(cib_model::facts::CorosyncSection: path until instead reader open keys);
    members!(cib_model::facts::CorosyncSection: key);
    variants!(cib_model::facts::CorosyncValue: Number { least: _, most: _ }, Choice { values: _, hidden: _, otherwise: _ }, Text);
    members!(cib_model::facts::CorosyncValue: allows);
    fields!(cib_model::facts::DaemonSetting: name kind default values port network tells);
    variants!(cib_model::facts::DaemonSettingKind: Flag, Unsigned, Integer, Text, List);
    fields!(cib_model::facts::DatePart: name low high seconds);
    fields!(cib_model::facts::DirectDriver: name port service agent, ..);
    fields!(cib_model::facts::DomainType: name drivers);
    fields!(cib_model::facts::EnumValue: name since);
    variants!(cib_model::facts::FenceAction: On, Off, Reboot, List, Status);
    members!(cib_model::facts::FenceAction: name);
    fields!(cib_model::facts::FenceAgent: name targets through endpoint libvirt storage testing heuristic confirms);
    members!(cib_model::facts::FenceAgent: is_onboard leaves_message);
    fields!(cib_model::facts::FormerAgent: name instead is_replaced deprecated removed gone);
    members!(cib_model::facts::FormerAgent: instead_on is_gone_from);
    fields!(cib_model::facts::FormerSchema: validate_with read_until);
    fields!(cib_model::facts::Given: profiles with when unless by);
    fields!(cib_model::facts::IgnoredFenceParameter: name instead, ..);
    variants!(cib_model::facts::Layer: Fencing, Workload, Platform);
    members!(cib_model::facts::Layer: name);
    fields!(cib_model::facts::LibvirtDaemon: name network drivers);
    fields!(cib_model::facts::LibvirtDriver: name paths late_paths session hypervisor supported pseudo);
    fields!(cib_model::facts::LibvirtTransport: name network encrypted port);
    fields!(cib_model::facts::MetaAttribute: name kinds value values any_case since removed needs by_cluster, ..);
    members!(cib_model::facts::MetaAttribute: default_of is_read_by otherwise);
    variants!(cib_model::facts::MetaKind: Primitive, FenceDevice, Group, Clone, Bundle, Defaults);
    variants!(cib_model::facts::MetaOf: Resource, Operation);
    fields!(cib_model::facts::Needs: option values);
    fields!(cib_model::facts::NodeAttribute: name removed mistaken);
    fields!(cib_model::facts::NodeList: parameter map, ..);
    fields!(cib_model::facts::OldMeta: name of to deprecated removed instead);
    fields!(cib_model::facts::OnFailValue: name, ..);
    members!(cib_model::facts::OnFailValue: is_refused_for);
    fields!(cib_model::facts::OperationFact: name only_attribute unset);
    variants!(cib_model::facts::OperationField: Timeout, Interval);
    members!(cib_model::facts::OperationField: name);
    variants!(cib_model::facts::OptionKind: Boolean, Duration, Enum, Integer, NonnegativeInteger, Percentage, Score, String,
        Timeout, Version);
    variants!(cib_model::facts::Otherwise: Refused, Fails, Default);
    variants!(cib_model::facts::Piece: Text(_), Parameter(_), Part(_, _), EachOf(_), OrElse(_, _));
    members!(cib_model::facts::Piece: parameter);
    fields!(cib_model::facts::Platform: name title release runs_cluster_glue without_classes without_filesystems);
    fields!(cib_model::facts::Profile: name layer summary);
    fields!(cib_model::facts::Provision: source promoted);
    fields!(cib_model::facts::ReadByAnyAgent: name supplied values, ..);
    fields!(cib_model::facts::Requirement: source anywhere in_migration);
    fields!(cib_model::facts::Retired: name values value_prefix to section new_value deprecated removed schema instead
        by_cluster);
    fields!(cib_model::facts::Schema: validate_with version release);
    fields!(cib_model::facts::SpecialAttribute: name kind effect, ..);
    members!(cib_model::facts::SpecialAttribute: is_idle);
    variants!(cib_model::facts::SpecialAttributeKind: Switch, Health, Kept);
    fields!(cib_model::facts::TargetParameter: name syntax);
    variants!(cib_model::facts::TargetSyntax: Host, Hosts, HostDomain);
    fields!(cib_model::facts::Thing: name title nested);
    fields!(cib_model::facts::ThingSource: thing value when unless);
    variants!(cib_model::facts::Through: Hypervisor, Board, Switch, Manager, Cloud, Disk, Multicast);
    variants!(cib_model::facts::Topic: Option, ResourceDefault, OperationDefault, Parameter, MetaAttribute, Operation, Agent,
        GroupOrder, Corosync);
    variants!(cib_model::schema::Datatype: Text, NoneOf(_), Literal(_), OneOf(_), Boolean, Integer, NonNegativeInteger,
        PositiveInteger { max: _ }, Score, Id, IdRef, IdList, PortRange, SchemaName);
    members!(cib_model::schema::Datatype: accepts);
    fields!(cib_model::schema::Judgement: schema is_asked pacemaker violations, ..);
    members!(cib_model::schema::Judgement<'_>: accepting is_open new of);
    fields!(cib_model::schema::Owner: name id);
    variants!(cib_model::schema::Problem: UnknownElement { name: _, parent: _, meant: _ }, ElementOfOtherVersion { name: _,
        parent: _, versions: _ }, MisplacedElement { name: _, parent: _, places: _ }, ElementConflict { name: _, parent: _, other:
        _ }, MistakenElement { name: _, meant: _ }, MissingElement { parent: _, names: _ }, RepeatedElement { name: _, parent: _,
        first: _ }, ElementOutOfOrder { name: _, parent: _, before: _ }, ForeignNamespace { name: _ }, UnexpectedText { parent: _
        }, UnknownAttribute { name: _, element: _, meant: _, missing: _ }, AttributeOfOtherVersion { name: _, element: _,
        versions: _ }, AttributeConflict { name: _, element: _, others: _, missing: _ }, MissingAttributes { element: _, names: _,
        instead: _ }, InvalidValue { name: _, element: _, value: _, expected: _, versions: _ }, DuplicateId { id: _ },
        DanglingReference { id: _, name: _ });
    fields!(cib_model::schema::Related: span role);
    variants!(cib_model::schema::RelatedRole: First, Other, Reference, Missed, Alike, Copy);
    fields!(cib_model::schema::SchemaRange: first last);
    fields!(cib_model::schema::Violation: span element owner problem related);
}

#[rustfmt::skip]
fn generic_functions() {
    let _ = cib_model::Agent::missing(any(), any::<std::str::Lines<'_>>());
    let _ = <cib_model::Attr<'_, cib_model::Score>>::new(any::<String>());
    let _ = cib_model::Change::set(any(), any::<String>(), any::<String>());
    let _ = cib_model::Change::unset(any(), any::<String>());
    let _ = cib_model::Change::operation(any(), any(), any::<String>());
    let _ = cib_model::Cluster::given_parameters_where(any(), |_, _| any());
    let _ = cib_model::Cluster::hidden_settings(any(), any::<&[cib_model::AttributeSet<'_>]>());
    let _ = cib_model::Cluster::metas_that_hold(any(), any(), |_, _| any());
    let _ = cib_model::Cluster::with_layout(any(), any(), any(), any);
    let _ = cib_model::Compression::reader(any(), any::<&[u8]>());
    let _ = cib_model::Edits::set(any(), any::<&cib_model::Attr<'_>>(), any());
    let _ = cib_model::Edits::set_part(any(), any::<&cib_model::Attr<'_>>(), any(), any());
    let _ = cib_model::Edits::set_or_add(any(), any(), any::<Option<&cib_model::Attr<'_>>>(), any(), any());
    let _ = cib_model::Edits::rename_attribute(any(), any::<&cib_model::Attr<'_>>(), any());
    let _ = cib_model::Edits::remove_attribute(any(), any::<&cib_model::Attr<'_>>());
    let _ = cib_model::Need::title(any(), |_| any());
    let _ = cib_model::Secrets::of(any::<&[cib_model::SourceFile]>());
    let _ = cib_model::SourceFile::from_bytes(any::<String>(), any());
    let _ = cib_model::SourceFile::new(any::<String>(), any::<String>());
    let _ = cib_model::SourceFile::with_text(any(), any::<String>());
    let _ = cib_model::UrisTo::at_odds(any(), |_| any());
    let _ = cib_model::nearest(any(), any::<std::str::Lines<'_>>());
    let _ = cib_model::limits::read(any::<&[u8]>());
}

fn hidden_host_field(file: &cib_model::input::OnHost<'_, u8>) {
    let _ = &file.it;
}
