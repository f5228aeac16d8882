//! The errors and warnings of `crm_verify`, by the function that logs them.

/// A message about the configuration or the recorded state.
pub(crate) struct Message {
    /// The function that logs it in Pacemaker 2.1.5, or else in the release that has it.
    pub(crate) function: &'static str,
    /// The start of the text. `{}` matches an object name, `{=}` a value, and `*` anything.
    text: &'static str,
    /// The rules of which at least one must report it.
    pub(crate) rules: &'static [&'static str],
}

/// The object that a message is about.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Object<'t> {
    /// An element by its id, or a node by its name.
    Named(&'t str),
    /// Any element with this attribute value.
    Value(&'t str),
}

const fn message(
    function: &'static str,
    text: &'static str,
    rules: &'static [&'static str],
) -> Message {
    Message {
        function,
        text,
        rules,
    }
}

/// The messages about the document's content. One without an object is about an option, or is printed only once.
pub(crate) const MESSAGES: &[Message] = &[
    message(
        "clone_unpack",
        "Ignoring promoted-max for {} because",
        &[
            "promoted-limit-without-promotable",
            "clone-limits-contradictory",
            "clone-node-max-ignored",
        ],
    ),
    message(
        "get_minimum_first_instances",
        "Support for require-all in",
        &["order-with-require-all"],
    ),
    message(
        "get_ordering_symmetry",
        "Ignoring symmetrical for '{}' because",
        &["order-symmetrical-ignored"],
    ),
    message(
        "get_ordering_type",
        "Resetting 'kind' for constraint {} to",
        &["invalid-value"],
    ),
    message(
        "get_target_role",
        "Ignoring 'target-role' for {} because",
        // Pacemaker 2.0 does not know `Promoted`.
        &["target-role-not-promotable", "meta-attribute-value-invalid"],
    ),
    message(
        "is_op_dup",
        "Operation {} is duplicate of {} (",
        &["operation-repeated"],
    ),
    message(
        "main",
        "CIB did not pass schema validation",
        &[
            "invalid-value",
            "missing-attribute",
            "missing-element",
            "unknown-attribute",
            "unknown-element",
            "not-in-schema",
            "schema-too-new",
        ],
    ),
    message(
        "ordering_is_invalid",
        "Invalid ordering constraint between {} and {}",
        &["guest-ordered-with-contents"],
    ),
    message(
        "pe__force_anon",
        "Ignoring globally-unique for {} because",
        &["globally-unique-ignored"],
    ),
    message(
        "scan_ll",
        "Characters left over after parsing '{=}': ",
        &["meta-attribute-value-invalid", "expression-value-mistyped"],
    ),
    message(
        "set_group_flag",
        "Support for the 'ordered' group",
        &["group-apart"],
    ),
    message(
        "set_group_flag",
        "Support for the 'collocated' group",
        &["group-apart"],
    ),
    message(
        "unpack_colocation_tags",
        "Ignoring constraint '{}' because",
        &["colocation-of-templates"],
    ),
    message(
        "unpack_config",
        "Blind faith: not fencing unseen nodes",
        // Pacemaker 3.0.3 also logs this if fencing is disabled.
        &["startup-fencing-disabled", "fencing-disabled"],
    ),
    message(
        "unpack_influence",
        "Constraint '{}' has invalid value for influence",
        &["colocation-influence-invalid"],
    ),
    message(
        "unpack_operation_on_fail",
        "Resetting 'on-fail' for {} * action",
        &["on-fail-refused"],
    ),
    message(
        "unpack_resources",
        "Resource start-up disabled since no ",
        &["no-fence-device"],
    ),
    message(
        "unpack_resources",
        "Either configure some or disable STONITH",
        &["no-fence-device"],
    ),
    message(
        "unpack_resources",
        "NOTE: Clusters with shared data need STONITH",
        &["no-fence-device"],
    ),
    message(
        "unpack_transient_attributes",
        "Ignoring resource-discovery-enabled attribute for {} because",
        &["node-discovery-ignored", "node-discovery-attribute"],
    ),
    message(
        "cluster_status",
        "Fencing and resource management disabled due to lack of quorum",
        &["quorum-lost"],
    ),
    message(
        "schedule_fencing_and_shutdowns",
        "Node {} is unclean but cannot be fenced",
        &["node-unclean", "resource-failed", "removed-resource-active"],
    ),
    message(
        "schedule_fencing_and_shutdowns",
        "Resource functionality and data integrity cannot be guaranteed",
        &["node-unclean", "resource-failed", "removed-resource-active"],
    ),
    // Pacemaker 2.0 has the first wording, and later releases the second.
    message(
        "determine_online_status",
        "Node {} is unclean",
        &["node-unclean"],
    ),
    message(
        "determine_online_status",
        "{} is unclean",
        &["node-unclean"],
    ),
    message(
        "pcmk__primitive_create_actions",
        "* resource {} might be active on",
        &["resource-active-twice", "removed-resource-active"],
    ),
    message(
        "pcmk__threshold_reached",
        "{} cannot run on * due to reaching migration threshold",
        &["resource-banned-by-failures"],
    ),
    message(
        "process_rsc_state",
        "Detected active orphan {} running on",
        &["removed-resource-active"],
    ),
    message(
        "unpack_node_state",
        "Ignoring malformed node_state entry without id",
        &["status-malformed"],
    ),
    message(
        "unpack_node_state",
        "Ignoring malformed node_state entry without uname",
        &["status-malformed"],
    ),
    message(
        "unpack_node_state",
        "Ignoring recorded node state for '{}' because",
        &["status-of-unknown-node"],
    ),
    message(
        "unpack_rsc_op_failure",
        "Unexpected result (*) was recorded for * | rc=* id={}",
        &[
            "resource-failed",
            "resource-blocked",
            "removed-resource-active",
        ],
    ),
    // Pacemaker 3.0
    message(
        "pe_get_failcount",
        "Ignoring failure timeout (*) for {} because",
        &["failure-timeout-with-block"],
    ),
    message(
        "populate_hash",
        "Support for setting meta-attributes (such as *) to the explicit value",
        &["default-value-deprecated"],
    ),
    message(
        "unpack_config",
        "Support for the * cluster property is deprecated",
        &["option-deprecated"],
    ),
    message(
        "cluster_option_value",
        "Support for legacy name *",
        &["option-renamed", "option-deprecated"],
    ),
    message(
        "cluster_option_value",
        "Using default value for cluster option '*' because '{=}' is invalid",
        &["option-value-invalid", "option-value-renamed"],
    ),
    message(
        "pcmk_parse_role",
        "Support for the * role is deprecated",
        &["role-renamed"],
    ),
    message(
        "pcmk__parse_on_fail",
        "Resetting 'on-fail' for * of {} to 'stop' because 'fence'",
        &["on-fail-fences-without-fencing"],
    ),
    message(
        "pcmk__warn_if_schema_deprecated",
        "Support for validate-with='none'",
        &["schema-disabled"],
    ),
    message(
        "unpack_colocation_set",
        "Support for 'ordering' other than 'group' in resource_set (such as {})",
        &["set-order-listed"],
    ),
    message(
        "unpack_node_state",
        "Ignoring invalid node_state entry without id",
        &["status-malformed"],
    ),
    message(
        "unpack_transient_attributes",
        "Support for the resource-discovery-enabled node attribute",
        &["node-discovery-attribute"],
    ),
    message(
        "unpack_rsc_op_failure",
        "Unexpected result (*) was recorded for * | exit-status=* id={}",
        &[
            "resource-failed",
            "resource-blocked",
            "removed-resource-active",
        ],
    ),
    // Pacemaker 2.0
    message(
        "pcmk__primitive_create_actions",
        "Resource {} is active on",
        &["resource-active-twice", "removed-resource-active"],
    ),
    message(
        "pcmk__threshold_reached",
        "Forcing {} away from",
        &["resource-banned-by-failures"],
    ),
    message(
        "scan_ll",
        "Could not parse integer from {=} (",
        &["meta-attribute-value-invalid", "expression-value-mistyped"],
    ),
    message(
        "text2role",
        "Unknown role: {=}",
        &["meta-attribute-value-invalid"],
    ),
    message(
        "unpack_node_state",
        "Ignoring recorded node status for '{}' because",
        &["status-of-unknown-node"],
    ),
    message(
        "unpack_transient_attributes",
        "ignoring resource-discovery-enabled attribute on node {},",
        &["node-discovery-ignored", "node-discovery-attribute"],
    ),
];

/// The functions whose messages are about the scheduler's current decisions, not about the document.
pub(crate) const RUN_TIME: &[(&str, &str)] = &[
    (
        "action_for_ordering",
        "how an order is carried over to the instances of a clone",
    ),
    ("assign_best_node", "several nodes are as good"),
    ("can_run_instance", "where an instance goes now"),
    ("check_recoverable", "what a failed stop leads to now"),
    (
        "distribute_children",
        "an instance that runs where it may not any more",
    ),
    (
        "multi_update_interleave_actions",
        "an internal error of the scheduler",
    ),
    (
        "pcmk__colocation_affects",
        "two resources that run apart now",
    ),
    ("pe_fence_node", "a node that is to be fenced now"),
    ("schedule_fencing", "a node that is to be fenced now"),
    ("common_apply_stickiness", "the scores of a clone instance"),
    ("custom_action", "an action that cannot be done now"),
    ("decode_transition_key", "a key that the controller wrote"),
    ("native_choose_node", "several nodes are as good"),
    ("stage6", "a node that is to be fenced now"),
    ("unpack_rsc_op", "an operation that has failed"),
    (
        "update_resource_action_runnable",
        "an action that cannot be done now",
    ),
];

impl Message {
    /// Returns the objects that a log line names, if it matches this message.
    pub(crate) fn objects<'t>(&self, text: &'t str) -> Option<Vec<Object<'t>>> {
        let (mut pattern, mut rest, mut objects) = (self.text, text, Vec::new());
        loop {
            let Some(at) = pattern.find(['{', '*']) else {
                return rest.starts_with(pattern).then_some(objects);
            };
            rest = rest.strip_prefix(&pattern[..at])?;
            let end = if pattern[at..].starts_with('*') {
                at + 1
            } else {
                at + pattern[at..].find('}')? + 1
            };
            let hole = &pattern[at..end];
            pattern = &pattern[end..];
            let literal = pattern.split(['{', '*']).next()?;
            let length = if literal.is_empty() {
                rest.len()
            } else {
                rest.find(literal)?
            };
            let found;
            (found, rest) = rest.split_at(length);
            match hole {
                "{}" => objects.push(Object::Named(found)),
                "{=}" => objects.push(Object::Value(found)),
                _ => {}
            }
        }
    }
}
