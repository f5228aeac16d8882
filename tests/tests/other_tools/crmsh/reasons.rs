//! Maps crmsh's complaints to rules, and justifies each difference between the two tools.

use crate::crmsh::issue::Kind;

/// For each kind of issue, the rules of which at least one must report it.
pub(crate) const RULES: [(Kind, &[&str]); 17] = [
    (
        Kind::AgentUnknown,
        &["agent-misspelt", "agent-provider-wrong"],
    ),
    (
        Kind::ParameterUnknown,
        &["parameter-unknown", "fence-parameter-misspelt"],
    ),
    (
        Kind::ParameterMissing,
        // For a misspelt name, `parameter-unknown` also names the missing parameter.
        &["parameter-missing", "parameter-unknown"],
    ),
    (
        Kind::ValueInvalid,
        &["parameter-value-invalid", "remote-option-invalid"],
    ),
    (
        Kind::ParameterDeprecated,
        &["parameter-deprecated", "fence-parameter-renamed"],
    ),
    (
        Kind::GivenTwice,
        &["parameter-given-twice", "fence-parameter-repeated"],
    ),
    (Kind::ValueShared, &["unique-parameter-shared"]),
    (
        Kind::ActionUnknown,
        &["operation-not-supported", "operation-misspelt"],
    ),
    (
        Kind::TimeoutLow,
        &["operation-timeout-below-advised", "operation-time-invalid"],
    ),
    (Kind::DefaultTimeoutLow, &["default-timeout-below-advised"]),
    (Kind::IntervalLow, &["operation-interval-below-advised"]),
    (
        Kind::IntervalZero,
        &["resource-without-monitor", "fence-device-without-monitor"],
    ),
    (Kind::IntervalRepeated, &["operation-repeated"]),
    (Kind::IntervalGiven, &["operation-cannot-recur"]),
    (Kind::NotPromotable, &["promotion-not-supported"]),
    (Kind::NotMigratable, &["migration-not-supported"]),
    (Kind::NotNotifiable, &["notification-not-supported"]),
];

/// The rules whose message names the resource or the value instead of the operation.
pub(crate) const RULES_NOT_NAMING_OPERATION: [&str; 4] = [
    "operation-interval-below-advised",
    "resource-without-monitor",
    "fence-device-without-monitor",
    "operation-time-invalid",
];

/// A justification for a difference between crmsh and cib-lint.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Reason {
    pub(crate) kind: Kind,
    /// The prefix of the agent names that it applies to.
    pub(crate) agents: &'static str,
    /// The mistake that it applies to, or empty for any.
    pub(crate) mistake: &'static str,
    /// The parameter or operation that it applies to, or empty for any.
    pub(crate) name: &'static str,
    pub(crate) why: &'static str,
}

const fn reason_for_all_cases(kind: Kind, why: &'static str) -> Reason {
    Reason {
        kind,
        agents: "",
        mistake: "",
        name: "",
        why,
    }
}

/// Mistakes that only cib-lint reports, and why that is correct.
pub(crate) static ONLY_CIB_LINT: [Reason; 12] = [
    reason_for_all_cases(
        Kind::ValueInvalid,
        "crmsh looks at no value; the agent refuses this one, or takes it for another",
    ),
    reason_for_all_cases(
        Kind::ParameterDeprecated,
        "crmsh does not read what is deprecated; the agent itself advises against it",
    ),
    reason_for_all_cases(
        Kind::GivenTwice,
        "crmsh knows no old names; only one of the two counts",
    ),
    reason_for_all_cases(
        Kind::IntervalLow,
        "crmsh compares no intervals; the agent itself advises against it",
    ),
    reason_for_all_cases(
        Kind::DefaultTimeoutLow,
        "crmsh knows a default from op_defaults only; without one, 20 seconds count",
    ),
    Reason {
        mistake: "low_timeout_of_role",
        ..reason_for_all_cases(
            Kind::TimeoutLow,
            "crmsh finds no monitor of a role behind one without, and none by the role's other name",
        )
    },
    reason_for_all_cases(
        Kind::ValueShared,
        "crmsh reads `unique` of each parameter alone, and no `unique-group`",
    ),
    reason_for_all_cases(
        Kind::NotPromotable,
        "crmsh does not look at the clone; the agent has no such actions",
    ),
    reason_for_all_cases(
        Kind::NotMigratable,
        "crmsh does not look at the option; the agent has no such actions",
    ),
    reason_for_all_cases(
        Kind::NotNotifiable,
        "crmsh does not look at the clone; the agent has no such action",
    ),
    Reason {
        agents: "stonith:external/",
        ..reason_for_all_cases(
            Kind::AgentUnknown,
            "Pacemaker prints metadata of whatever is called `external/`, and crmsh takes that for an agent",
        )
    },
    Reason {
        agents: "stonith:fence_",
        ..reason_for_all_cases(
            Kind::ParameterMissing,
            "crmsh takes for optional what has an older name as well; the agent refuses to work without either",
        )
    },
];

/// Complaints that only crmsh makes, and why they are wrong.
pub(crate) static ONLY_CRMSH: [Reason; 13] = [
    Reason {
        mistake: "agent_of_own",
        ..reason_for_all_cases(
            Kind::AgentUnknown,
            "somebody's own, or newer than the catalogue; the host alone knows whether it is installed",
        )
    },
    Reason {
        mistake: "agent_of_own",
        agents: "stonith:external/",
        ..reason_for_all_cases(
            Kind::ParameterUnknown,
            "crmsh takes the agent for one without parameters, and it is not known",
        )
    },
    Reason {
        agents: "stonith:",
        ..reason_for_all_cases(Kind::ValueShared, TWO_DEVICES)
    },
    Reason {
        agents: "stonith:external/sbd",
        ..reason_for_all_cases(Kind::IntervalZero, SBD_WATCHES)
    },
    Reason {
        agents: "stonith:fence_sbd",
        ..reason_for_all_cases(Kind::IntervalZero, SBD_WATCHES)
    },
    Reason {
        agents: "stonith:fence_watchdog",
        ..reason_for_all_cases(
            Kind::IntervalZero,
            "the fencer itself is the device, and there is nothing to monitor",
        )
    },
    Reason {
        agents: "stonith:fence_kdump",
        ..reason_for_all_cases(Kind::IntervalZero, "it connects to nothing")
    },
    Reason {
        agents: "stonith:fence_mpath",
        ..reason_for_all_cases(
            Kind::IntervalZero,
            "its monitor checks nothing, and always reports success",
        )
    },
    Reason {
        agents: "stonith:fence_sbd",
        name: "devices",
        ..reason_for_all_cases(Kind::ParameterMissing, "4.17 works without")
    },
    Reason {
        mistake: "misspelt_agent",
        agents: "stonith:external/",
        ..reason_for_all_cases(
            Kind::ParameterUnknown,
            "crmsh takes the agent for one without parameters; there is none, and that is said",
        )
    },
    Reason {
        mistake: "hyphen_in_parameter",
        agents: "stonith:fence_",
        ..reason_for_all_cases(Kind::ParameterUnknown, SAME_NAME)
    },
    Reason {
        mistake: "known_to_all",
        agents: "ocf:",
        ..reason_for_all_cases(
            Kind::ParameterUnknown,
            "the library of all agents reads it, though no agent says so",
        )
    },
    Reason {
        mistake: "long_unit",
        ..reason_for_all_cases(
            Kind::TimeoutLow,
            "crmsh does not know the unit, and Pacemaker reads its first letters only",
        )
    },
];

/// Injected mistakes that neither tool reports, and why that is correct.
pub(crate) static REPORTED_BY_NEITHER: [Reason; 10] = [
    Reason {
        agents: "ocf:pacemaker:",
        ..reason_for_all_cases(Kind::ValueShared, "that of Debian 11 lets it be shared")
    },
    Reason {
        agents: "stonith:",
        ..reason_for_all_cases(Kind::ValueShared, TWO_DEVICES)
    },
    Reason {
        agents: "ocf:heartbeat:portblock",
        ..reason_for_all_cases(Kind::NotPromotable, "that of 4.18 can be promoted")
    },
    Reason {
        agents: "ocf:pacemaker:HealthIOWait",
        name: "yellow_limit",
        ..reason_for_all_cases(Kind::ValueInvalid, "that of Debian 11 takes any text")
    },
    Reason {
        agents: "ocf:pacemaker:SysInfo",
        name: "disk_unit",
        ..reason_for_all_cases(Kind::ValueInvalid, "that of Debian 11 takes any text")
    },
    Reason {
        agents: "ocf:heartbeat:openstack-cinder-volume",
        name: "monitor",
        ..reason_for_all_cases(
            Kind::DefaultTimeoutLow,
            "4.7 asks for less than twice the default",
        )
    },
    Reason {
        agents: "ocf:heartbeat:openstack-info",
        ..reason_for_all_cases(
            Kind::DefaultTimeoutLow,
            "4.7 asks for no more than the default",
        )
    },
    Reason {
        name: "port",
        agents: "stonith:",
        ..reason_for_all_cases(
            Kind::ParameterDeprecated,
            "renaming it can break the device, because the fencer then adds its own",
        )
    },
    Reason {
        name: "port",
        agents: "stonith:fence_virt",
        ..reason_for_all_cases(Kind::GivenTwice, OLD_NAME)
    },
    Reason {
        name: "port",
        agents: "stonith:fence_xvm",
        ..reason_for_all_cases(Kind::GivenTwice, OLD_NAME)
    },
];

const TWO_DEVICES: &str =
    "a node may have two devices; of a board for two nodes `fence-board-shared` speaks";
const SAME_NAME: &str = "the library of fence agents takes a hyphen for an underscore";
const SBD_WATCHES: &str = "the SBD daemon watches the disk itself";
const OLD_NAME: &str = "that of Debian 11 has no other name for it";
