//! Decides whether a parameter change reloads an agent or restarts the resource.

use super::tables::AGENT_RELOADS;
use super::{PackedRange, find_packed, unpack_text, unpack_words};
use crate::value::Version;

/// The first Pacemaker release that reads an agent's OCF version and supports `reload-agent`.
const RELOAD_AGENT_SINCE: Version = Version::new(2, 1, 0);

/// The reload behaviour of one version of an agent, according to its uncorrected metadata.
pub(super) struct PackedReload {
    pub(super) agent: PackedRange,
    /// The Pacemaker release that this version ships with, if known.
    pub(super) pacemaker: Option<Version>,
    /// Whether the agent comes from Pacemaker's own source package.
    pub(super) part_of_pacemaker: bool,
    /// The parameters that force a restart before Pacemaker 2.1.0. `None` if the agent is never reloaded.
    pub(super) restart_before_2_1: Option<PackedRange>,
    /// The parameters that force a restart in Pacemaker 2.1.0 and later. `None` if the agent is never reloaded.
    pub(super) restart_since_2_1: Option<PackedRange>,
}

/// Returns whether a change of this parameter makes Pacemaker reload the agent instead of restarting the resource.
/// `None` if the catalogue does not describe the agent.
///
/// `agent` is `class:provider:type` or `class:type`. If several versions of the agent may be installed with this
/// Pacemaker release, the result is true only if all of them reload.
///
/// ```
/// use cib_model::{Version, facts};
///
/// let release = Version::new(2, 1, 5);
/// assert_eq!(facts::is_reloadable("ocf:pacemaker:ping", "dampen", release), Some(true));
/// assert_eq!(facts::is_reloadable("ocf:heartbeat:IPaddr2", "ip", release), Some(false));
/// assert_eq!(facts::is_reloadable("ocf:example:custom", "ip", release), None);
/// ```
pub fn is_reloadable(agent: &str, parameter: &str, pacemaker: Version) -> Option<bool> {
    find_packed(agent)?;
    let versions = candidate_versions(agent, pacemaker);
    let reloads = |version: &&PackedReload| {
        let restart = if pacemaker < RELOAD_AGENT_SINCE {
            version.restart_before_2_1
        } else {
            version.restart_since_2_1
        };
        restart.is_some_and(|names| unpack_words(names).iter().all(|name| name != parameter))
    };
    Some(!versions.is_empty() && versions.iter().all(reloads))
}

/// Returns the versions of an agent that may be installed with a Pacemaker release. Empty if no version of the agent
/// advertises a reload.
fn candidate_versions(agent: &str, pacemaker: Version) -> Vec<&'static PackedReload> {
    let all = || {
        AGENT_RELOADS
            .iter()
            .filter(move |row| unpack_text(row.agent) == agent)
    };
    let closest = all()
        .filter(|row| row.part_of_pacemaker || row.pacemaker == Some(pacemaker))
        .min_by_key(|row| row.pacemaker.map(|release| distance(release, pacemaker)));
    if let Some(closest) = closest {
        return vec![closest];
    }

    let same_major: Vec<_> = all()
        .filter(|row| {
            row.pacemaker
                .is_none_or(|release| release.major == pacemaker.major)
        })
        .collect();
    if same_major.is_empty() {
        all().collect()
    } else {
        same_major
    }
}

/// Returns the distance between two releases. Releases of the same series, such as 2.1, are closest.
fn distance(a: Version, b: Version) -> u64 {
    let number = |version: Version| {
        (u64::from(version.major) << 32)
            | (u64::from(version.minor) << 16)
            | u64::from(version.patch)
    };
    number(a).abs_diff(number(b))
}

#[cfg(test)]
mod tests {
    use super::is_reloadable;

    fn reloads(agent: &str, parameter: &str, release: &str) -> bool {
        is_reloadable(agent, parameter, release.parse().unwrap()).unwrap()
    }

    #[test]
    fn ocf_1_1_reloads_only_reloadable_parameters() {
        assert!(reloads("ocf:pacemaker:ping", "dampen", "2.1.5"));
        assert!(!reloads("ocf:pacemaker:ping", "host_list", "2.1.5"));
        assert!(reloads(
            "ocf:pacemaker:remote",
            "reconnect_interval",
            "3.0.0"
        ));
        assert!(!reloads("ocf:pacemaker:remote", "port", "3.0.0"));
    }

    #[test]
    fn ocf_1_1_ignores_legacy_reload_action() {
        assert!(reloads("ocf:pacemaker:attribute", "active_value", "2.0.5"));
        assert!(!reloads("ocf:pacemaker:attribute", "active_value", "2.1.5"));
    }

    #[test]
    fn ocf_1_0_reloads_parameters_that_are_not_unique() {
        assert!(reloads("ocf:heartbeat:Dummy", "fake", "2.1.7"));
        assert!(!reloads("ocf:heartbeat:Dummy", "state", "2.1.7"));
        assert!(reloads("ocf:suse:SAPHana", "AUTOMATED_REGISTER", "2.1.7"));
    }

    #[test]
    fn undeclared_parameter_reloads_if_the_agent_can() {
        assert!(reloads("ocf:pacemaker:ping", "trace_ra", "2.1.5"));
        assert!(reloads("ocf:heartbeat:Dummy", "trace_ra", "2.1.5"));
        assert!(!reloads("ocf:heartbeat:IPaddr2", "trace_ra", "2.1.5"));
        assert!(!reloads("stonith:fence_virsh", "trace_ra", "2.1.5"));
    }

    #[test]
    fn corrections_do_not_affect_reloads() {
        // These agents have the corrections `shared`, `unique`, `lacks` and `has`, in this order.
        assert!(!reloads("ocf:heartbeat:Route", "destination", "2.1.5"));
        assert!(reloads("ocf:heartbeat:AoEtarget", "shelf", "2.1.5"));
        assert!(reloads("ocf:heartbeat:nfsnotify", "source_host", "2.1.5"));
        assert!(!reloads("ocf:heartbeat:iSCSITarget", "portals", "2.1.5"));
    }

    #[test]
    fn pacemaker_agents_use_closest_package_version() {
        for (release, expected) in [
            ("1.1.24", false),
            ("2.0.5", false),
            ("2.1.10", true),
            ("4.0.0", true),
        ] {
            assert_eq!(
                reloads("ocf:pacemaker:ping", "dampen", release),
                expected,
                "{release}"
            );
        }
        assert!(!reloads("ocf:pacemaker:ifspeed", "trace_ra", "2.1.6"));
        assert!(reloads("ocf:pacemaker:ifspeed", "trace_ra", "3.0.1"));
    }

    #[test]
    fn other_agents_must_reload_in_all_candidate_versions() {
        // In resource-agents 4.7.0, SAPInstance declares the OCF version 2.14, which only Pacemaker 2.0 ignores.
        for (release, expected) in [
            ("2.0.5", true),
            ("2.1.2", false),
            ("2.1.5", true),
            ("3.0.2", true),
        ] {
            let found = reloads("ocf:heartbeat:SAPInstance", "MONITOR_SERVICES", release);
            assert_eq!(found, expected, "{release}");
        }
    }

    #[test]
    fn unknown_agent_has_no_answer() {
        let release = "2.1.5".parse().unwrap();
        assert_eq!(is_reloadable("ocf:example:Dummy", "fake", release), None);
    }
}
